package store

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"

	"xiangyi/protocol/seal"
)

// filesShowingVisits lists the files in which a visit's kind and ID, or its action, can be read.
func filesShowingVisits(t *testing.T, dir string) (files []string) {
	t.Helper()
	must(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		if bytes.Contains(data, []byte("visit\x00v-")) || bytes.Contains(data, []byte(order.Action)) {
			files = append(files, e.Name())
		}
		return err
	}))
	return files
}

// clearStation is a closed store as release 0.6 left it.
func clearStation(t *testing.T) Options {
	o := stationOptions(t.TempDir())
	o.Encrypt = false
	d := openDB(t, o)
	fillVisits(t, d)
	must(t, d.Close())
	o.Encrypt = true
	if len(filesShowingVisits(t, o.Dir)) == 0 {
		t.Fatal("the search does not find a visit in clear")
	}
	return o
}

func TestAStationsFilesShowNoKindIDOrAction(t *testing.T) {
	o := stationOptions(t.TempDir())
	d := openDB(t, o)
	fillVisits(t, d)
	files := filesShowingVisits(t, o.Dir) // in the memtable's log
	must(t, d.Close())
	if files = append(files, filesShowingVisits(t, o.Dir)...); len(files) > 0 {
		t.Errorf("in clear: %v", files)
	}
	o.Keys = seal.Derived(seal.Secrets{Site: [32]byte{9}})
	if _, _, err := OpenRepairing(o); !errors.Is(err, ErrSecret) || errors.Is(err, ErrDamaged) {
		t.Errorf("with another site's keys: %v", err)
	}
}

func TestEncryptingAStoreSurvivesAPowerCutAtEachStep(t *testing.T) {
	saved := clearStation(t)
	for step := range 5 {
		o := saved
		o.Dir = copyOf(t, saved.Dir)
		core := quiet(o.CoreOptions)
		core.Dir = filepath.Join(o.Dir, recordsDir)
		next := core.Dir + encryptedSuffix
		steps := []func() error{
			func() error { return createEmpty(next, "000001.sst") }, // a copy that was cut off
			func() error { return copyEncrypted(core, next) },
			func() error { return os.Rename(core.Dir, core.Dir+clearSuffix) },
			func() error { return os.Rename(next, core.Dir) },
		}
		for _, done := range steps[:step] {
			must(t, done())
		}
		d := openDB(t, o)
		if d.InClear() || d.Frozen() || unknownVisits(t, d) > 0 {
			t.Errorf("after %d steps: in clear %v, frozen %v", step, d.InClear(), d.Frozen())
		}
		must(t, d.Close())
		if files := filesShowingVisits(t, o.Dir); len(files) > 0 {
			t.Errorf("after %d steps, in clear: %v", step, files)
		}
	}
}

func TestADamagedStoreIsRepairedInsteadOfEncrypted(t *testing.T) {
	o := clearStation(t)
	table, size := oldestFile(t, o.Dir, "*.sst")
	flipByte(t, table, size/2)
	d, r := openAsStation(t, o.Dir)
	if !d.InClear() || r.Health().State != Damaged || unknownVisits(t, d) == 0 {
		t.Errorf("in clear %v, %+v", d.InClear(), r.Health())
	}
}

func TestADamagedHeaderOfAnEncryptedLogLosesNothing(t *testing.T) {
	live := t.TempDir()
	fillVisits(t, openDB(t, stationOptions(live)))
	for _, at := range []int64{7, 8, 19} { // the key's number, and both ends of the IV
		o := stationOptions(copyOf(t, live))
		o.Now = time.Now
		path, _ := oldestFile(t, o.Dir, "*.mem")
		flipByte(t, path, at)
		d, r, err := OpenRepairing(o)
		must(t, err)
		if r.Health().State != Repaired || d.Frozen() || unknownVisits(t, d) > 0 {
			t.Errorf("at %d: frozen %v, %+v", at, d.Frozen(), r.Health())
		}
		must(t, d.Close())
	}
}
