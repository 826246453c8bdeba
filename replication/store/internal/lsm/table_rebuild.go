package lsm

import (
	"bytes"
	"crypto/aes"
	"crypto/subtle"
	"encoding/binary"
	"fmt"
	"math"

	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
	"github.com/klauspost/compress/zstd"
)

// rebuilder copies the intact blocks of a damaged table into a new one.
type rebuilder struct {
	decoder
	to   *table.Builder
	last []byte // the newest key added, with its version
}

// rebuildTable returns a sound table with what could be read, and what could not. next is the first key of the
// following table in the same level, or nil.
func (c fileCipher) rebuildTable(data []byte, compression options.CompressionType, next []byte) ([]byte, []Loss, error) {
	r := &rebuilder{decoder: decoder{cipher: c}, to: table.NewTableBuilder(table.Options{
		TableSize:            uint64(len(data)) + 1<<16,
		BlockSize:            4 << 10,
		BloomFalsePositive:   0.01,
		Compression:          compression,
		ZSTDCompressionLevel: 1,
		DataKey:              c.dataKey(),
	})}
	defer r.to.Close()
	var lost []Loss
	if index, err := c.readIndex(bytes.NewReader(data), int64(len(data))); err == nil && index != nil {
		lost = r.copyIndexed(data, index, next)
	} else if !r.copySequential(data) {
		lost = []Loss{{From: bytes.Clone(y.ParseKey(r.last)), To: next, Version: math.MaxUint64}}
	}
	rebuilt := r.to.Finish()
	if r.last == nil {
		return nil, nil, fmt.Errorf("%w: neither the index nor a block can be read", ErrDamaged)
	}
	return rebuilt, lost, nil
}

func (r *rebuilder) copyIndexed(data []byte, index *fb.TableIndex, next []byte) (lost []Loss) {
	for i := range index.OffsetsLength() {
		at := blockAt(index, i)
		if end := int(at.Offset() + at.Len()); end <= len(data) && r.copyBlock(data[at.Offset():end]) {
			continue
		}
		to := next
		if i+1 < index.OffsetsLength() {
			to = y.ParseKey(blockAt(index, i+1).KeyBytes())
		}
		if i > 0 && len(lost) > 0 && bytes.Equal(lost[len(lost)-1].To, y.ParseKey(at.KeyBytes())) {
			lost[len(lost)-1].To = to
			continue
		}
		lost = append(lost, Loss{
			From:    y.ParseKey(at.KeyBytes()),
			To:      to,
			Version: index.MaxVersion(),
			Bloom:   index.BloomFilterBytes(),
		})
	}
	if r.last == nil { // Badger opens no empty table
		r.last = blockAt(index, 0).KeyBytes()
		r.to.Add(r.last, y.ValueStruct{Meta: metaDeleted}, 0)
	}
	return lost
}

// copySequential finds the blocks without the index, and reports whether only index and footer follow the last.
func (r *rebuilder) copySequential(data []byte) bool {
	for {
		n := r.copyNext(data)
		if n == 0 {
			break
		}
		data = data[n:]
	}
	// Any one part of the footer may be the damaged one, so either the index's length or its checksum confirms.
	for sumLength := 2; sumLength <= 6; sumLength++ {
		end := len(data) - 8 - sumLength
		if end <= 0 {
			break
		}
		if int(binary.BigEndian.Uint32(data[end:])) == end || bytes.Equal(checksum(data[:end]), data[end+4:len(data)-4]) {
			return true
		}
	}
	return false
}

// copyNext copies the block at the start of data, and returns its length, or 0 if there is none.
func (r *rebuilder) copyNext(data []byte) int {
	if !r.cipher.encrypts() {
		if n := blockLength(data); n > 0 && r.copyBlock(data[:n]) {
			return n
		}
		return 0
	}
	// An encrypted block ends with its IV, so each end is tried. Only one that decrypts the start is tried in full.
	block, err := aes.NewCipher(r.cipher.data)
	y.Check(err)
	var start [aes.BlockSize]byte
	for end := 2 * aes.BlockSize; end <= min(len(data), maxBlock); end++ {
		block.Encrypt(start[:], data[end-aes.BlockSize:end])
		subtle.XORBytes(start[:], start[:], data)
		if beginsBlock(start[:]) && r.copyBlock(data[:end]) {
			return end
		}
	}
	return 0
}

// beginsBlock reports whether 16 bytes can begin a compressed block. Snappy's begin with their length and a literal,
// which has the first byte of the first entry's overlap: zero.
func beginsBlock(b []byte) bool {
	if bytes.HasPrefix(b, zstdMagic) {
		return true
	}
	length, at := binary.Uvarint(b)
	if at <= 0 || length > maxBlock || b[at]&3 != 0 {
		return false
	}
	lengthBytes := max(int(b[at]>>2)-59, 0)
	return b[at+1+lengthBytes] == 0
}

// copyBlock adds a block's entries, if it is intact.
func (r *rebuilder) copyBlock(raw []byte) bool {
	body := r.block(raw)
	if body == nil {
		return false
	}
	for i := range body.rows() {
		key, value := body.row(nil, i)
		r.to.Add(key, decodeValue(value), 0)
		r.last = key
	}
	return true
}

// blockLength is the length of the compressed block at the start of b, or 0 if there is none.
func blockLength(b []byte) int {
	if bytes.HasPrefix(b, zstdMagic) {
		return zstdLength(b)
	}
	return snappyLength(b)
}

// zstdLength walks the block headers of one frame (RFC 8878, 3.1.1.2).
func zstdLength(b []byte) int {
	const headerBytes, runLength, checksumBytes = 3, 1, 4
	var frame zstd.Header
	if frame.Decode(b) != nil {
		return 0
	}
	at := frame.HeaderSize
	for last := false; !last; {
		if at+headerBytes > len(b) {
			return 0
		}
		header := int(b[at]) | int(b[at+1])<<8 | int(b[at+2])<<16
		size := header >> 3
		if header>>1&3 == runLength {
			size = 1
		}
		at, last = at+headerBytes+size, header&1 == 1
	}
	if frame.HasCheckSum {
		at += checksumBytes
	}
	if at > len(b) {
		return 0
	}
	return at
}

// snappyLength is the length of the Snappy block at the start of b, or 0 if there is none.
func snappyLength(b []byte) int {
	want, at := binary.Uvarint(b)
	if at <= 0 || want > maxBlock {
		return 0
	}
	for made := uint64(0); made < want; {
		if at+5 > len(b) { // a footer follows every block
			return 0
		}
		tag := b[at]
		length := uint64(tag >> 2)
		switch tag & 3 {
		case 0:
			if length >= 60 {
				width := length - 59
				length = uint64(binary.LittleEndian.Uint32(b[at+1:])) & (1<<(8*width) - 1)
				at += int(width)
			}
			at += 1 + int(min(length, maxBlock)) + 1
		case 1:
			at, length = at+2, length&7+3
		case 2:
			at += 3
		case 3:
			at += 5
		}
		made += length + 1
	}
	if at > len(b) {
		return 0
	}
	return at
}
