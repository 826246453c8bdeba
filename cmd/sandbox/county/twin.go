package county

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// AdoptKeys gives a county that has never run the keys and certificates of another with the same sites, so that both
// can start from the same stored data. Each keeps its own addresses.
func (c *County) AdoptKeys(from *County) error {
	source, target := filepath.Join(from.Dir, "trust"), filepath.Join(c.Dir, "trust")
	err := fs.WalkDir(os.DirFS(source), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return os.MkdirAll(filepath.Join(target, name), 0o700)
		}
		content, err := os.ReadFile(filepath.Join(source, name))
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(target, name), content, 0o600) // os.CopyFS would let others read the keys
	})
	if err != nil {
		return fmt.Errorf("adopt another county's keys: %w", err)
	}
	return c.unlockStations()
}
