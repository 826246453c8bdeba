// Package diskimport brings in what a station wrote to another data directory. A tool copies that into the serving one,
// since the service may write nowhere else, and the station journals it.
package diskimport

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"xiangyi/protocol/host/keystore"
	"xiangyi/replication/store"
)

// Entries of a data directory.
const (
	StagedDir   = "import"         // the copy, whole
	scratchDir  = "import.tmp"     // one that is being made or deleted
	refusedFile = "import.refused" // why the last one failed
	retiredDir  = "store.imported" // the original's store, under a name that no start opens
)

// importedBlobs are the folders of the blob store that hold content.
var importedBlobs = []string{"blobs/packs", "blobs/heads", "blobs/owners"}

// State is that of an import that has not succeeded.
type State struct {
	Waiting bool   `json:"waiting,omitempty"` // for the station to be level with the county
	Refused string `json:"refused,omitempty"`
}

// StateOf reads it from the serving data directory.
func StateOf(dir string) State {
	_, err := os.Stat(filepath.Join(dir, StagedDir))
	why, _ := os.ReadFile(filepath.Join(dir, refusedFile)) // mostly it is not there
	return State{Waiting: err == nil, Refused: string(why)}
}

// Stage hands the data directory from to the station that serves from dir, whether it runs or not. It deletes
// nothing in from, but renames its store: started again, that would send the same records a second time.
// copied runs before the station sees the copy, which must then belong to its user.
func Stage(dir, from string, copied func() error) error {
	if err := checkImport(dir, from); err != nil {
		return err
	}
	retired := filepath.Join(from, retiredDir)
	if _, err := os.Stat(filepath.Join(from, "store")); err == nil {
		if err := os.Rename(filepath.Join(from, "store"), retired); err != nil {
			return fmt.Errorf("retire the store: %w", err)
		}
	}
	scratch := filepath.Join(dir, scratchDir)
	if err := copyImport(from, scratch); err != nil {
		return errors.Join(err, os.RemoveAll(scratch))
	}
	if err := copied(); err != nil {
		return errors.Join(err, os.RemoveAll(scratch))
	}
	if err := os.RemoveAll(filepath.Join(dir, refusedFile)); err != nil {
		return err
	}
	return os.Rename(scratch, filepath.Join(dir, StagedDir))
}

func copyImport(from, to string) error {
	if err := os.RemoveAll(to); err != nil {
		return err
	}
	if err := copyTree(filepath.Join(from, retiredDir, "records"), filepath.Join(to, "store", "records")); err != nil {
		return fmt.Errorf("copy the records of %s: %w", from, err)
	}
	for _, folder := range importedBlobs {
		err := copyTree(filepath.Join(from, folder), filepath.Join(to, folder))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("copy the photos of %s: %w", from, err)
		}
	}
	return nil
}

func checkImport(dir, from string) error {
	own, err := store.ClaimedBy(dir)
	if err != nil {
		return err
	}
	if own == "" {
		return fmt.Errorf("%s holds no records: mount the data disk, and start the station first", dir)
	}
	other, err := store.ClaimedBy(from)
	if err != nil {
		return err
	}
	if other != own {
		return fmt.Errorf("%s is not a data directory of this station", from)
	}
	serving, err := os.Stat(dir)
	if err != nil {
		return err
	}
	source, err := os.Stat(from)
	if err != nil {
		return err
	}
	if os.SameFile(serving, source) {
		return fmt.Errorf("%s is the data directory in use: name the other one", from)
	}
	if StateOf(dir).Waiting {
		return errors.New("another import is waiting: xyctl doctor says for what")
	}
	return nil
}

// copyTree syncs each file, since the copy counts as whole after a power cut.
func copyTree(from, to string) error {
	return fs.WalkDir(os.DirFS(from), ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if e.IsDir() {
			return os.MkdirAll(filepath.Join(to, name), 0o700)
		}
		if !e.Type().IsRegular() {
			return fmt.Errorf("%s is not a regular file", filepath.Join(from, name))
		}
		return copyFile(filepath.Join(from, name), filepath.Join(to, name))
	})
}

func copyFile(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Sync(), out.Close())
}

// AdoptBlobs moves the staged blob files that the serving directory lacks.
func AdoptBlobs(staged, dir string) error {
	for _, folder := range importedBlobs {
		files, err := fs.Glob(os.DirFS(staged), folder+"/*/*")
		if err != nil {
			return err
		}
		for _, name := range files {
			to := filepath.Join(dir, name)
			if _, err := os.Stat(to); err == nil {
				continue
			}
			if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
				return fmt.Errorf("import photos: %w", err)
			}
			if err := os.Rename(filepath.Join(staged, name), to); err != nil {
				return fmt.Errorf("import photos: %w", err)
			}
		}
	}
	return nil
}

// Discard deletes the copy. The original is where the operator left it.
func Discard(dir string) error {
	scratch := filepath.Join(dir, scratchDir)
	if err := os.RemoveAll(scratch); err != nil {
		return err
	}
	if err := os.Rename(filepath.Join(dir, StagedDir), scratch); err != nil {
		return err
	}
	return os.RemoveAll(scratch)
}

// Refuse notes why the import failed, and deletes the copy.
func Refuse(dir string, why error) error {
	if err := keystore.Write(filepath.Join(dir, refusedFile), []byte(why.Error())); err != nil {
		return err
	}
	return Discard(dir)
}
