package blobs

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"xiangyi/protocol"
)

// The flat layout of releases up to fc61490b has a file for each manifest and each chunk. Blobs share equal chunks.
const (
	flatManifests = "manifests"
	flatChunks    = "chunks"
	flatClaims    = "claims" // made again from the records
)

// legacy is the state of the migration from the flat layout.
type legacy struct {
	running sync.Mutex
	uses    map[string]int // flat manifests that name a chunk; nil until all were read
	done    bool           // what is left stays for a rollback
}

func (s *Store) flatEntry(name string) (*entry, error) {
	b, err := s.shelf.read(flatManifests, name)
	if err != nil {
		return nil, err
	}
	return decodeEntry(b)
}

// migrate copies one blob, if the flat layout has it, and then removes its old files; mu is held. Until its new head
// is durable the old files are untouched, so it can be interrupted anywhere.
func (s *Store) migrate(name string) error {
	old, err := s.flatEntry(name)
	switch {
	case missing(err):
		return nil
	case errors.Is(err, ErrManifest):
		s.opts.Log.Error("a manifest is damaged", "manifest", name)
		s.noteDamage()
		return s.forgetFlat(name)
	case err != nil:
		return fmt.Errorf("blobs: %w", err)
	}
	_, err = s.shelf.stat(in(heads, name), name)
	copied := missing(err)
	if copied {
		if err := s.copyFlat(name, old); err != nil {
			return err
		}
	}
	b, err := s.shelf.read(in(heads, name), name)
	if err != nil {
		return fmt.Errorf("blobs: %w", err)
	}
	e, err := decodeEntry(b)
	if err != nil { // the old files are the better copy
		return s.copyFlat(name, old)
	}
	// During a rollback the older program may have completed a transfer that was begun here.
	if _, err := s.shelf.stat(in(packs, name), name); missing(err) && !copied {
		old.flags = e.flags | old.flags&flagOwn
		delete(s.incoming, name)
		if err := s.copyFlat(name, old); err != nil {
			return err
		}
		e.flags = old.flags
	}
	// A station whose update is rolled back must still find what it alone has.
	if unsent := !s.opts.Keeps && e.flags&(flagOwn|flagHeld) == flagOwn; unsent || s.legacy.uses == nil {
		return nil
	}
	if !copied {
		if err := s.syncBlob(name); err != nil {
			return err
		}
	}
	if err := s.forgetFlat(name); err != nil {
		return err
	}
	for _, chunk := range old.chunks {
		if s.legacy.uses[chunk]--; s.legacy.uses[chunk] == 0 {
			if err := s.shelf.remove(flatChunks, chunk); err != nil && !missing(err) {
				return fmt.Errorf("blobs: %w", err)
			}
		}
	}
	return nil
}

func (s *Store) copyFlat(name string, old *entry) error {
	f, err := s.shelf.stat(flatManifests, name)
	if err != nil {
		return fmt.Errorf("blobs: %w", err)
	}
	parts, whole := make([][]byte, len(old.chunks)), len(old.chunks) > 0
	for i, chunk := range old.chunks {
		if parts[i], err = s.shelf.read(flatChunks, chunk); err != nil && !missing(err) {
			return fmt.Errorf("blobs: %w", err)
		}
		whole = whole && (len(parts[i]) == stride || i == len(parts)-1 && len(parts[i]) > 0)
	}
	if whole {
		err = s.writePack(name, slices.Concat(parts...))
	} else {
		err = s.writeParts(name, parts)
	}
	if err != nil {
		return err
	}
	return s.save(name, &entry{flags: old.flags, sealed: old.sealed, used: f.used})
}

func (s *Store) writeParts(name string, parts [][]byte) error {
	for i, part := range parts {
		if len(part) == 0 {
			continue
		}
		if err := s.write(packs, partName(name, i), part); err != nil {
			return err
		}
	}
	return s.shelf.sync(in(packs, name))
}

// forgetFlat removes a flat manifest durably, so that a deleted blob does not come back.
func (s *Store) forgetFlat(name string) error {
	if s.legacy == nil {
		return nil
	}
	if err := s.shelf.remove(flatManifests, name); missing(err) {
		return nil
	} else if err != nil {
		return fmt.Errorf("blobs: %w", err)
	}
	return s.shelf.sync(flatManifests)
}

// flatUses counts the manifests that name each chunk. Nothing writes flat files any more, so it needs no lock.
func (s *Store) flatUses(ctx context.Context) (names []string, uses map[string]int, err error) {
	files, err := s.shelf.list(flatManifests)
	if err != nil {
		return nil, nil, err
	}
	names = slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool { return !isName(name) })
	uses = map[string]int{}
	for _, name := range names {
		e, err := s.flatEntry(name)
		if missing(err) || errors.Is(err, ErrManifest) {
			continue
		}
		if err = errors.Join(err, ctx.Err()); err != nil {
			return nil, nil, fmt.Errorf("blobs: %w", err)
		}
		for _, chunk := range e.chunks {
			uses[chunk]++
		}
	}
	return names, uses, nil
}

// migrateAll moves every blob of the flat layout, one at a time, so it needs little more space than there was.
func (s *Store) migrateAll(ctx context.Context) error {
	old := s.legacy
	if old == nil {
		return nil
	}
	old.running.Lock()
	defer old.running.Unlock()
	if old.done {
		return nil
	}
	names, uses, err := s.flatUses(ctx)
	if err != nil {
		return err
	}
	count := func(uses map[string]int) {
		s.mu.Lock()
		defer s.mu.Unlock()
		old.uses = uses
	}
	count(uses)
	defer count(nil)
	var failed error
	for _, name := range names {
		if err := ctx.Err(); err != nil {
			return err
		}
		err := s.locked(func() error { return s.migrate(name) })
		if errors.Is(err, protocol.ErrSpace) {
			return err
		}
		if err != nil { // an unreadable blob holds up no other
			failed = err
		}
	}
	if failed != nil {
		return failed
	}
	if err := s.removeFlat(ctx); err != nil {
		return err
	}
	old.done = true
	return nil
}

// removeFlat removes the chunks that no flat manifest names, the claims, and the folders if they are empty.
func (s *Store) removeFlat(ctx context.Context) error {
	_, uses, err := s.flatUses(ctx)
	if err != nil {
		return err
	}
	for _, folder := range []string{flatChunks, flatClaims} {
		files, err := s.shelf.list(folder)
		if err != nil {
			return err
		}
		for name := range files {
			if uses[name] > 0 {
				continue
			}
			if err := s.shelf.remove(folder, name); err != nil && !missing(err) {
				return fmt.Errorf("blobs: %w", err)
			}
		}
	}
	for _, folder := range []string{flatManifests, flatChunks, flatClaims} {
		_ = s.shelf.remove("", folder) // one that is not empty stays
	}
	return nil
}
