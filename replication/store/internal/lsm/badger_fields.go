package lsm

import (
	"bytes"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"unsafe"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/skl"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
)

// Badger's API neither reports a failed table read nor lets its caller do the reading, so this file reaches into its
// unexported fields, under Badger's own locks. Each is found by name and type when the program starts: a release of
// Badger that changes one fails every test. The locking rules must be read again at each upgrade.
var (
	dbType       = reflect.TypeFor[badger.DB]()
	memtableType = structField(dbType, "mt").Type.Elem()
	levelsType   = structField(dbType, "lc").Type.Elem()
	levelType    = structField(levelsType, "levels").Type.Elem().Elem()
	manifestType = structField(dbType, "manifest").Type.Elem()
	statusType   = structField(levelsType, "cstatus").Type
	valueLogType = structField(dbType, "vlog").Type

	dbLock        = fieldOf[sync.RWMutex](dbType, "lock") // of the next two
	dbMemtable    = opaqueField[unsafe.Pointer](dbType, "mt", reflect.PointerTo(memtableType))
	dbFlushing    = opaqueField[[]unsafe.Pointer](dbType, "imm", reflect.SliceOf(reflect.PointerTo(memtableType)))
	memtableRows  = fieldOf[*skl.Skiplist](memtableType, "sl")
	dbManifest    = opaqueField[unsafe.Pointer](dbType, "manifest", reflect.PointerTo(manifestType))
	manifestLock  = fieldOf[sync.Mutex](manifestType, "appendLock")
	manifestState = fieldOf[badger.Manifest](manifestType, "manifest")
	dbLevels      = opaqueField[unsafe.Pointer](dbType, "lc", reflect.PointerTo(levelsType))
	levelsList    = opaqueField[[]unsafe.Pointer](levelsType, "levels", reflect.SliceOf(reflect.PointerTo(levelType)))
	levelLock     = fieldOf[sync.RWMutex](levelType, "RWMutex")
	levelTables   = fieldOf[[]*table.Table](levelType, "tables")
	levelsStatus  = opaqueField[struct{}](levelsType, "cstatus", statusType)
	levelsNextID  = fieldOf[atomic.Uint64](levelsType, "nextFileID")
	statusLock    = fieldOf[sync.RWMutex](statusType, "RWMutex")
	statusTables  = fieldOf[map[uint64]struct{}](statusType, "tables")
	dbValueLog    = opaqueField[struct{}](dbType, "vlog", valueLogType)
	valueLogOpts  = fieldOf[badger.Options](valueLogType, "opt")
	txnDB         = fieldOf[*badger.DB](reflect.TypeFor[badger.Txn](), "db")
	txnWrites     = fieldOf[map[string]*badger.Entry](reflect.TypeFor[badger.Txn](), "pendingWrites")
	txnDuplicates = fieldOf[[]*badger.Entry](reflect.TypeFor[badger.Txn](), "duplicateWrites")
	iteratorOpts  = fieldOf[badger.IteratorOptions](reflect.TypeFor[badger.Iterator](), "opt")
	iteratorInput = fieldOf[y.Iterator](reflect.TypeFor[badger.Iterator](), "iitr")
)

// The linker fails if a release of Badger lacks one of these. They do nothing to a read-only database.

//go:linkname startCompactions github.com/dgraph-io/badger/v4.(*DB).startCompactions
func startCompactions(*badger.DB)

//go:linkname stopCompactions github.com/dgraph-io/badger/v4.(*DB).stopCompactions
func stopCompactions(*badger.DB)

// field is the offset of a T in a struct.
type field[T any] uintptr

func (f field[T]) in(owner unsafe.Pointer) *T { return (*T)(unsafe.Add(owner, f)) }

func fieldOf[T any](owner reflect.Type, name string) field[T] {
	return opaqueField[T](owner, name, reflect.TypeFor[T]())
}

// opaqueField finds a field whose type cannot be named here, and has the layout of T.
func opaqueField[T any](owner reflect.Type, name string, want reflect.Type) field[T] {
	f := structField(owner, name)
	if f.Type != want {
		panic(fmt.Sprintf("lsm: %v.%s is %v, not %v", owner, name, f.Type, want))
	}
	return field[T](f.Offset)
}

func structField(owner reflect.Type, name string) reflect.StructField {
	f, ok := owner.FieldByName(name)
	if !ok || len(f.Index) != 1 {
		panic(fmt.Sprintf("lsm: %v has no field %s", owner, name))
	}
	return f
}

// level is one level of Badger's tree. The tables of level 0 overlap; those of the others are sorted and do not.
type level struct {
	lock   *sync.RWMutex
	tables *[]*table.Table
}

