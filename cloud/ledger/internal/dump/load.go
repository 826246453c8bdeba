package dump

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/ristretto/v2/z"

	"xiangyi/replication/store"
)

// Load fills the new directory o.Dir from an image and closes it. When it fails
// the directory is garbage.
func Load(o store.CoreOptions, image io.Reader) error { return NewReader(image).Load(o) }

// Load is the function Load for a caller that needs Sum afterwards.
func (r *Reader) Load(o store.CoreOptions) (err error) {
	db, err := store.OpenBulk(o)
	if err != nil {
		return fmt.Errorf("load image: %w", err)
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	to := db.NewStreamWriter()
	if err := to.Prepare(); err != nil {
		return fmt.Errorf("load image: %w", err)
	}
	if err := fill(to, r); err != nil {
		to.Cancel()
		return err
	}
	if err := to.Flush(); err != nil {
		return fmt.Errorf("load image: %w", err)
	}
	return nil
}

const loadPiece = 512 << 10

// fill reads and hashes one piece of rows while Badger takes the previous one on another core.
func fill(to *badger.StreamWriter, image *Reader) error {
	piece, writing := z.NewBuffer(2*loadPiece, "ledger image"), z.NewBuffer(2*loadPiece, "ledger image")
	var writer sync.WaitGroup
	var writeErr error
	pass := func() error {
		if writer.Wait(); writeErr != nil {
			return writeErr
		}
		piece, writing = writing, piece
		piece.Reset()
		writer.Go(func() { writeErr = to.Write(writing) })
		return nil
	}
	var row, previous []byte
	err := ReadRows(image, func(key, value []byte) error {
		if bytes.Compare(key, previous) <= 0 { // Badger would panic before the checksum is read
			return fmt.Errorf("%w: keys out of order", ErrDamaged)
		}
		previous = append(previous[:0], key...)
		row = appendKV(row[:0], key, value)
		if piece.WriteSlice(row); piece.LenNoPadding() < loadPiece {
			return nil
		}
		return pass()
	})
	if err == nil {
		err = pass()
	}
	writer.Wait()
	return cmp.Or(err, writeErr, piece.Release(), writing.Release())
}

// appendKV encodes Badger's protobuf message KV at version 1. badger.KVToBuffer takes a quarter of the reader's time.
func appendKV(b, key, value []byte) []byte {
	const keyTag, valueTag, versionTag = 1<<3 | 2, 2<<3 | 2, 4 << 3
	b = append(binary.AppendUvarint(append(b, keyTag), uint64(len(key))), key...)
	b = append(binary.AppendUvarint(append(b, valueTag), uint64(len(value))), value...)
	return append(b, versionTag, 1)
}
