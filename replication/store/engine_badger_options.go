package store

import (
	"context"
	"fmt"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
)

// badgerCache is the block cache that Badger insists on. Only dumps fill it, and they read each block once.
const badgerCache = 256 << 10

func baseOptions(o CoreOptions) badger.Options {
	return badger.DefaultOptions(o.Dir).
		WithDetectConflicts(false). // one writer
		WithMetricsEnabled(false).
		WithEncryptionKey(o.fileKey).
		WithEncryptionKeyRotationDuration(math.MaxInt64) // lsm knows one data key
}

// badgerOptions is how Badger is run. Every value stays below ValueThreshold and
// so in the tree and its log, whose sync errors reach who waits; an error of
// the value log's sync would only be logged.
func badgerOptions(o CoreOptions) badger.Options {
	b := baseOptions(o).
		WithLogger(logged{o.Log}).
		WithSyncWrites(true).
		WithVerifyValueChecksum(true).
		WithCompactL0OnClose(false). // the guard is closed by then
		WithNumCompactors(2).
		// A block is checked whenever it is read. Badger's own check at the start would map all tables into
		// memory; lsm.Check streams them.
		WithChecksumVerificationMode(options.OnBlockRead)
	// Tables of one size: by itself Badger doubles it from level to level, and merging tables of 128 MB at once took 1.5 GB in a county
	// of a million people.
	b.TableSizeMultiplier = 1
	if o.Small {
		// The newest tables wait until there are five (Badger's own measure): merged by twos, they took a
		// third of the disk's time while much came in, and who saved something waited for it.
		// Tables are small because merging fills up to thirteen at once, each takes six times its size in memory until it is on the
		// disk, and eight such buffers are kept seconds longer. Files are mapped, so few blocks need to be kept beside them.
		return b.WithCompression(options.Snappy).WithMemTableSize(8 << 20).WithNumMemtables(2).
			WithNumLevelZeroTablesStall(10).WithBlockCacheSize(4 << 20).WithIndexCacheSize(16 << 20).
			WithValueLogFileSize(16 << 20).WithBaseTableSize(smallTable(o.Dir)).WithNumGoroutines(2)
	}
	// The memtable takes 1.3 times its size on the heap, and its size again as a mapped log.
	memtable := max(scaledFile(32<<20), 8<<20) // a transaction must have room for the largest value
	return withNodeTables(b, tableBytes(o.Dir)).WithMemTableSize(memtable).WithNumMemtables(3).
		WithBlockCacheSize(48 << 20).WithIndexCacheSize(64 << 20).WithValueLogFileSize(64 << 20)
}

// bulkLoadOptions is how Badger is run while a new directory is filled with sorted rows. Their number is not known
// beforehand, so it writes the largest tables that a node has, and keeps little else in memory.
func bulkLoadOptions(o CoreOptions) badger.Options {
	b := baseOptions(o).WithLogger(nil).
		WithMemTableSize(16 << 20).WithValueLogFileSize(16 << 20).WithBlockCacheSize(8 << 20).WithIndexCacheSize(8 << 20)
	b.TableSizeMultiplier = 1 // else it builds tables 32 times that size, in memory
	b = withNodeTables(b, math.MaxInt64)
	if o.Small { // its cache holds few blocks, so nearly every read unpacks one
		return b.WithCompression(options.Snappy).WithBlockSize(4 << 10)
	}
	return b
}

// withNodeTables sets the format of a node's new tables, for a store of total bytes. Each table takes a descriptor
// and a mapping, so they grow from 16 MB to 64 MB as the store goes from 8 GB to 32 GB.
//
// Values are encrypted and do not shrink, but keys and envelopes do. Against Snappy in blocks of 4 KB, this format
// saves 14 % of the disk and half of the index that is read at each start. A read that misses the cache costs 35 µs more.
func withNodeTables(b badger.Options, total int64) badger.Options {
	const few, least, largest = 500, 16 << 20, 64 << 20
	size := int64(largest)
	if total < ScaledDown(few*largest) {
		size = max(total/few, least)
	}
	return b.WithBaseTableSize(scaledFile(size)).WithCompression(options.ZSTD).WithBlockSize(16 << 10)
}

// smallTable is how large a station's tables are: small while they are few, since memory goes by their size. Each is an open and mapped
// file, of which a machine has some tens of thousands, so after years they are larger, from the next start on.
func smallTable(dir string) int64 {
	const few, least, largest = 2000, 1 << 19, 2 << 20
	return min(max(tableBytes(dir)/few, least), largest)
}

// tableBytes is the size of all tables in a directory.
func tableBytes(dir string) (total int64) {
	tables, _ := filepath.Glob(filepath.Join(dir, "*.sst")) // the pattern is sound
	for _, name := range tables {
		if f, err := os.Stat(name); err == nil {
			total += f.Size()
		}
	}
	return total
}

// logged passes on what Badger complains of, and keeps its chatter for debugging.
type logged struct{ log *slog.Logger }

func (l logged) say(level slog.Level, format string, args []any) {
	aboutCache := strings.Contains(format, "might be too small") || strings.HasPrefix(format, "Cache life")
	if aboutCache { // see badgerCache
		level = slog.LevelDebug
	}
	if l.log.Enabled(context.Background(), level) {
		l.log.Log(context.Background(), level, "badger", "says", fmt.Sprintf(format, args...))
	}
}

func (l logged) Errorf(f string, a ...any)   { l.say(slog.LevelError, f, a) }
func (l logged) Warningf(f string, a ...any) { l.say(slog.LevelWarn, f, a) }
func (l logged) Infof(f string, a ...any)    { l.say(slog.LevelDebug, f, a) }
func (l logged) Debugf(f string, a ...any)   { l.say(slog.LevelDebug, f, a) }
