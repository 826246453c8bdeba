package blobs

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"xiangyi/protocol/seal"
)

// A copy is a whole blob in one file, for backups, sealed as it rests:
//
//	"XYCOPY1" 0
//	manifest file, then each chunk file in order: length:u32be bytes
//	SM3 of all bytes before it: 32 bytes
//
// It opens to who has the site's secrets and the blob's ref, as the blob does.
const (
	copyMagic = "XYCOPY1\x00"
	maxCopy   = MaxPackageLength + maxChunks*(overhead+2*seal.DigestSize+4) + 4<<10
)

// Uncopied lists the whole blobs of which no copy is known.
func (s *Store) Uncopied() (names []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, e := range s.blobs {
		if !e.copied && s.complete(e) {
			names = append(names, name)
		}
	}
	return names
}

func (s *Store) complete(e *entry) bool {
	return !slices.ContainsFunc(e.chunks, func(name string) bool { return s.chunks[name].size == 0 })
}

// SetCopied notes where there are copies: of these blobs alone, or of these too. It is not kept
// over restarts: who keeps copies looks at them again.
func (s *Store) SetCopied(alone bool, names ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if alone {
		for _, e := range s.blobs {
			e.copied = false
		}
	}
	for _, name := range names {
		if e := s.blobs[name]; e != nil {
			e.copied = true
		}
	}
}

// Copy gives a copy of a blob. Errors: ErrUnknown, ErrMissing.
func (s *Store) Copy(name string) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	e := s.blobs[name]
	switch {
	case e == nil:
		return nil, ErrUnknown
	case !s.complete(e):
		return nil, ErrMissing
	}
	head, err := e.encode()
	if err != nil {
		return nil, err
	}
	b := append([]byte(copyMagic), binary.BigEndian.AppendUint32(nil, uint32(len(head)))...)
	b = append(b, head...)
	for _, c := range e.chunks {
		sealed, err := s.shelf.read(chunks, c)
		if err != nil {
			return nil, fmt.Errorf("blobs: %w", err)
		}
		b = append(binary.BigEndian.AppendUint32(b, uint32(len(sealed))), sealed...)
	}
	sum := seal.Sum(b)
	return append(b, sum[:]...), nil
}

// CopyName is the name of a blob's copy.
func CopyName(keys seal.Keyring, ref Ref) string {
	return (&Store{index: keys.Index(seal.First)}).name('m', seal.Digest(ref))
}

// ReadCopy opens a copy, and verifies all of it. Error: ErrDamaged.
func ReadCopy(keys seal.Keyring, ref Ref, r io.Reader) (m Manifest, data []byte, err error) {
	b, err := io.ReadAll(io.LimitReader(r, maxCopy+1))
	if err != nil {
		return m, nil, fmt.Errorf("blobs: read a copy: %w", err)
	}
	files, err := splitCopy(b)
	if err != nil {
		return m, nil, err
	}
	e, err := decodeEntry(files[0])
	if err != nil {
		return m, nil, errors.Join(ErrDamaged, err)
	}
	s := &Store{index: keys.Index(seal.First)}
	name := s.name('m', seal.Digest(ref))
	plain, err := s.cipher('m', seal.Digest(ref)).Open(e.sealed, []byte(name))
	if err != nil || Ref(seal.Sum(plain)) != ref {
		return m, nil, fmt.Errorf("%w: the copy is another blob's", ErrDamaged)
	}
	if m, err = DecodeManifest(plain); err != nil || len(m.Chunks) != len(files)-1 {
		return m, nil, errors.Join(ErrDamaged, err)
	}
	for i, d := range m.Chunks {
		part, err := s.cipher('c', d).Open(files[i+1], []byte(s.name('c', d)))
		if err != nil || seal.Sum(part) != d {
			return m, nil, fmt.Errorf("%w: chunk %d of the copy", ErrDamaged, i)
		}
		data = append(data, part...)
	}
	return m, data, nil
}

// splitCopy gives the files of a copy, the manifest first.
func splitCopy(b []byte) (files [][]byte, err error) {
	end := len(b) - seal.DigestSize
	if end < len(copyMagic) || !bytes.HasPrefix(b, []byte(copyMagic)) || seal.Sum(b[:end]) != seal.Digest(b[end:]) {
		return nil, fmt.Errorf("%w: not a whole copy", ErrDamaged)
	}
	for b = b[len(copyMagic):end]; len(b) >= 4; {
		n := int64(binary.BigEndian.Uint32(b))
		if b = b[4:]; n > int64(len(b)) {
			return nil, fmt.Errorf("%w: not a whole copy", ErrDamaged)
		}
		files, b = append(files, b[:n]), b[n:]
	}
	if len(b) > 0 || len(files) == 0 {
		return nil, fmt.Errorf("%w: not a whole copy", ErrDamaged)
	}
	return files, nil
}

// Take brings a blob back from its copy, durable when it returns. Errors: ErrDamaged,
// protocol.ErrSpace.
func (s *Store) Take(ref Ref, copied io.Reader) error {
	m, data, err := ReadCopy(s.opts.Keys, ref, copied)
	if err != nil {
		return err
	}
	return s.put(&m, data, 0)
}
