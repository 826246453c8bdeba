//go:build !unix

package lsm

import "os"

// Lock only reports whether the directory exists. Windows refuses to replace a running database's files.
func Lock(dir string) (unlock func(), ok bool) {
	_, err := os.Stat(dir)
	return func() {}, err == nil
}