func levelsOf(db *badger.DB) (levels []level) {
	for _, l := range *levelsList.in(*dbLevels.in(unsafe.Pointer(db))) {
		levels = append(levels, level{levelLock.in(l), levelTables.in(l)})
	}
	return levels
}

func nextTableID(db *badger.DB) uint64 {
	return levelsNextID.in(*dbLevels.in(unsafe.Pointer(db))).Load()
}

// compactingTables returns the IDs of the tables that running compactions read.
func compactingTables(db *badger.DB) []uint64 {
	status := unsafe.Pointer(levelsStatus.in(*dbLevels.in(unsafe.Pointer(db))))
	statusLock.in(status).RLock()
	defer statusLock.in(status).RUnlock()
	return slices.Sorted(maps.Keys(*statusTables.in(status)))
}

// readManifest passes the tables that Badger has committed to read. It waits for a commit that is under way.
func readManifest(db *badger.DB, read func(*badger.Manifest)) {
	file := *dbManifest.in(unsafe.Pointer(db))
	manifestLock.in(file).Lock()
	defer manifestLock.in(file).Unlock()
	read(manifestState.in(file))
}

// memtableGet returns the newest row in memory at or below a versioned key. Its version is 0 if there is none.
func memtableGet(db *badger.DB, key []byte) (newest y.ValueStruct) {
	owner := unsafe.Pointer(db)
	dbLock.in(owner).RLock()
	defer dbLock.in(owner).RUnlock()
	if active := *dbMemtable.in(owner); active != nil { // a read-only database has none
		newest = (*memtableRows.in(active)).Get(key)
	}
	for _, flushing := range *dbFlushing.in(owner) {
		if row := (*memtableRows.in(flushing)).Get(key); row.Version > newest.Version {
			newest = row
		}
	}
	return newest
}

func hasUncommitted(txn *badger.Txn, key []byte) bool {
	return (*txnWrites.in(unsafe.Pointer(txn)))[string(key)] != nil
}

// CommitSorted commits a transaction's rows in the order of their keys. Badger would take them in the order of a map,
// and each insert into the memtable would then miss the processor's caches along a new path of the skiplist.
//
// Badger writes pendingWrites, which must not be empty, and then the list duplicateWrites, as one transaction. Calls
// must not overlap.
func CommitSorted(txn *badger.Txn) error {
	pending, listed := txnWrites.in(unsafe.Pointer(txn)), txnDuplicates.in(unsafe.Pointer(txn))
	if len(*pending) == 0 {
		return txn.Commit()
	}
	rows := slices.AppendSeq(make([]*badger.Entry, 0, len(*pending)), maps.Values(*pending))
	slices.SortFunc(rows, func(a, b *badger.Entry) int { return bytes.Compare(a.Key, b.Key) })
	*pending = map[string]*badger.Entry{string(rows[0].Key): rows[0]}
	*listed = append(rows[1:], *listed...)

	// Badger syncs its value log in every commit, which flushes the disk's cache although nothing was written there.
	// That is left to the first commit, for the file's header, and to those with a value for it.
	db := *txnDB.in(unsafe.Pointer(txn))
	valueLog := valueLogOptions(db)
	if slices.ContainsFunc(rows, func(e *badger.Entry) bool { return int64(len(e.Value)) >= valueLog.ValueThreshold }) {
		valueLog.SyncWrites = db.Opts().SyncWrites
	}
	err := txn.Commit()
	if err == nil && valueLog.SyncWrites {
		valueLog.SyncWrites = false
	}
	return err
}

// valueLogOptions returns the value log's own copy of the options. Only a commit under way reads its SyncWrites.
func valueLogOptions(db *badger.DB) *badger.Options {
	return valueLogOpts.in(unsafe.Pointer(dbValueLog.in(unsafe.Pointer(db))))
}

// newMemoryIterator returns an iterator over the uncommitted rows and the memtables only.
func newMemoryIterator(txn *badger.Txn, o badger.IteratorOptions) *badger.Iterator {
	o.SinceTs = math.MaxUint64 // no table is that new
	it := txn.NewIterator(o)
	iteratorOpts.in(unsafe.Pointer(it)).SinceTs = 0
	return it
}

// addInputs merges further rows into an iterator that has not been used. It closes them when it is closed.
func addInputs(it *badger.Iterator, inputs []y.Iterator, reverse bool) {
	own := iteratorInput.in(unsafe.Pointer(it))
	if *own != nil {
		inputs = append([]y.Iterator{*own}, inputs...) // the first wins at equal versions, as an uncommitted row must
	}
	*own = table.NewMergeIterator(inputs, reverse)
}
