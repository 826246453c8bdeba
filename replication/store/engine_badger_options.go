package store

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
)

// badgerOptions is how Badger is run. Every value stays below ValueThreshold and
// so in the tree and its log, whose sync errors reach who waits; an error of
// the value log's sync would only be logged.
func badgerOptions(o CoreOptions) badger.Options {
	b := badger.DefaultOptions(o.Dir).
		WithLogger(logged{o.Log}).
		WithSyncWrites(true).
		WithDetectConflicts(false). // one writer
		WithMetricsEnabled(false).
		WithVerifyValueChecksum(true).
		WithCompactL0OnClose(false). // nothing could verify what it consumes
		WithNumCompactors(2).
		// A block is checked whenever it is read. Badger's own check at the start would map all tables into
		// memory; lsm.Check streams them.
		WithChecksumVerificationMode(options.OnBlockRead)
	// Values are sealed and do not shrink; what does is the keys, which are half of a table. Snappy leaves a tenth more than
	// ZSTD, and a tenth of the processor.
	b = b.WithCompression(options.Snappy)
	// Tables of one size: by itself Badger doubles it from level to level, and merging tables of 128 MB at once took 1.5 GB in a county
	// of a million people.
	b.TableSizeMultiplier = 1
	if o.Small {
		// The newest tables wait until there are five (Badger's own measure): merged by twos, they took a
		// third of the disk's time while much came in, and who saved something waited for it.
		// Tables are small because merging fills up to thirteen at once, each takes six times its size in memory until it is on the
		// disk, and eight such buffers are kept seconds longer. Files are mapped, so few blocks need to be kept beside them.
		return b.WithMemTableSize(8 << 20).WithNumMemtables(2).WithNumLevelZeroTablesStall(10).
			WithBlockCacheSize(4 << 20).WithIndexCacheSize(16 << 20).
			WithValueLogFileSize(16 << 20).WithBaseTableSize(smallTable(o.Dir)).WithNumGoroutines(2)
	}
	return b.WithMemTableSize(largestTable).WithNumMemtables(3).WithBlockCacheSize(128 << 20).
		WithIndexCacheSize(64 << 20).WithValueLogFileSize(64 << 20).WithBaseTableSize(16 << 20)
}

// smallTable is how large a station's tables are: small while they are few, since memory goes by their size. Each is an open and mapped
// file, of which a machine has some tens of thousands, so after years they are larger, from the next start on.
func smallTable(dir string) int64 {
	const few, least, largest = 2000, 1 << 19, 2 << 20
	tables, _ := filepath.Glob(filepath.Join(dir, "*.sst")) // the pattern is sound
	total := int64(0)
	for _, name := range tables {
		if f, err := os.Stat(name); err == nil {
			total += f.Size()
		}
	}
	return min(max(total/few, least), largest)
}

// logged passes on what Badger complains of, and keeps its chatter for debugging.
type logged struct{ log *slog.Logger }

func (l logged) say(level slog.Level, format string, args []any) {
	if l.log.Enabled(context.Background(), level) {
		l.log.Log(context.Background(), level, "badger", "says", fmt.Sprintf(format, args...))
	}
}

func (l logged) Errorf(f string, a ...any)   { l.say(slog.LevelError, f, a) }
func (l logged) Warningf(f string, a ...any) { l.say(slog.LevelWarn, f, a) }
func (l logged) Infof(f string, a ...any)    { l.say(slog.LevelDebug, f, a) }
func (l logged) Debugf(f string, a ...any)   { l.say(slog.LevelDebug, f, a) }
