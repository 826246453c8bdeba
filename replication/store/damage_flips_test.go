package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/ristretto/v2/z"

	"xiangyi/replication/store/internal/lsm"
)

const modelKeys = 1000

func modelKey(i int) string { return fmt.Sprintf("row-%03d", i) }

// rowModel is what an engine must hold.
type rowModel map[string][]byte

// modelValue is like a record's row: an envelope that compresses, and ciphertext that does not.
func modelValue(random *rand.Rand) []byte {
	value := []byte("an envelope that every row has")
	for range 1 + random.IntN(30) {
		value = binary.BigEndian.AppendUint64(value, random.Uint64())
	}
	return value
}

// edit writes or deletes n rows.
func (m rowModel) edit(t testing.TB, txn transaction, random *rand.Rand, n int) {
	for range n {
		key := modelKey(random.IntN(modelKeys))
		if random.IntN(5) == 0 {
			delete(m, key)
			must(t, txn.delete([]byte(key)))
			continue
		}
		m[key] = modelValue(random)
		must(t, txn.set([]byte(key), m[key]))
	}
}

// load fills a directory as a restore or a dump does.
func (m rowModel) load(t testing.TB, db *badger.DB, random *rand.Rand) {
	rows := z.NewBuffer(1<<20, "test")
	for i := range modelKeys {
		m[modelKey(i)] = modelValue(random)
		badger.KVToBuffer(&pb.KV{Key: []byte(modelKey(i)), Value: m[modelKey(i)], Version: 1}, rows)
	}
	w := db.NewStreamWriter()
	must(t, w.Prepare())
	must(t, w.Write(rows))
	must(t, w.Flush())
	must(t, rows.Release())
	must(t, db.Close())
}

// checkGets reads every key. Like checkWalk, it returns the engine's error or describes a wrong answer.
func (m rowModel) checkGets(txn transaction) error {
	for i := range modelKeys {
		value, err := txn.get([]byte(modelKey(i)))
		if err != nil {
			return err
		}
		if want := m[modelKey(i)]; !bytes.Equal(value, want) {
			return fmt.Errorf("%s has %d bytes, not the %d written last", modelKey(i), len(value), len(want))
		}
	}
	return nil
}

func (m rowModel) checkWalk(txn transaction, prefix, from string, reverse bool) error {
	var want []string
	for key := range m {
		reached := key == from || key < from == reverse
		if reached && strings.HasPrefix(key, prefix) {
			want = append(want, key)
		}
	}
	slices.Sort(want)
	if reverse {
		slices.Reverse(want)
	}
	w := txn.walk(walk{prefix: []byte(prefix), reverse: reverse})
	defer w.close()
	var got []string
	for w.seek([]byte(from)); w.valid(); w.next() {
		value, err := w.value()
		if err != nil {
			return err
		}
		if !bytes.Equal(value, m[string(w.key())]) {
			return fmt.Errorf("the walk from %q has an older version of %s", from, w.key())
		}
		got = append(got, string(w.key()))
	}
	if err := txn.damage(); err != nil {
		return err
	}
	if !slices.Equal(got, want) {
		return fmt.Errorf("the walk from %q (reverse: %v) has %d rows, want %d", from, reverse, len(got), len(want))
	}
	return nil
}

// checkAll shuffles the kinds of read, because it ends with the first that meets damage.
func (m rowModel) checkAll(txn transaction, random *rand.Rand) error {
	checks := []func() error{
		func() error { return m.checkGets(txn) },
		func() error { return m.checkWalk(txn, "", "", false) },
		func() error { return m.checkWalk(txn, "row-", "row-~", true) },
	}
	for i := range 10 {
		from := modelKey(random.IntN(modelKeys))
		checks = append(checks, func() error { return m.checkWalk(txn, from[:len("row-0")], from, i%2 == 0) })
	}
	for _, i := range random.Perm(len(checks)) {
		if err := checks[i](); err != nil {
			return err
		}
	}
	return nil
}

// randomBit picks a bit of a table: in its index and footer, at the end of a block, or anywhere.
func randomBit(table []byte, random *rand.Rand) (at int, mask byte) {
	lengthBefore := func(end int) int { return 4 + int(binary.BigEndian.Uint32(table[end-4:])) }
	index := len(table) - lengthBefore(len(table))
	index -= lengthBefore(index)
	switch random.IntN(5) {
	case 0, 1:
		at = index + random.IntN(len(table)-index)
	case 2:
		at = index - 1 - random.IntN(20)
	default:
		at = random.IntN(index)
	}
	return at, 1 << random.IntN(8)
}

