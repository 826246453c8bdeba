package blobs

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
)

// The folders of a Store. The first three have a subfolder for each shard.
const (
	heads  = "heads"
	packs  = "packs"
	owners = "owners"
	epochs = "epochs" // a file for each after which Anew was done
	marks  = "marks"
)

// shardLength is how many hex digits of a blob's name are its shard: 4,096 shards hold 40 million blobs at 10,000 each.
const shardLength = 3

// in is the folder for a blob's name, or for a shard.
func in(folder, name string) string { return folder + "/" + name[:shardLength] }

// shelf is where a Store keeps its files: a directory, or a Disk in memory. A missing folder is empty.
type shelf interface {
	// list gives the files of a folder by name, and removes what was half written.
	list(folder string) (map[string]file, error)
	// folders gives the subfolders, sorted.
	folders(folder string) ([]string, error)
	stat(folder, name string) (file, error)
	read(folder, name string) ([]byte, error)
	// readAt gives up to n bytes.
	readAt(folder, name string, offset int64, n int) ([]byte, error)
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

func missing(err error) bool { return errors.Is(err, fs.ErrNotExist) }

// directory is a shelf on the file system.
type directory string

func (d directory) path(folder, name string) string { return filepath.Join(string(d), folder, name) }

// write makes a file of another name, synced, then renames it.
func (d directory) write(folder, name string, data []byte) error {
	path := d.path(folder, name)
	err := makeFolder(filepath.Dir(path))
	if err == nil {
		err = writeSynced(path+unfinished, data)
	}
	if err == nil {
		err = os.Rename(path+unfinished, path)
	}
	if errors.Is(err, syscall.ENOSPC) { // others filled the disk since there was room
		err = fmt.Errorf("%w: %w", protocol.ErrSpace, err)
	}
	if err != nil {
		_ = os.Remove(path + unfinished) // else the next list removes it
		return fmt.Errorf("blobs: %w", err)
	}
	return nil
}

func writeSynced(path string, data []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	if _, err = f.Write(data); err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

// makeFolder creates a folder and its parents durably.
func makeFolder(path string) error {
	if _, err := os.Stat(path); !missing(err) {
		return err
	}
	parent := filepath.Dir(path)
	if err := makeFolder(parent); err != nil {
		return err
	}
	if err := os.Mkdir(path, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return directory(parent).sync("")
}

func (d directory) sync(folder string) error {
	err := keystore.Sync(d.path(folder, ""))
	if err != nil && !missing(err) {
		return fmt.Errorf("blobs: %w", err)
	}
	return nil
}

func (d directory) stat(folder, name string) (file, error) {
	info, err := os.Stat(d.path(folder, name))
	if err != nil {
		return file{}, err
	}
	return file{info.Size(), info.ModTime()}, nil
}

func (d directory) read(folder, name string) ([]byte, error) {
	return os.ReadFile(d.path(folder, name))
}

func (d directory) readAt(folder, name string, offset int64, n int) ([]byte, error) {
	f, err := os.Open(d.path(folder, name))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	b := make([]byte, n)
	if n, err = f.ReadAt(b, offset); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	return b[:n], nil
}

func (d directory) remove(folder, name string) error { return os.Remove(d.path(folder, name)) }

func (d directory) touch(folder, name string, at time.Time) error {
	return os.Chtimes(d.path(folder, name), at, at)
}

func (d directory) entries(folder string) ([]fs.DirEntry, error) {
	entries, err := os.ReadDir(d.path(folder, ""))
	if err != nil && !missing(err) {
		return nil, fmt.Errorf("blobs: %w", err)
	}
	return entries, nil
}

func (d directory) folders(folder string) (names []string, err error) {
	entries, err := d.entries(folder)
	for _, e := range entries {
		if e.IsDir() {
			names = append(names, e.Name())
		}
	}
	return names, err
}

func (d directory) list(folder string) (map[string]file, error) {
	entries, err := d.entries(folder)
	if err != nil {
		return nil, err
	}
	files := make(map[string]file, len(entries))
	for _, e := range entries {
		info, err := e.Info()
		switch {
		case err != nil || e.IsDir():
		case strings.HasSuffix(e.Name(), unfinished):
			err = d.remove(folder, e.Name())
		default:
			files[e.Name()] = file{info.Size(), info.ModTime()}
		}
		if err != nil && !missing(err) {
			return nil, fmt.Errorf("blobs: %w", err)
		}
	}
	return files, nil
}
