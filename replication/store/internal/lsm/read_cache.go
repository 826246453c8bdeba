package lsm

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"syscall"

	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2"
)

// readCache holds what has been verified of a database's tables. A table's ID is not used again while it is open.
type readCache struct {
	cipher  fileCipher
	indexes sync.Map // table ID to *mappedIndex
	blocks  *ristretto.Cache[uint64, block]
}

func newReadCache(size int64, blockSize int, cipher fileCipher) (*readCache, error) {
	blocks, err := ristretto.NewCache(&ristretto.Config[uint64, block]{
		MaxCost:     size,
		NumCounters: 10 * size / int64(blockSize), // this and the next as ristretto advises
		BufferItems: 64,
	})
	if err != nil {
		return nil, fmt.Errorf("make block cache: %w", err)
	}
	return &readCache{cipher: cipher, blocks: blocks}, nil
}

// blockKey mixes its bits reversibly, because ristretto takes an integer for its own hash.
func blockKey(table uint64, n int) uint64 {
	key := (table<<32 | uint64(n)) * 0x9e3779b97f4a7c15
	return key ^ key>>32
}

func (c *readCache) index(t *table.Table) (*mappedIndex, error) {
	if x, ok := c.indexes.Load(t.ID()); ok {
		return x.(*mappedIndex), nil
	}
	x, err := newMappedIndex(t, c.cipher)
	if err != nil {
		return nil, readError(t, err)
	}
	if x == nil {
		return nil, damageIn(t, "index")
	}
	c.indexes.Store(t.ID(), x)
	return x, nil
}

var compressedBuffers = sync.Pool{New: func() any { return new([]byte) }}

// block reads the file and not its mapping, where a bad sector would end the process.
func (c *readCache) block(t *table.Table, x *mappedIndex, n int) (block, error) {
	if b, ok := c.blocks.Get(blockKey(t.ID(), n)); ok {
		return b, nil
	}
	offset, length := x.extent(n)
	raw := compressedBuffers.Get().(*[]byte)
	defer compressedBuffers.Put(raw)
	*raw = slices.Grow((*raw)[:0], int(length))[:length]
	if _, err := t.Fd.ReadAt(*raw, int64(offset)); err != nil {
		return nil, readError(t, err)
	}
	b := (&decoder{cipher: c.cipher, decrypted: *raw}).block(*raw) // decrypts in place
	if b == nil {
		return nil, damageIn(t, fmt.Sprintf("block %d", n))
	}
	c.blocks.Set(blockKey(t.ID(), n), b, int64(cap(b)))
	return b, nil
}

// keepOnly forgets the other tables, whose blocks would be evicted late if they were popular.
func (c *readCache) keepOnly(live tableSet) {
	for key, x := range c.indexes.Range {
		id := key.(uint64)
		if live[id] != nil {
			continue
		}
		c.indexes.Delete(id)
		for n := range x.(*mappedIndex).blocks() {
			c.blocks.Del(blockKey(id, n))
		}
	}
}

func damageIn(t *table.Table, part string) error {
	return &tableError{name: table.IDToFilename(t.ID()), part: part}
}

func readError(t *table.Table, err error) error {
	if errors.Is(err, syscall.EIO) || errors.Is(err, io.EOF) {
		return damageIn(t, "unreadable sector")
	}
	return fmt.Errorf("read table: %w", err)
}
