package station

import (
	"errors"
	"io/fs"
	"strings"
	"syscall"
)

// deniedDevices lists the configured device files that this process may not read and write.
func (s *Station) deniedDevices() (denied []string) {
	const readWrite = 6 // R_OK | W_OK
	addresses := []string{s.Reader, s.Scanner, s.Finger, s.Face, s.Slips}
	for _, instrument := range s.Instruments {
		addresses = append(addresses, instrument.Address)
	}
	for _, address := range addresses {
		path, _, _ := strings.Cut(address, "@")
		if strings.HasPrefix(path, "/") && errors.Is(syscall.Access(path, readWrite), fs.ErrPermission) {
			denied = append(denied, path)
		}
	}
	return denied
}
