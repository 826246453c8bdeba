package blobs

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol/seal"
)

// What callers decide by.
var (
	ErrUnknown = errors.New("blobs: not here")               // no manifest of that name
	ErrMissing = errors.New("blobs: still on its way")       // the manifest is here, the chunk is not
	ErrDamaged = errors.New("blobs: chunk was damaged")      // dropped; it is missing now and can be fetched
	ErrWrong   = errors.New("blobs: bytes of another chunk") // digest, length or position do not fit
)

// Options of a Store.
type Options struct {
	Dir    string
	Disk   *Disk // in memory, instead of Dir
	Keys   seal.Keyring
	Rand   io.Reader
	Now    func() time.Time
	Budget int64 // bytes of sealed chunks and manifests; 0 for no limit
	// HeldFor is how long an own blob stays after it was last used, though the county holds it and room is short: a
	// county that comes back from a backup asks for it.
	HeldFor time.Duration
	// Keeps is for the county, which told others that it holds what is here: nothing goes to make room.
	Keeps bool
	// Free reads how much room the disk has, and its size, in bytes; nil where only the budget counts.
	Free func() (free, total uint64, err error)
	Log  *slog.Logger
}

// Store keeps blobs on files, whose names are its index: what it holds in memory does not grow with their number. Its
// methods may be called by several goroutines at once.
type Store struct {
	opts  Options
	shelf shelf
	index []byte

	mu       sync.Mutex
	usage    usage
	last     opened               // transfers and videos ask for one blob's chunks in a row
	incoming map[string]*transfer // blobs that are not whole, by name
	staged   map[string]staged
	victims  []victim
	changed  map[string]bool // shards in which a blob became whole
	copied   map[string]bool // see SetCopied
	legacy   *legacy         // nil: there were no files of the flat layout at the start
	damage   damage
}

// Open makes the store of a directory ready, without reading it. The caller runs Maintain afterwards.
func Open(o Options) (*Store, error) {
	s := &Store{
		opts: o, shelf: directory(o.Dir), index: o.Keys.Index(seal.First), usage: usage{counted: map[string]bool{}},
		incoming: map[string]*transfer{}, staged: map[string]staged{}, changed: map[string]bool{},
	}
	if o.Disk != nil {
		s.shelf = o.Disk.begin()
		s.loadDamage()
		return s, nil
	}
	if err := makeFolder(o.Dir); err != nil {
		return nil, fmt.Errorf("blobs: %w", err)
	}
	for _, folder := range []string{flatManifests, flatChunks, flatClaims} {
		if _, err := s.shelf.stat(folder, ""); !missing(err) {
			s.legacy = &legacy{}
		}
	}
	s.loadDamage()
	return s, nil
}

// Put keeps data as a blob of this site, durable when it returns. With no room left the error is protocol.ErrSpace, and
// nothing was kept.
func (s *Store) Put(mediaType string, data []byte) (Ref, error) {
	m, err := MakeManifest(mediaType, data)
	if err != nil {
		return Ref{}, err
	}
	return m.Ref(), s.put(&m, data, flagOwn)
}

// put keeps a whole blob, under these flags too.
func (s *Store) put(m *Manifest, data []byte, flags byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.staged, s.blobName(m.Ref()))
	return s.putLocked(m, data, flags)
}

func (s *Store) putLocked(m *Manifest, data []byte, flags byte) error {
	ref := m.Ref()
	name := s.blobName(ref)
	write := func() error {
		pack := make([]byte, 0, m.packSize())
		for i, d := range m.Chunks {
			sealed, err := s.sealChunk(d, data[i*ChunkSize:i*ChunkSize+m.size(i)])
			if err != nil {
				return err
			}
			pack = append(pack, sealed...)
		}
		return s.writePack(name, pack)
	}
	b, err := s.open(ref)
	if errors.Is(err, ErrUnknown) || errors.Is(err, ErrDamaged) {
		return s.admit(m, flags, write)
	}
	if err != nil {
		return err
	}
	t, err := s.progress(b)
	if err != nil {
		return err
	}
	if t != nil {
		if err := write(); err != nil {
			return err
		}
		if err := s.removeParts(name); err != nil {
			return err
		}
	}
	s.touch(name)
	if err := s.syncBlob(name); err != nil {
		return err
	}
	return s.mark(name, flags, 0) // known from elsewhere: complete now, and ours as well when it was put here
}

// Expect keeps a manifest whose chunks will come. Known ones stay as they are.
func (s *Store) Expect(m Manifest) error {
	if err := m.check(); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.admit(&m, 0, nil)
}

// Add keeps chunk i of a blob whose manifest is here, durable when it returns. A chunk that is here already changes nothing.
// Errors: ErrUnknown, ErrWrong.
func (s *Store) Add(ref Ref, i int, data []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	b, err := s.open(ref)
	if err != nil {
		return err
	}
	if i < 0 || i >= len(b.Chunks) || len(data) != b.size(i) || seal.Sum(data) != b.Chunks[i] {
		return ErrWrong
	}
	return s.addChunk(b, i, data)
}

// Manifest reads the manifest of a blob. Error: ErrUnknown.
func (s *Store) Manifest(ref Ref) (Manifest, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	b, err := s.open(ref)
	b.Chunks = slices.Clone(b.Chunks)
	return b.Manifest, err
}

// Chunk reads and verifies one chunk. Errors: ErrUnknown, ErrMissing, ErrDamaged.
func (s *Store) Chunk(ref Ref, i int) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	b, err := s.open(ref)
	if err != nil {
		return nil, err
	}
	if i < 0 || i >= len(b.Chunks) {
		return nil, ErrWrong
	}
	return s.readChunk(b, i)
}

// Read gives a whole blob, verified. Errors: as Chunk.
func (s *Store) Read(ref Ref) (Manifest, []byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	b, err := s.open(ref)
	b.Chunks = slices.Clone(b.Chunks)
	if err != nil {
		return b.Manifest, nil, err
	}
	data := make([]byte, 0, b.Length)
	for i := range b.Chunks {
		part, err := s.readChunk(b, i)
		if err != nil {
			return b.Manifest, nil, err
		}
		data = append(data, part...)
	}
	s.touch(b.name)
	return b.Manifest, data, nil
}

// Have says which chunks of a blob are here. Error: ErrUnknown.
func (s *Store) Have(ref Ref) (Bitmap, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	b, err := s.open(ref)
	if err != nil {
		return nil, err
	}
	t, err := s.progress(b)
	if err != nil {
		return nil, err
	}
	have := MakeBitmap(len(b.Chunks))
	for i := range b.Chunks {
		if t == nil || !t.lacks[i] {
			have.Set(i)
		}
	}
	return have, nil
}
