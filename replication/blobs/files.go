package blobs

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"xiangyi/protocol"
)

// The folders of a Store.
const (
	manifests = "manifests"
	chunks    = "chunks"
	epochs    = "epochs" // a file for each after which Anew was done
	claims    = "claims" // a file for each Claim
)

// shelf is where a Store keeps its files: a directory, or a Disk in memory.
type shelf interface {
	// list gives the files of a folder by name, without what was half written.
	list(folder string) (map[string]file, error)
	read(folder, name string) ([]byte, error)
	// write keeps data under a name. The bytes are durable when it returns, the
	// name once sync does. An error leaves what was there.
	write(folder, name string, data []byte) error
	// remove may be forgotten, until sync.
	remove(folder, name string) error
	sync(folder string) error
	touch(folder, name string, at time.Time) error
}

// file is what a list says of one.
type file struct {
	size int64
	used time.Time
}

const unfinished = ".tmp"

// directory is a shelf on the file system.
type directory string

func (d directory) path(folder, name string) string { return filepath.Join(string(d), folder, name) }

// write makes a file of another name, synced, then renames it.
func (d directory) write(folder, name string, data []byte) error {
	path := d.path(folder, name)
	f, err := os.OpenFile(path+unfinished, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return fmt.Errorf("blobs: %w", err)
	}
	_, err = f.Write(data)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err == nil {
		err = os.Rename(path+unfinished, path)
	}
	if errors.Is(err, syscall.ENOSPC) { // others filled the disk since there was room
		err = fmt.Errorf("%w: %w", protocol.ErrSpace, err)
	}
	if err != nil {
		return fmt.Errorf("blobs: %w", errors.Join(err, os.Remove(path+unfinished)))
	}
	return nil
}

func (d directory) sync(folder string) error {
	f, err := os.Open(d.path(folder, ""))
	if err != nil {
		return fmt.Errorf("blobs: %w", err)
	}
	if err := errors.Join(f.Sync(), f.Close()); err != nil {
		return fmt.Errorf("blobs: %w", err)
	}
	return nil
}

func (d directory) read(folder, name string) ([]byte, error) {
	return os.ReadFile(d.path(folder, name))
}

func (d directory) remove(folder, name string) error { return os.Remove(d.path(folder, name)) }

func (d directory) touch(folder, name string, at time.Time) error {
	return os.Chtimes(d.path(folder, name), at, at)
}

// list removes what a crash left half written.
func (d directory) list(folder string) (map[string]file, error) {
	if err := os.MkdirAll(d.path(folder, ""), 0o700); err != nil {
		return nil, fmt.Errorf("blobs: %w", err)
	}
	entries, err := os.ReadDir(d.path(folder, ""))
	if err != nil {
		return nil, fmt.Errorf("blobs: %w", err)
	}
	files := make(map[string]file)
	for _, e := range entries {
		info, err := e.Info()
		if err == nil && (strings.HasSuffix(e.Name(), unfinished) || info.Size() == 0) {
			err = d.remove(folder, e.Name())
		} else if err == nil {
			files[e.Name()] = file{info.Size(), info.ModTime()}
		}
		if err != nil {
			return nil, fmt.Errorf("blobs: %w", err)
		}
	}
	return files, nil
}
