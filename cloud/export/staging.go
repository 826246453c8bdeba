package export

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"xiangyi/protocol/host/keystore"
)

// lockName is the file in the scratch directory that a running export holds. It also shows that the two directories are
// an export's, and so may be removed.
const lockName = "xyctl-export.lock"

// staging is the two directories beside the output: the sealed records of the backup, and the files being written.
type staging struct {
	out, partial, scratch string
	lock                  *os.File
}

func openStaging(out string, cleared func(string)) (*staging, error) {
	out, err := filepath.Abs(out)
	if err != nil {
		return nil, err
	}
	s := &staging{out: out, partial: out + ".partial", scratch: out + ".scratch"}
	if exists(out) {
		return nil, fmt.Errorf("%s exists already: name a new directory", out)
	}
	lock := filepath.Join(s.scratch, lockName)
	leftovers := exists(lock)
	if !leftovers {
		if err := s.makeScratch(); err != nil {
			return nil, err
		}
	}
	if s.lock, err = os.OpenFile(lock, os.O_RDWR|os.O_CREATE, 0o600); err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(s.lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return nil, errors.Join(fmt.Errorf("lock %s (is another export to %s running?): %w", lock, out, err), s.lock.Close())
	}
	if err := s.prepare(cleared); err != nil {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

func (s *staging) makeScratch() error {
	_ = syscall.Rmdir(s.scratch) // an empty one is from a run that was killed before it made its lock
	for _, path := range []string{s.partial, s.scratch} {
		if exists(path) {
			return fmt.Errorf("%s is in the way, and no export is known to have made it: remove it, or name another directory", path)
		}
	}
	return os.Mkdir(s.scratch, 0o700)
}

func (s *staging) prepare(cleared func(string)) error {
	for _, path := range []string{s.partial, s.records()} {
		if !exists(path) {
			continue
		}
		if err := os.RemoveAll(path); err != nil {
			return fmt.Errorf("remove what an earlier export left: %w", err)
		}
		cleared(path)
	}
	return os.Mkdir(s.partial, 0o700)
}

func (s *staging) records() string { return filepath.Join(s.scratch, "records") }

func (s *staging) commit() error {
	if err := os.Rename(s.partial, s.out); err != nil {
		return err
	}
	return keystore.Sync(filepath.Dir(s.out))
}

// close removes the clear text first and the lock last, so that the next run clears whatever stays.
func (s *staging) close() error {
	defer s.lock.Close()
	for _, path := range []string{s.partial, s.records(), s.scratch} {
		if err := os.RemoveAll(path); err != nil {
			return fmt.Errorf("remove %s by hand: %w", path, err)
		}
	}
	return nil
}

// exists also reports true if it cannot tell.
func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
