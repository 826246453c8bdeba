package lsm

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"

	"xiangyi/protocol/host/keystore"
)

var errManifest = fmt.Errorf("%w: %s", ErrDamaged, badger.ManifestFilename)

func (c *checker) readManifest() error {
	f, err := os.Open(filepath.Join(c.dir, badger.ManifestFilename))
	if errors.Is(err, fs.ErrNotExist) {
		tables, err := c.named("*.sst")
		if len(tables) > 0 { // Badger would delete them all
			return fmt.Errorf("%w is missing", errManifest)
		}
		return err
	}
	if err != nil {
		return err
	}
	defer f.Close()
	var end int64
	if c.manifest, end, err = badger.ReplayManifestFile(f, 0, badger.Options{}); err != nil {
		return fmt.Errorf("%w: %w", errManifest, err)
	}
	rest, err := io.ReadAll(io.NewSectionReader(f, end, 1<<30))
	if err != nil {
		return err
	}
	if hasManifestRecord(rest) {
		return fmt.Errorf("%w has a wrong length at byte %d", errManifest, end)
	}
	return nil
}

// hasManifestRecord looks for a complete record (length:4 crc:4 changes) in what Badger takes for a cut-off write
// because its length reaches beyond the file. Badger would truncate there, and delete the tables added since.
func hasManifestRecord(rest []byte) bool {
	if len(rest) <= 8 {
		return false
	}
	sum := uint32(0)
	for i := 8; i < len(rest); i++ {
		if sum = crc32.Update(sum, y.CastagnoliCrcTable, rest[i:i+1]); sum == y.BytesToU32(rest[4:]) {
			return true
		}
	}
	return false
}

// Rescue is Check for a database that is only read once more. It replaces a damaged manifest with one that lists
// every table at level 0. Reads then find the newest version of each row, but compaction must stay off.
func Rescue(dir string, key []byte) (Report, error) {
	report, err := Check(dir, key, true)
	if !errors.Is(err, errManifest) {
		return report, err
	}
	tables, err := (&checker{dir: dir}).named("*.sst")
	if err != nil {
		return Report{}, err
	}
	const changeTag, idTag, keyTag, compressionTag = 1<<3 | 2, 1 << 3, 4 << 3, 6 << 3 // of Badger's protobuf messages
	var changes []byte
	for _, path := range tables {
		if id, ok := table.ParseFileID(path); ok {
			change := binary.AppendUvarint([]byte{idTag}, id)
			change = append(change, keyTag, byte(newFileCipher(key).keyID()), compressionTag, byte(options.Snappy))
			changes = append(append(changes, changeTag, byte(len(change))), change...)
		}
	}
	manifest := binary.BigEndian.AppendUint32([]byte("Bdgr\x00\x00\x00\x08"), uint32(len(changes)))
	manifest = binary.BigEndian.AppendUint32(manifest, crc32.Checksum(changes, y.CastagnoliCrcTable))
	path := filepath.Join(dir, badger.ManifestFilename)
	if err := os.Rename(path, path+keptSuffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Report{}, err
	}
	if err := keystore.Write(path, append(manifest, changes...)); err != nil {
		return Report{}, err
	}
	return Check(dir, key, true)
}
