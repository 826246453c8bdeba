package lsm

import (
	"encoding/binary"
	"hash/crc32"
	"math/bits"
	"slices"
	"sort"

	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
)

// filterPiece is how many bytes of a Bloom filter share a checksum.
const filterPiece = 256

// mappedIndex reads a table's index in its mapped file, which the kernel may read from the disk again at any time. A
// large county's indexes do not fit in memory, and the file has one checksum for a whole index. So that is verified
// once, and checksums of the parts are kept: each answer decrypts and verifies the parts that it rests on.
type mappedIndex struct {
	mapped     sealedBytes
	entries    []entryRef // one a block
	end        uint32     // of the last block
	filterAt   int
	filter     []byte // as in the file; empty: the table has none
	filterSums []uint32
	probes     int
}

// entryRef is what stays in memory of a block's entry in the index.
type entryRef struct {
	keyAt  uint32 // in the index. FlatBuffers puts the key's length into the four bytes before it
	offset uint32 // of the block
	sum    uint32 // of the key
	head   uint32 // see keyHead
}

// keyHead is the first bytes of a versioned key, in the keys' order. Index rows begin with a hash, so among them it decides
// nearly every step of a search without decrypting a key.
func keyHead(key []byte) uint32 {
	var head [4]byte
	copy(head[:], y.ParseKey(key))
	return binary.BigEndian.Uint32(head[:])
}

const (
	lengthBytes = 4
	usualKey    = 96 // bytes that are decrypted before a key's length is known
)

// newMappedIndex returns nil if the index is damaged.
func newMappedIndex(t *table.Table, cipher fileCipher) (*mappedIndex, error) {
	verified, err := cipher.readIndex(t.Fd, t.Size())
	if err != nil {
		return nil, err
	}
	if verified == nil {
		return nil, nil
	}
	plain := verified.Table().Bytes
	position := func(part []byte) int { return cap(plain) - cap(part) }
	x := &mappedIndex{entries: make([]entryRef, verified.OffsetsLength())}
	for i := range x.entries {
		at := blockAt(verified, i)
		key := at.KeyBytes()
		x.entries[i] = entryRef{uint32(position(key)), at.Offset(), crc32.Checksum(key, y.CastagnoliCrcTable), keyHead(key)}
		x.end = at.Offset() + at.Len()
	}
	if x.mapped, err = cipher.sealedAt(t.Fd, t.Data, int(x.end), len(plain)); err != nil {
		return nil, err
	}
	if filter := verified.BloomFilterBytes(); len(filter) > 1 { // its last byte is the number of probes
		length := len(filter) - 1
		x.filterAt, x.probes = position(filter), int(filter[length])
		x.filter = x.mapped.stored[x.filterAt:][:length]
		x.mapped.xorAt(filter, filter, x.filterAt) // verified, and now as in the file
		for piece := range slices.Chunk(filter[:length], filterPiece) {
			x.filterSums = append(x.filterSums, crc32.Checksum(piece, y.CastagnoliCrcTable))
		}
	}
	return x, nil
}

func (x *mappedIndex) blocks() int { return len(x.entries) }

// excludes asks the Bloom filter, which probes by double hashing. A bit that is wrongly set only costs a read.
func (x *mappedIndex) excludes(hash uint32) (excluded, sound bool) {
	step := bits.RotateLeft32(hash, 15)
	for probe := range uint32(x.probes) {
		bit := (hash + probe*step) % uint32(8*len(x.filter))
		if x.mapped.read(x.filterAt+int(bit/8), 1)[0]>>(bit%8)&1 == 1 {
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
	sound, head := true, keyHead(key)
	after := sort.Search(x.blocks(), func(i int) bool {
		if x.entries[i].head != head {
			return x.entries[i].head > head
		}
		first, ok := x.firstKey(i)
		sound = sound && ok
		return ok && y.CompareKeys(first, key) > 0
	})
	return max(after-1, 0), sound
}

// extent locates a compressed block.
func (x *mappedIndex) extent(n int) (offset, length uint32) {
	end := x.end
	if n+1 < x.blocks() {
		end = x.entries[n+1].offset
	}
	return x.entries[n].offset, end - x.entries[n].offset
}

// firstKey is the first versioned key of a block.
func (x *mappedIndex) firstKey(n int) (key []byte, sound bool) {
	at := int(x.entries[n].keyAt)
	sized := x.mapped.read(at-lengthBytes, lengthBytes+usualKey)
	length := int(binary.LittleEndian.Uint32(sized))
	if key = sized[lengthBytes:]; length <= len(key) {
		key = key[:length]
	} else {
		key = x.mapped.read(at, length)
	}
	return key, crc32.Checksum(key, y.CastagnoliCrcTable) == x.entries[n].sum
}
