package blobs

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/seal"
)

// releaseGrace protects a blob that was just confirmed for a record which is not yet committed, and so has no claim.
const releaseGrace = 24 * time.Hour

func claimFile(name, owner string) string { return name + "." + hex.EncodeToString([]byte(owner)) }

func (s *Store) loadClaims() error {
	files, err := s.shelf.list(claims)
	s.owners = make(map[string][]string, len(files))
	for file := range files {
		name, encoded, _ := strings.Cut(file, ".")
		if owner, err := hex.DecodeString(encoded); err == nil && len(owner) > 0 {
			s.owners[name] = append(s.owners[name], string(owner))
		}
	}
	return err
}

// Claim notes durably that an owner refers to a blob, which need not be here yet. It lets Release find the blob after
// the ref was destroyed with its record. The owner is stored in clear, and has 1 to 90 bytes.
func (s *Store) Claim(ref Ref, owner string) error {
	name := s.name('m', seal.Digest(ref))
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.Contains(s.owners[name], owner) {
		return nil
	}
	if err := s.shelf.write(claims, claimFile(name, owner), []byte(owner)); err != nil {
		return err
	}
	s.owners[name] = append(s.owners[name], owner)
	return s.shelf.sync(claims)
}

// Release deletes the claimed blobs whose owners are all destroyed, and gives the bytes freed. The caller has claimed
// for every owner that exists. Blobs that are pinned or were read in the last day stay.
func (s *Store) Release(destroyed func(owner string) (bool, error)) (freed int64, err error) {
	s.mu.Lock()
	claimed := maps.Clone(s.owners)
	s.mu.Unlock()
	for name, owners := range claimed {
		all := true
		for i := 0; all && i < len(owners); i++ {
			if all, err = destroyed(owners[i]); err != nil {
				return freed, err
			}
		}
		if all {
			n, err := s.release(name, owners)
			if freed += n; err != nil {
				return freed, err
			}
		}
	}
	return freed, nil
}

func (s *Store) release(name string, owners []string) (int64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Equal(s.owners[name], owners) { // claimed again meanwhile
		return 0, nil
	}
	before := s.used
	if e := s.blobs[name]; e != nil {
		if e.flags&flagPin != 0 || s.opts.Now().Sub(e.used) < releaseGrace {
			return 0, nil
		}
		if err := s.drop(name); err != nil {
			return 0, err
		}
	}
	for _, owner := range owners {
		if err := s.shelf.remove(claims, claimFile(name, owner)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return before - s.used, fmt.Errorf("blobs: %w", err)
		}
	}
	delete(s.owners, name)
	return before - s.used, nil
}
