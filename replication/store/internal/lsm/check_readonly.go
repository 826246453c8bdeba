package lsm

import (
	"os"
	"path/filepath"
)

// NeedsWrite reports whether a closed database has to be recovered or repaired before it can be read. It reads every
// table and changes nothing. Of a database that is open it says false, and Badger reports who has it.
func NeedsWrite(dir string, key []byte) bool {
	unlock, locked := Lock(dir)
	if !locked {
		return false
	}
	defer unlock()
	entries, err := os.ReadDir(dir)
	if err != nil {
		return false
	}
	for _, e := range entries {
		name := e.Name()
		unclean := filepath.Ext(name) == ".mem"
		if unclean || name == lostFile || name == suspectFile || name == outputsFile {
			return true
		}
		if filepath.Ext(name) == ".sst" && newFileCipher(key).checkTable(filepath.Join(dir, name), true) != nil {
			return true
		}
	}
	return false
}
