//go:build !unix

package lsm

import "os"

// lock only reports whether the directory exists. Windows refuses to replace a running database's files.
func lock(dir string) (unlock func(), ok bool) {
	_, err := os.Stat(dir)
	return func() {}, err == nil
}
