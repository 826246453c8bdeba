package blobs

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/seal"
)

// A whole blob is one pack file: its sealed chunks in order. Until then each chunk is a part file beside it. The last
// chunk to arrive goes straight into the pack, so a blob is whole exactly when its pack exists.

// stride is the size of a sealed chunk.
const stride = ChunkSize + seal.Overhead

func (m *Manifest) packSize() int64 { return int64(m.Length) + int64(len(m.Chunks))*seal.Overhead }

func partName(name string, i int) string { return name + "." + strconv.Itoa(i) }

// transfer is what a blob lacks. It saves listing the shard for each chunk, and reserves the space.
type transfer struct{ lacks map[int]bool }

// maxIncoming bounds the transfers in memory. Forgotten ones are read from the disk again.
const maxIncoming = 1024

func (s *Store) expect(name string, chunks int, here func(i int) bool) *transfer {
	if len(s.incoming) >= maxIncoming {
		clear(s.incoming)
	}
	t := &transfer{lacks: map[int]bool{}}
	for i := range chunks {
		if !here(i) {
			t.lacks[i] = true
		}
	}
	if len(t.lacks) == 0 { // parts that outlived their pack: any chunk packs them again
		t.lacks[0] = true
	}
	s.incoming[name] = t
	return t
}

// progress gives nil for a whole blob.
func (s *Store) progress(b opened) (*transfer, error) {
	if t := s.incoming[b.name]; t != nil {
		return t, nil
	}
	pack, err := s.shelf.stat(in(packs, b.name), b.name)
	switch {
	case err == nil && pack.size == b.packSize():
		return nil, nil
	case err == nil:
		if err := s.unpack(b); err != nil {
			return nil, err
		}
	case !missing(err):
		return nil, fmt.Errorf("blobs: %w", err)
	}
	parts, err := s.shelf.list(in(packs, b.name))
	if err != nil {
		return nil, err
	}
	return s.expect(b.name, len(b.Chunks), func(i int) bool {
		return parts[partName(b.name, i)].size == int64(b.size(i)+seal.Overhead)
	}), nil
}

func (s *Store) writePack(name string, pack []byte) error {
	if err := s.write(packs, name, pack); err != nil {
		return err
	}
	delete(s.incoming, name)
	s.changed[name[:shardLength]] = true
	return s.shelf.sync(in(packs, name))
}

func (s *Store) addChunk(b opened, i int, data []byte) error {
	t, err := s.progress(b)
	if err != nil || t == nil || !t.lacks[i] {
		return err
	}
	sealed, err := s.sealChunk(b.Chunks[i], data)
	if err != nil {
		return err
	}
	if len(t.lacks) == 1 {
		if packed, err := s.packParts(b, t, i, sealed); packed || err != nil {
			return err
		}
	}
	if err := s.write(packs, partName(b.name, i), sealed); err != nil {
		return err
	}
	if err := s.shelf.sync(in(packs, b.name)); err != nil {
		return err
	}
	delete(t.lacks, i)
	return nil
}

// packParts completes a blob with its last chunk, unless a part has been lost or cut meanwhile.
func (s *Store) packParts(b opened, t *transfer, last int, sealed []byte) (packed bool, err error) {
	pack := make([]byte, 0, b.packSize())
	for i := range b.Chunks {
		part := sealed
		if i != last {
			if part, err = s.shelf.read(in(packs, b.name), partName(b.name, i)); err != nil && !missing(err) {
				return false, fmt.Errorf("blobs: %w", err)
			}
		}
		if len(part) != b.size(i)+seal.Overhead {
			t.lacks[i] = true
			return false, nil
		}
		pack = append(pack, part...)
	}
	if err := s.writePack(b.name, pack); err != nil {
		return false, err
	}
	for i := range b.Chunks {
		if err := s.remove(packs, partName(b.name, i)); err != nil {
			return true, err
		}
	}
	return true, nil
}

func (s *Store) removeParts(name string) error {
	files, err := s.shelf.list(in(packs, name))
	for _, part := range slices.Sorted(maps.Keys(files)) {
		if err == nil && strings.HasPrefix(part, name+".") {
			err = s.remove(packs, part)
		}
	}
	return err
}

// readChunk opens and verifies a chunk; a damaged one is dropped, so that Have no longer counts it.
func (s *Store) readChunk(b opened, i int) ([]byte, error) {
	t, err := s.progress(b)
	if err != nil {
		return nil, err
	}
	var sealed []byte
	switch {
	case t == nil:
		sealed, err = s.shelf.readAt(in(packs, b.name), b.name, int64(i)*stride, stride)
	case t.lacks[i]:
		return nil, ErrMissing
	default:
		sealed, err = s.shelf.read(in(packs, b.name), partName(b.name, i))
	}
	if err != nil && !missing(err) {
		return nil, fmt.Errorf("blobs: %w", err)
	}
	if data := s.openChunk(b.Chunks[i], sealed); data != nil {
		return data, nil
	}
	if t == nil {
		return nil, errors.Join(ErrDamaged, s.unpack(b))
	}
	s.noteDamagedChunk(b.name)
	t.lacks[i] = true
	return nil, errors.Join(ErrDamaged, s.remove(packs, partName(b.name, i)))
}

func (s *Store) noteDamagedChunk(name string) {
	s.opts.Log.Error("a chunk of a blob is damaged, it will be fetched again", "blob", name)
	s.noteDamage()
}

// unpack turns a damaged pack into its sound parts, so that only the others are fetched again.
func (s *Store) unpack(b opened) error {
	s.noteDamagedChunk(b.name)
	folder := in(packs, b.name)
	for i, d := range b.Chunks {
		sealed, err := s.shelf.readAt(folder, b.name, int64(i)*stride, b.size(i)+seal.Overhead)
		if err == nil && s.openChunk(d, sealed) != nil {
			err = s.write(packs, partName(b.name, i), sealed)
		} else {
			err = s.remove(packs, partName(b.name, i))
		}
		if err != nil {
			return err
		}
	}
	if err := s.shelf.sync(folder); err != nil {
		return err
	}
	if err := s.remove(packs, b.name); err != nil {
		return err
	}
	return s.shelf.sync(folder)
}

// syncBlob makes a blob's files durable. A process that wrote them may have ended before it did.
func (s *Store) syncBlob(name string) error {
	if err := s.shelf.sync(in(packs, name)); err != nil {
		return err
	}
	return s.shelf.sync(in(heads, name))
}
