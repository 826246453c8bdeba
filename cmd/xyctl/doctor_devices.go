package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/edge/intake"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
)

// ofEquipment reports each device that the station's desk does not show as normal.
func ofEquipment(s *stationapi.Status) (out []finding) {
	if s.Equipment == nil { // its records cannot be read
		for _, d := range s.Devices {
			if !d.Online {
				out = append(out, deviceFinding(string(s.Site), string(d.Name), equipment.Offline))
			}
		}
	}
	for _, d := range s.Equipment {
		for _, state := range d.States() {
			explained := state == equipment.Unreadable && slices.ContainsFunc(s.Devices, func(i intake.Device) bool {
				return i.Name == d.Name && i.Unreadable != ""
			})
			if !explained && d.Sort != equipment.Box { // these have findings with the cause or the path
				out = append(out, deviceFinding(string(s.Site), string(d.Name), state))
			}
		}
	}
	return out
}

// ofFleetDevices gives one finding for each state: every morning, most stations have a device that is not yet in use.
func ofFleetDevices(bySite map[string][]fleet.DeviceState) (out []finding) {
	names := map[string][]string{}
	for _, site := range slices.Sorted(maps.Keys(bySite)) {
		for _, d := range bySite[site] {
			names[d.Code] = append(names[d.Code], site+"/"+d.Name)
		}
	}
	for _, code := range slices.Sorted(maps.Keys(names)) {
		out = append(out, deviceFinding("stations", strings.Join(names[code], ", "), equipment.Fault(code)))
	}
	return out
}

func deviceFinding(where, devices string, state equipment.Fault) finding {
	code := "device-" + string(state)
	if state == equipment.Offline {
		code = "instrument" // the manual documents this code
	}
	return finding{
		Where:  where,
		Code:   code,
		What:   devices + ": " + inEnglish(state.Words()),
		Do:     inEnglish(state.Advice()),
		WhatZH: devices + "：" + state.Words(),
		DoZH:   state.Advice(),
	}
}

// ofBrokerDamage reports damaged files of the broker that held no reading.
func ofBrokerDamage(folders []stationapi.Unread, add func(code string, grave bool, what, do, whatZH, doZH string)) {
	words := equipment.BrokerDamaged.Words()
	for _, f := range folders {
		add(string(equipment.BrokerDamaged), false,
			inEnglish(words), "check the disk, and change it if this recurs; then delete "+f.Path,
			words, "检查硬盘，再次出现就更换；然后删除 "+f.Path)
	}
}

// ofMQTT reports a broker that devices cannot reach, and devices whose messages are not understood.
func ofMQTT(fault string, devices []intake.Device, add func(code string, grave bool, what, do, whatZH, doZH string)) {
	if fault != "" {
		add("mqtt", true, "MQTT devices cannot be served: "+fault,
			"check the switch, the cable and \"mqtt\" in station.json; the station keeps trying",
			"MQTT 仪器无法接入："+fault, "检查交换机、网线和 station.json 里的 mqtt 地址；村站会自动重试")
	}
	for _, d := range devices {
		if d.Unreadable != "" {
			add("instrument-unreadable", true,
				fmt.Sprintf("messages of instrument %s are not understood: %s", d.Name, d.Unreadable),
				"read them at the desk (/exam/unassigned), and give the device a model that maps them",
				fmt.Sprintf("仪器 %s 的消息读不懂：%s", d.Name, d.Unreadable),
				"在村医工作台的“体征监测”里查看原文，并为这台仪器配置型号文件")
		}
	}
}

// ofDenied reports device files that the station's account may not open.
func ofDenied(paths []string, add func(code string, grave bool, what, do, whatZH, doZH string)) {
	const remedy = "usermod -aG dialout,video,lp xiangyi && systemctl restart xiangyi-station"
	for _, path := range paths {
		add("device-denied", true, "the station may not open "+path, "run "+remedy, "村站无权打开 "+path, "运行 "+remedy)
	}
}

// ofUnprotected reports the devices that a station refuses. Each entry names the key that it lacks.
func ofUnprotected(devices []string, add func(code string, grave bool, what, do, whatZH, doZH string)) {
	for _, device := range devices {
		add(string(fleet.DeviceUnprotected), true, "a device is refused, since others on the network could speak for it: "+device,
			"set that in station.json and on the device, and restart the station",
			"仪器可能被冒充，所以不予接入："+device, "在 station.json 和仪器上补上这一项，再重启卫生站")
	}
}
