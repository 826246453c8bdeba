package main

import (
	"fmt"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/dictation"
)

// check validates a configuration without changing a file or opening a port.
func check(path string) error {
	var f file
	r, err := boot.Inspect(path, &f)
	if err != nil {
		return err
	}
	r.Require("dir", "kiosk", "desk", "ops")
	if f.isManual() {
		f.requireKeys(r)
	} else {
		r.Require("papers")
	}
	for i := range f.Instruments {
		at := fmt.Sprintf("instruments[%d].", i)
		r.Require(at+"name", at+"model", at+"port")
	}
	f.checkDevices(r)
	boot.StationDependencies.Check(r, &f)
	r.Listeners(`kiosk|desk|ops|mqtt`)
	r.Addresses(`county\[\d+\]`)
	r.Files(`dir|papers|witness|updates\.home|safe\.(file|keys.*)`)
	r.Writable(`dir|papers|witness|updates\.home`)
	_, err = boot.Origin(f.Check)
	r.Add("check", err)
	if r.Err() != nil {
		return r.Err()
	}
	_, err = f.MQTTS.load()
	r.Add("mqtts", err)
	_, err = dictation.New(f.Dictation)
	r.Add("dictation", err)
	if f.isManual() {
		f.checkFiles(r)
	}
	return r.Err()
}
