package port

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
)

// Dials gives the host and port of an address that is reached over TCP, with or without "tcp:".
func Dials(address string) (hostPort string, ok bool) {
	if hostPort, ok := strings.CutPrefix(address, "tcp:"); ok {
		return hostPort, true
	}
	if isPath(address) || Calls(address) || strings.HasPrefix(address, "run:") {
		return "", false
	}
	return address, strings.Contains(address, ":")
}

func isPath(address string) bool {
	return strings.HasPrefix(address, "/") || strings.HasPrefix(address, ".")
}

// Check says why Open can never open an address. It opens nothing. See also CheckSources.
func Check(address string) error {
	if hostPort, ok := Dials(address); ok {
		return checkHostPort(hostPort)
	}
	if rest, ok := strings.CutPrefix(address, "listen:"); ok {
		hostPort, _, _ := strings.Cut(rest, ",")
		return checkHostPort(hostPort)
	}
	if line, ok := strings.CutPrefix(address, "run:"); ok {
		if strings.TrimSpace(line) == "" {
			return errors.New("names no program after \"run:\"")
		}
		return nil
	}
	if !isPath(address) {
		return fmt.Errorf("%q is neither a path such as /dev/ttyUSB0 nor a host and port such as 192.0.2.31:4001", address)
	}
	if path, _ := speed(address, Mode{}); strings.Contains(path, "@") {
		return fmt.Errorf("%q needs a speed in bit/s after @, such as 9600", address)
	}
	return nil
}

func checkHostPort(hostPort string) error {
	wrong := fmt.Errorf("%q is not a host and port such as 192.0.2.31:4001", hostPort)
	host, port, err := net.SplitHostPort(hostPort)
	if err != nil {
		return wrong
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return wrong
	}
	if number == 0 || strings.ContainsAny(host, " /") {
		return wrong
	}
	return nil
}
