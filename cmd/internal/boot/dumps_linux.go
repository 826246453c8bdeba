package boot

import (
	"errors"
	"syscall"
)

// What prctl knows of dumps.
const (
	getDumpable = 3
	setDumpable = 4
)

// NoDumps keeps this process's memory, and with it keys and records, out of the files that a crash leaves, whatever the system
// is set to do with those, and from other programs of the same user.
func NoDumps() error {
	err := syscall.Setrlimit(syscall.RLIMIT_CORE, &syscall.Rlimit{})
	if _, _, no := syscall.RawSyscall(syscall.SYS_PRCTL, setDumpable, 0, 0); no != 0 {
		err = errors.Join(err, no)
	}
	return err
}
