package lsm

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"math"

	"github.com/dgraph-io/badger/v4/y"
)

// A memtable's log (*.mem) is a header and entries. Each transaction ends with a marker entry, and zeros follow the
// last. Badger truncates the log at the first bad entry, which is right only for a write that was cut off.
//
//	header: key id:8 (zero: not encrypted)  iv:12
//	entry:  meta:2  key length, value length, expiry: uvarints  key with version  value  crc:4
const logHeader = 20

var commitMarker = []byte("!badger!txn")

// commitStart is a commit marker's meta and key length. The length of its value, a decimal version, and a zero follow.
var commitStart = []byte{0x80, 0, byte(len(commitMarker) + 8)}

const commitHeader = 5

// logFile is a memtable's log, or a value log, which is only a header.
type logFile struct {
	data   []byte
	cipher fileCipher
	newest bool // of the memtables' logs
}

func (l logFile) sound(entries bool) bool {
	if len(bytes.TrimLeft(l.data[:min(len(l.data), logHeader+16)], "\x00")) == 0 { // the power failed as it was made
		return true
	}
	if y.BytesToU64(l.data) != l.cipher.keyID() {
		return false
	}
	return !entries || l.soundIV() && l.firstDamage(logHeader) < 0
}

// soundIV reports whether the first commit marker decrypts. No checksum covers the header.
func (l logFile) soundIV() bool {
	for at, size := logHeader, 0; l.cipher.encrypts(); at += size {
		if size = intactEntry(l.data[at:]); size == 0 {
			break
		}
		if bytes.HasPrefix(l.data[at:], commitStart) {
			return l.hasCommitKey(at)
		}
	}
	return true
}

func (l logFile) hasCommitKey(at int) bool {
	key := l.data[min(at+commitHeader, len(l.data)):]
	return bytes.Equal(l.decrypt(at, key[:min(len(key), len(commitMarker))]), commitMarker)
}

// decrypt returns a copy of the key of the entry at an offset.
func (l logFile) decrypt(at int, key []byte) []byte {
	if !l.cipher.encrypts() {
		return bytes.Clone(key)
	}
	return xor(nil, key, l.cipher.data, binary.BigEndian.AppendUint32(bytes.Clone(l.data[8:logHeader]), uint32(at)))
}

// commits counts the commit markers from a bad entry on. That entry counts by its header or by its key.
func (l logFile) commits(at int) (n int) {
	rest := l.data[at:min(len(l.data), at+maxTransaction)]
	if l.hasCommitKey(at) {
		n, rest = 1, rest[commitHeader:]
	}
	for found := true; found; {
		_, rest, found = bytes.Cut(rest, commitStart)
		if len(rest) >= 2 && rest[0] <= 20 && rest[1] == 0 {
			n++
		}
	}
	return n
}

// maxTransaction is more than Badger admits with the largest memtable in use.
const maxTransaction = 12 << 20

// parseEntry reads the lengths of the entry at the start of b. size is 0 if they are impossible.
func parseEntry(b []byte) (key []byte, size int) {
	at := 2
	var fields [3]uint64
	for i := range fields {
		if at >= len(b) {
			return nil, 0
		}
		value, n := binary.Uvarint(b[at:])
		if n <= 0 {
			return nil, 0
		}
		fields[i], at = value, at+n
	}
	if fields[0] <= 8 || fields[0] > math.MaxUint16 || fields[1] > maxBlock {
		return nil, 0
	}
	if size = at + int(fields[0]+fields[1]) + crc32.Size; size > len(b) {
		return nil, 0
	}
	return b[at : at+int(fields[0])], size
}

// intactEntry is the size of the entry at the start of b, or 0 if it fails its checksum.
func intactEntry(b []byte) int {
	_, size := parseEntry(b)
	if size == 0 || entrySum(b[:size]) != binary.BigEndian.Uint32(b[size-crc32.Size:]) {
		return 0
	}
	return size
}

func entrySum(entry []byte) uint32 {
	return crc32.Checksum(entry[:len(entry)-crc32.Size], y.CastagnoliCrcTable)
}

// firstDamage returns the offset of the first bad entry that cannot be a cut-off write, or -1. In the newest log
// that takes two later commit markers, since the pages of the last transaction reach the disk in any order. Badger
// truncates a cut-off write before it begins another log.
func (l logFile) firstDamage(at int) int {
	for size := intactEntry(l.data[at:]); size > 0; size = intactEntry(l.data[at:]) {
		at += size
	}
	if len(bytes.TrimLeft(l.data[at:min(len(l.data), at+16)], "\x00")) == 0 {
		return -1
	}
	if l.newest && l.commits(at) < 2 {
		return -1
	}
	return at
}

// repair makes Badger read past the damage of a log, in place, and returns what it lost.
func (l logFile) repair(entries bool) (lost []Loss) {
	binary.BigEndian.PutUint64(l.data, l.cipher.keyID())
	if !entries {
		return nil
	}
	if !l.soundIV() && !correctByte(l.data[8:logHeader], l.soundIV) {
		return []Loss{{Version: math.MaxUint64}}
	}
	for at := l.firstDamage(logHeader); at >= 0; at = l.firstDamage(at) {
		entry := l.data[at:]
		if correct(entry) {
			continue
		}
		key, size := parseEntry(entry)
		if size == 0 || intactEntry(entry[size:]) == 0 {
			return append(lost, Loss{Version: math.MaxUint64})
		}
		// The damage is in the value. With a matching checksum the transaction survives, and the Loss hides the row.
		binary.BigEndian.PutUint32(entry[size-crc32.Size:], entrySum(entry[:size]))
		key = l.decrypt(at, key)
		lost = append(lost, Loss{From: y.ParseKey(key), To: y.ParseKey(key), Version: y.ParseTs(key)})
	}
	return lost
}

// correct undoes the change of one byte in an entry's lengths, key or checksum, or in a short value. Without it a
// damaged key would name the wrong row as lost. A wrong guess passes the checksum once in 65,000 entries.
func correct(entry []byte) bool {
	const searched = 256
	intact := func() bool { return intactEntry(entry) > 0 }
	if correctByte(entry[:min(len(entry), searched)], intact) {
		return true
	}
	_, size := parseEntry(entry)
	return size > searched && correctByte(entry[max(size-crc32.Size, searched):size], intact)
}

// correctByte changes one byte of b so that sound holds, or reports that none does.
func correctByte(b []byte, sound func() bool) bool {
	for i := range b {
		for delta := 1; delta < 256; delta++ {
			if b[i] ^= byte(delta); sound() {
				return true
			}
			b[i] ^= byte(delta)
		}
	}
	return false
}
