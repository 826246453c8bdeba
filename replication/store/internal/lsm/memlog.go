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
func firstDamage(log []byte, at int, newest bool) int {
	for size := intactEntry(log[at:]); size > 0; size = intactEntry(log[at:]) {
		at += size
	}
	rest := log[at:min(len(log), at+maxTransaction)]
	if len(bytes.TrimLeft(rest[:min(len(rest), 16)], "\x00")) == 0 {
		return -1
	}
	if markers := bytes.Count(rest, commitMarker); newest && markers < 2 {
		return -1
	}
	return at
}

// repairLog makes Badger read past the damaged entries of a log, in place, and returns what they lost.
func repairLog(log []byte, newest bool) (lost []Loss) {
	for at := firstDamage(log, logHeader, newest); at >= 0; at = firstDamage(log, at, newest) {
		entry := log[at:]
		if correct(entry) {
			continue
		}
		key, size := parseEntry(entry)
		if size == 0 || intactEntry(entry[size:]) == 0 {
			return append(lost, Loss{Version: math.MaxUint64})
		}
		// The damage is in the value. With a matching checksum the transaction survives, and the Loss hides the row.
		binary.BigEndian.PutUint32(entry[size-crc32.Size:], entrySum(entry[:size]))
		row := bytes.Clone(y.ParseKey(key))
		lost = append(lost, Loss{From: row, To: row, Version: y.ParseTs(key)})
	}
	return lost
}

// correct undoes the change of one byte in an entry's lengths, key or checksum, or in a short value. Without it a
// damaged key would name the wrong row as lost. A wrong guess passes the checksum once in 65,000 entries.
func correct(entry []byte) bool {
	const searched = 256
	try := func(i int) bool {
		for delta := 1; delta < 256; delta++ {
			if entry[i] ^= byte(delta); intactEntry(entry) > 0 {
				return true
			}
			entry[i] ^= byte(delta)
		}
		return false
	}
	for i := range min(len(entry), searched) {
		if try(i) {
			return true
		}
	}
	_, size := parseEntry(entry)
	for i := max(size-crc32.Size, searched); i < size; i++ {
		if try(i) {
			return true
		}
	}
	return false
}
