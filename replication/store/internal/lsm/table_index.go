package lsm

import (
	"hash/crc32"
	"math/bits"
	"slices"
	"sort"

	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
)

// filterPiece is how many bytes of a Bloom filter share a checksum.
const filterPiece = 256

// mappedIndex reads a table's index in its mapped file, which the kernel may read from the disk again at any time. A
// large county's indexes do not fit in memory, and the file has one checksum for a whole index. So that is verified
// once, and checksums of the parts are kept: each answer verifies the parts that it rests on.
type mappedIndex struct {
	mapped     *fb.TableIndex
	entrySums  []uint32 // one a block
	filter     []byte   // mapped; empty: the table has none
	filterSums []uint32
	probes     int
}

// newMappedIndex returns nil if the index is damaged.
func newMappedIndex(t *table.Table, cipher fileCipher) (*mappedIndex, error) {
	verified, err := cipher.readIndex(t.Fd, t.Size())
	if err != nil {
		return nil, err
	}
	if verified == nil {
		return nil, nil
	}
	x := &mappedIndex{mapped: new(fb.TableIndex), entrySums: make([]uint32, verified.OffsetsLength())}
	for i := range x.entrySums {
		x.entrySums[i] = entryAt(verified, i).sum()
	}
	root, last := verified.Table(), entryAt(verified, x.blocks()-1)
	mapped := t.Data[last.offset+last.length:]
	if cipher.encrypts() { // only stations encrypt, and their indexes fit in memory
		mapped = root.Bytes
	}
	x.mapped.Init(mapped, root.Pos)
	if filter := verified.BloomFilterBytes(); len(filter) > 1 { // its last byte is the number of probes
		start, length := cap(root.Bytes)-cap(filter), len(filter)-1
		x.filter, x.probes = mapped[start:start+length], int(filter[length])
		for piece := range slices.Chunk(filter[:length], filterPiece) {
			x.filterSums = append(x.filterSums, crc32.Checksum(piece, y.CastagnoliCrcTable))
		}
	}
	return x, nil
}

func (x *mappedIndex) blocks() int { return len(x.entrySums) }

// excludes asks the Bloom filter, which probes by double hashing. A bit that is wrongly set only costs a read.
func (x *mappedIndex) excludes(hash uint32) (excluded, sound bool) {
	step := bits.RotateLeft32(hash, 15)
	for probe := range uint32(x.probes) {
		bit := (hash + probe*step) % uint32(8*len(x.filter))
		if x.filter[bit/8]>>(bit%8)&1 == 1 {
			continue
		}
		n := int(bit / 8 / filterPiece)
		piece := x.filter[n*filterPiece : min((n+1)*filterPiece, len(x.filter))]
		return true, crc32.Checksum(piece, y.CastagnoliCrcTable) == x.filterSums[n]
	}
	return false, true
}

// find returns the last block that begins at or before a versioned key, or else the first.
func (x *mappedIndex) find(key []byte) (n int, sound bool) {
	sound = true
	after := sort.Search(x.blocks(), func(i int) bool {
		e, ok := x.entry(i)
		sound = sound && ok
		return ok && y.CompareKeys(e.firstKey, key) > 0
	})
	return max(after-1, 0), sound
}

func (x *mappedIndex) entry(n int) (e indexEntry, sound bool) {
	defer func() { _ = recover() }() // FlatBuffers trusts its offsets; sound stays false
	e = entryAt(x.mapped, n)
	return e, e.sum() == x.entrySums[n]
}

// indexEntry locates a compressed block.
type indexEntry struct {
	firstKey       []byte
	offset, length uint32
}

func entryAt(index *fb.TableIndex, n int) indexEntry {
	at := blockAt(index, n)
	return indexEntry{at.KeyBytes(), at.Offset(), at.Len()}
}

func (e indexEntry) sum() uint32 {
	return crc32.Update(e.offset, y.CastagnoliCrcTable, e.firstKey) ^ e.length
}
