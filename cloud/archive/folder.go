package archive

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/replication/store"
)

// Folder is a Place on a disk of this machine, or one that is mounted here.
type Folder string

const partEnd = ".part"

// spare is the share of its disk that a folder leaves free: it may be the node's own,
// and a node whose disk is full stands still.
const spare = 0.1

// Room implements Place.
func (f Folder) Room(size int64) error {
	free, _, err := store.FreeSpace(string(f)) // all of it: a backup may be larger than what the rules look at
	_, total, looked := store.DiskSize(0).Room(string(f))
	if err = errors.Join(err, looked); err == nil && float64(free) < float64(size)+spare*float64(total) {
		err = fmt.Errorf("%d bytes are to be written and %d are free: %w", size, free, protocol.ErrSpace)
	}
	return err
}

// Put implements Place.
func (f Folder) Put(_ context.Context, name string, write func(io.Writer) error) error {
	path := filepath.Join(string(f), name)
	file, err := os.CreateTemp(string(f), name+".*"+partEnd) // another node may write one of this name
	if err != nil {
		return fmt.Errorf("archive: %w", err)
	}
	if err = write(file); err == nil {
		err = file.Sync()
	}
	if err = errors.Join(err, file.Close()); err == nil {
		err = os.Rename(file.Name(), path)
	}
	if err != nil {
		return fmt.Errorf("archive: %w", errors.Join(err, os.Remove(file.Name())))
	}
	return f.sync()
}

func (f Folder) sync() error {
	if err := keystore.Sync(string(f)); err != nil {
		return fmt.Errorf("archive: %w", err)
	}
	return nil
}

// Open implements Place.
func (f Folder) Open(_ context.Context, name string) (io.ReadCloser, error) {
	return os.Open(filepath.Join(string(f), name))
}

// Names implements Place.
func (f Folder) Names(_ context.Context, prefix string) (names []string, err error) {
	all, err := f.all(prefix)
	for _, name := range all {
		if !strings.HasSuffix(name, partEnd) {
			names = append(names, name)
		}
	}
	return names, err
}

func (f Folder) sizes(ctx context.Context, prefix string) (map[string]int64, error) {
	names, err := f.Names(ctx, prefix)
	if err != nil {
		return nil, err
	}
	sizes := map[string]int64{}
	for _, name := range names {
		info, err := os.Stat(filepath.Join(string(f), name))
		if err != nil {
			return nil, fmt.Errorf("archive: %w", err)
		}
		sizes[name] = info.Size()
	}
	return sizes, nil
}

func (f Folder) all(prefix string) (names []string, err error) {
	entries, err := os.ReadDir(string(f))
	if err != nil {
		return nil, fmt.Errorf("archive: %w", err)
	}
	for _, e := range entries {
		if !e.IsDir() && strings.HasPrefix(e.Name(), prefix) {
			names = append(names, e.Name())
		}
	}
	return names, nil
}

// Remove implements Place.
func (f Folder) Remove(_ context.Context, name string) error {
	if err := os.Remove(filepath.Join(string(f), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("archive: %w", err)
	}
	return nil
}

// Sweep implements Place.
func (f Folder) Sweep(ctx context.Context, prefix string) error {
	all, err := f.all(prefix)
	for _, name := range all {
		if strings.HasSuffix(name, partEnd) {
			err = errors.Join(err, f.Remove(ctx, name))
		}
	}
	return err
}

// Within implements Place.
func (f Folder) Within(name string) Place { return inner{Folder(filepath.Join(string(f), name)), f} }

func (f Folder) String() string { return string(f) }

// inner is a folder that is made when it is needed, in one that somebody else makes: the outer one may be on a
// disk that is not mounted now.
type inner struct {
	Folder
	outer Folder
}

func (f inner) make() error {
	_, err := os.Stat(string(f.outer))
	if err == nil {
		err = os.MkdirAll(string(f.Folder), 0o700)
	}
	if err != nil {
		return fmt.Errorf("archive: %w", err)
	}
	return nil
}

// Room implements Place.
func (f inner) Room(size int64) error {
	if err := f.make(); err != nil {
		return err
	}
	return f.Folder.Room(size)
}

// Put implements Place.
func (f inner) Put(ctx context.Context, name string, write func(io.Writer) error) error {
	if err := f.make(); err != nil {
		return err
	}
	return f.Folder.Put(ctx, name, write)
}

// Names implements Place: none, as long as nothing was put here.
func (f inner) Names(ctx context.Context, prefix string) ([]string, error) {
	names, err := f.Folder.Names(ctx, prefix)
	if errors.Is(err, fs.ErrNotExist) {
		_, err = os.Stat(string(f.outer))
	}
	return names, err
}

// Within implements Place.
func (f inner) Within(name string) Place {
	return inner{Folder(filepath.Join(string(f.Folder), name)), f.outer}
}
