//go:build unix

package lsm

import (
	"os"
	"syscall"
)

// Lock takes Badger's own lock on a directory, so that no running database is checked or repaired.
func Lock(dir string) (unlock func(), ok bool) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, false
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		_ = f.Close() // nothing was written
		return nil, false
	}
	return func() {
		// Closing alone would leave it locked in a child process that has not reached exec yet.
		_ = syscall.Flock(int(f.Fd()), syscall.LOCK_UN)
		_ = f.Close()
	}, true
}