func TestBitFlipsUnderAnOpenStoreGiveTheRightAnswerOrDamage(t *testing.T) {
	flips := 500
	if testing.Short() {
		flips = 12
	}
	for _, c := range []struct {
		name                      string
		loaded, wroteSmall, small bool
		encrypted                 bool
	}{
		{name: "node, ZSTD"},
		{name: "node, Snappy", wroteSmall: true},
		{name: "node, restored", loaded: true},
		{name: "node, restored, encrypted", loaded: true, encrypted: true},
		{name: "small, Snappy", wroteSmall: true, small: true},
		{name: "small, encrypted", wroteSmall: true, small: true, encrypted: true},
		{name: "small, ZSTD", small: true},
		{name: "small, restored", loaded: true, wroteSmall: true, small: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			saved, m, random := filepath.Join(t.TempDir(), "records"), rowModel{}, rand.New(rand.NewPCG(1, 0))
			keys := coreOptions("v01").Keys
			if c.loaded {
				db, err := OpenBulk(CoreOptions{Dir: saved, Keys: keys, Encrypt: c.encrypted})
				must(t, err)
				m.load(t, db, random)
			}
			for range 2 { // each leaves a table that hides older versions
				o := CoreOptions{Dir: saved, Small: c.wroteSmall, Keys: keys, Encrypt: c.encrypted}
				e, err := openBadger(quiet(o), func(err error) { t.Error(err) })
				must(t, err)
				txn := e.begin(true)
				m.edit(t, txn, random, modelKeys)
				must(t, txn.commit())
				must(t, e.close())
			}
			noticed := 0
			for seed := range uint64(flips) {
				err := m.readAfterFlip(t, CoreOptions{Dir: copyOf(t, saved), Small: c.small, Keys: keys}, seed)
				if errors.Is(err, ErrDamaged) {
					noticed++
				} else if err != nil {
					t.Errorf("seed %d: %v", seed, err)
				}
			}
			t.Logf("%d of %d flips gave a damage error", noticed, flips)
			if noticed < flips/2 {
				t.Error("most flips were never read")
			}
		})
	}
}

func (m rowModel) readAfterFlip(t *testing.T, o CoreOptions, seed uint64) error {
	defer os.RemoveAll(o.Dir)
	random, reported := rand.New(rand.NewPCG(seed, 1)), make(chan error, 1)
	e, err := openBadger(quiet(o), func(err error) { reported <- err })
	must(t, err)
	defer func() { must(t, e.close()) }()
	txn := e.begin(random.IntN(2) == 0)
	defer txn.discard()
	if random.IntN(4) > 0 { // the tables' indexes are in use already
		_, err = txn.get([]byte(modelKey(modelKeys / 2)))
		must(t, err)
	}
	tables, err := filepath.Glob(filepath.Join(o.Dir, "*.sst"))
	must(t, err)
	path := tables[random.IntN(len(tables))]
	table, err := os.ReadFile(path)
	must(t, err)
	at, mask := randomBit(table, random)
	flipBits(t, path, int64(at), mask)
	err = m.checkAll(txn, random)
	if errors.Is(err, ErrDamaged) && len(reported) == 0 {
		return errors.New("the host was not told of the damage")
	}
	return err
}

// Tiny tables and memtables put the rows in many tables of several levels, which are replaced under open transactions.
func TestReadsMatchAModelThroughFlushesAndCompactions(t *testing.T) {
	o, m, random := quiet(CoreOptions{Dir: t.TempDir(), Small: true}), rowModel{}, rand.New(rand.NewPCG(2, 0))
	tiny := badgerOptions(o).WithSyncWrites(false).WithMemTableSize(128 << 10).WithValueThreshold(1 << 10).
		WithBaseTableSize(16 << 10).WithBaseLevelSize(32 << 10).WithLevelSizeMultiplier(2).WithBlockSize(1 << 10).
		WithNumLevelZeroTables(2).WithNumLevelZeroTablesStall(4)
	db, err := badger.Open(tiny)
	must(t, err)
	m.load(t, db, random)
	e, err := startBadger(tiny, o, lsm.Report{}, func(err error) { t.Error(err) })
	must(t, err)
	defer func() { must(t, e.close()) }()
	loaded := e.db.Tables()
	for range 20 {
		view, viewed := e.begin(false), maps.Clone(m)
		for i := range 10 {
			txn := e.begin(true)
			m.edit(t, txn, random, 50)
			if i == 0 {
				must(t, m.checkAll(txn, random)) // with uncommitted writes
			}
			must(t, txn.commit())
		}
		must(t, viewed.checkAll(view, random))
		view.discard()
	}
	compacted := slices.ContainsFunc(e.db.Tables(), func(info badger.TableInfo) bool {
		return info.Level > 0 && info.MaxVersion > 1
	})
	if len(loaded) < 2 || !compacted {
		t.Errorf("%d tables were loaded; compacted: %v", len(loaded), compacted)
	}
}

// BenchmarkTableRead reads rows from tables that are larger than a station's block cache, and fit a node's.
func BenchmarkTableRead(b *testing.B) {
	const rows = 200_000
	key := func(i int) []byte { return fmt.Appendf(nil, "row-%06d", i) }
	for _, small := range []bool{true, false} {
		o, random := quiet(CoreOptions{Dir: b.TempDir(), Small: small}), rand.New(rand.NewPCG(3, 0))
		db, err := badger.Open(badgerOptions(o))
		must(b, err)
		batch := db.NewWriteBatch()
		for i := range rows {
			must(b, batch.Set(key(i), modelValue(random)))
		}
		must(b, batch.Flush())
		must(b, db.Close())
		e, err := openBadger(o, func(err error) { b.Error(err) })
		must(b, err)
		txn := e.begin(false)
		for name, suffix := range map[string]string{"present": "", "absent": "x"} {
			b.Run(fmt.Sprintf("small=%v/%s", small, name), func(b *testing.B) {
				for b.Loop() {
					if _, err := txn.get(append(key(random.IntN(rows)), suffix...)); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
		b.Run(fmt.Sprintf("small=%v/walk of 100", small), func(b *testing.B) {
			for b.Loop() {
				prefix := key(random.IntN(rows))[:len("row-0000")]
				w := txn.walk(walk{prefix: prefix})
				for w.seek(prefix); w.valid(); {
					w.next()
				}
				w.close()
			}
		})
		txn.discard()
		must(b, e.close())
	}
}
