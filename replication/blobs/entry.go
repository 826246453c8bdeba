package blobs

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol/seal"
)

const (
	entryMagic = "XYBLOB1\x00"

	flagOwn  byte = 1 // written here first
	flagHeld byte = 2 // the county said that it holds it
	flagPin  byte = 4 // a record that must stay readable here refers to it
)

// entry is a blob's head file. The flags are clear, because eviction knows no refs.
//
//	magic:8 flags:1 count:u32be { name of chunk:32 } sealed manifest
type entry struct {
	flags  byte
	chunks []string // only in the flat layout
	sealed []byte
	used   time.Time
}

func (e *entry) encode() []byte {
	return slices.Concat([]byte(entryMagic), []byte{e.flags, 0, 0, 0, 0}, e.sealed)
}

func decodeEntry(b []byte) (*entry, error) {
	head := len(entryMagic) + 5
	if len(b) < head || string(b[:len(entryMagic)]) != entryMagic {
		return nil, ErrManifest
	}
	e := &entry{flags: b[head-5]}
	count := uint64(binary.BigEndian.Uint32(b[head-4:]))
	if count > maxChunks || uint64(len(b)-head) < count*seal.DigestSize {
		return nil, ErrManifest
	}
	b = b[head:]
	for range count {
		e.chunks = append(e.chunks, hex.EncodeToString(b[:seal.DigestSize]))
		b = b[seal.DigestSize:]
	}
	e.sealed = b
	return e, nil
}

// entry reads a head; mu is held. An unreadable one is dropped: the blob comes again from where it is held.
// Error: ErrUnknown.
func (s *Store) entry(name string) (*entry, error) {
	f, err := s.shelf.stat(in(heads, name), name)
	if missing(err) && s.legacy != nil {
		if err := s.migrate(name); err != nil {
			return nil, err
		}
		f, err = s.shelf.stat(in(heads, name), name)
	}
	if missing(err) {
		return nil, ErrUnknown
	}
	var b []byte
	if err == nil {
		b, err = s.shelf.read(in(heads, name), name)
	}
	if err != nil {
		return nil, fmt.Errorf("blobs: %w", err)
	}
	e, err := decodeEntry(b)
	if err != nil {
		return nil, errors.Join(ErrUnknown, s.dropDamaged(name))
	}
	e.used = f.used
	return e, nil
}

func (s *Store) dropDamaged(name string) error {
	s.opts.Log.Error("a manifest is damaged, the blob will be fetched again", "manifest", name)
	s.noteDamage()
	return s.drop(name)
}

// save writes a head, durable when it returns.
func (s *Store) save(name string, e *entry) error {
	if err := s.write(heads, name, e.encode()); err != nil {
		return err
	}
	if err := s.shelf.touch(in(heads, name), name, e.used); err != nil {
		return fmt.Errorf("blobs: %w", err)
	}
	return s.shelf.sync(in(heads, name))
}

// opened is a verified manifest with its blob's name.
type opened struct {
	Manifest
	name   string
	sealed []byte
}

// open reads and verifies a manifest; mu is held. A damaged one is dropped with its flags and chunks.
func (s *Store) open(ref Ref) (opened, error) {
	name := s.blobName(ref)
	e, err := s.entry(name)
	if err != nil {
		return opened{}, err
	}
	if s.last.name == name && bytes.Equal(s.last.sealed, e.sealed) {
		return s.last, nil
	}
	plain, err := s.cipher('m', seal.Digest(ref)).Open(e.sealed, []byte(name))
	if err != nil || Ref(seal.Sum(plain)) != ref {
		return opened{}, errors.Join(fmt.Errorf("%w: manifest", ErrDamaged), s.dropDamaged(name))
	}
	m, err := DecodeManifest(plain)
	if err != nil {
		return opened{}, err
	}
	s.last = opened{m, name, e.sealed}
	return s.last, nil
}

// mark sets and clears flags of a blob, durable when it returns; mu is held.
func (s *Store) mark(name string, set, clear byte) error {
	e, err := s.entry(name)
	if err != nil || e.flags&^clear|set == e.flags {
		return err
	}
	e.flags = e.flags&^clear | set
	return s.save(name, e)
}

// SetHeld notes that the county holds the blob: from now on it may go when room gets short.
func (s *Store) SetHeld(ref Ref) error { return s.flag(ref, flagHeld, 0) }

// Held reports whether the county said so.
func (s *Store) Held(ref Ref) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	e, err := s.entry(s.blobName(ref))
	return err == nil && e.flags&flagHeld != 0
}

// Pin keeps a blob here whatever the budget says, until Unpin.
func (s *Store) Pin(ref Ref) error { return s.flag(ref, flagPin, 0) }

// Unpin is the inverse of Pin.
func (s *Store) Unpin(ref Ref) error { return s.flag(ref, 0, flagPin) }

func (s *Store) flag(ref Ref, set, clear byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mark(s.blobName(ref), set, clear)
}
