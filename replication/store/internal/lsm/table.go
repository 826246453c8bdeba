package lsm

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/y"
	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/zstd"
)

// A table file, with big-endian lengths:
//
//	compressed blocks  index  length:4  checksum  length:4
//	block: entries  offset:4 (native order) × n  n:4  checksum  length:4

// maxBlock bounds what a damaged length can make us allocate. A block is 16 KB and one value of at most 1 MB.
const maxBlock = 4 << 20

// tableError says where a table is damaged.
type tableError struct {
	name string
	part string
	from []byte // the first key that may be affected; nil: any
}

func (e *tableError) Error() string { return fmt.Sprintf("%v: %s, %s", ErrDamaged, e.name, e.part) }
func (e *tableError) Unwrap() error { return ErrDamaged }

// checksum is Badger's protobuf message for a CRC-32C.
func checksum(data []byte) []byte {
	sum := crc32.Checksum(data, y.CastagnoliCrcTable)
	if sum == 0 {
		return nil
	}
	return binary.AppendUvarint([]byte{0x10}, uint64(sum))
}

// cutSized takes a field and its length off the end of b.
func cutSized(b []byte) (rest, field []byte, ok bool) {
	if len(b) < 4 {
		return nil, nil, false
	}
	start := int64(len(b)) - 4 - int64(binary.BigEndian.Uint32(b[len(b)-4:]))
	if start < 0 {
		return nil, nil, false
	}
	return b[:start], b[start : len(b)-4], true
}

// readIndex returns nil if the index or the footer is damaged.
func (c fileCipher) readIndex(r io.ReaderAt, size int64) (*fb.TableIndex, error) {
	footer := make([]byte, min(size, 32))
	if _, err := r.ReadAt(footer, size-int64(len(footer))); err != nil {
		return nil, err
	}
	rest, sum, ok := cutSized(footer)
	if !ok || len(rest) < 4 {
		return nil, nil
	}
	length := int64(binary.BigEndian.Uint32(rest[len(rest)-4:]))
	start := size - int64(8+len(sum)) - length
	if start <= 0 || length == 0 {
		return nil, nil
	}
	raw := make([]byte, length)
	if _, err := r.ReadAt(raw, start); err != nil {
		return nil, err
	}
	if !bytes.Equal(checksum(raw), sum) {
		return nil, nil
	}
	return fb.GetRootAsTableIndex(c.open(raw, raw), 0), nil
}

func blockAt(index *fb.TableIndex, i int) *fb.BlockOffset {
	var at fb.BlockOffset
	index.Offsets(&at, i)
	return &at
}

// decoder decrypts and decompresses blocks, with one buffer for each.
type decoder struct {
	cipher    fileCipher
	decrypted []byte
	buffer    []byte
}

var zstdMagic = []byte{0x28, 0xb5, 0x2f, 0xfd}

// block returns a block without its checksum, valid until the next call, or nil if it is damaged.
func (d *decoder) block(raw []byte) block {
	if d.cipher.encrypts() {
		d.decrypted = d.cipher.open(d.decrypted, raw)
		raw = d.decrypted
	}
	var plain []byte
	var err error
	if bytes.HasPrefix(raw, zstdMagic) { // written with Badger's other compression
		var frame zstd.Header
		if frame.Decode(raw) != nil || frame.FrameContentSize > maxBlock {
			return nil
		}
		plain, err = y.ZSTDDecompress(d.buffer, raw)
	} else if n, _ := snappy.DecodedLen(raw); n > 0 && n <= maxBlock {
		plain, err = snappy.Decode(d.buffer[:cap(d.buffer)], raw)
	}
	if err != nil || plain == nil {
		return nil
	}
	d.buffer = plain
	body, sum, ok := cutSized(plain)
	if !ok || len(body) < 4 || !bytes.Equal(checksum(body), sum) {
		return nil
	}
	return body
}

// checkTable verifies a table's index and all blocks. Without whole, it verifies only the last block, which Badger
// needs to open the table.
func (c fileCipher) checkTable(path string, whole bool) error {
	err := c.readTable(path, whole)
	if errors.Is(err, syscall.EIO) {
		return &tableError{name: filepath.Base(path), part: "unreadable sector"}
	}
	return err
}

func (c fileCipher) readTable(path string, whole bool) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	index, err := c.readIndex(f, info.Size())
	if err != nil {
		return err
	}
	if index == nil {
		return &tableError{name: info.Name(), part: "index"}
	}
	first := 0
	if !whole {
		first = index.OffsetsLength() - 1
	}
	in := bufio.NewReaderSize(io.NewSectionReader(f, int64(blockAt(index, first).Offset()), info.Size()), 64<<10)
	d := decoder{cipher: c}
	var raw []byte
	for i := first; i < index.OffsetsLength(); i++ {
		at := blockAt(index, i)
		raw = slices.Grow(raw[:0], int(at.Len()))[:at.Len()]
		if _, err := io.ReadFull(in, raw); err != nil {
			return err
		}
		if d.block(raw) == nil {
			return &tableError{name: info.Name(), part: fmt.Sprintf("block %d", i), from: y.ParseKey(at.KeyBytes())}
		}
	}
	return nil
}
