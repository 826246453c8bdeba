package storeddata

import (
	"context"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"xiangyi/cmd/internal/install"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

var releaseManifest = regexp.MustCompile(`^(\d+\.\d+)\.json$`)

// forEachRelease runs a test on a fresh copy of each release's fixture.
func forEachRelease(t *testing.T, test func(*fixture)) {
	t.Parallel()
	files, err := os.ReadDir("testdata")
	noError(t, err)
	for _, file := range files {
		if m := releaseManifest.FindStringSubmatch(file.Name()); m != nil {
			t.Run(m[1], func(t *testing.T) { test(openFixture(t, m[1])) })
		}
	}
}

func TestCountyAndStationOfEveryReleaseOpenWhole(t *testing.T) {
	forEachRelease(t, func(f *fixture) {
		stop := f.start(Station)
		synced := f.County
		synced.Photos = nil // an offline station cannot fetch another station's
		f.checkFacts("at the offline station, synced", Station, synced)
		f.checkFacts("at the offline station, unsent", Station, f.Unsent)
		stop()

		f.start(Node)
		f.checkFacts("before the migrations", Node, f.County)
		f.finishUpgrade()
		f.checkFacts("after the migrations", Node, f.County)
		f.checkNothingUnasked(f.checkChangesKept(f.changes(), CountyChanges))

		f.connectStation()
		for _, photo := range f.Unsent.Photos { // its bytes follow the journal
			doctor := f.signIn(Node, photo.Login)
			f.await(func() error { return f.checkPhoto(doctor, photo) })
		}
		f.checkFacts("after the station has sent", Node, f.Unsent)

		changes := f.changes()
		f.checkChangesKept(changes, CountyChanges, UnsentChanges)
		f.checkEveryValueDecodes(changes)
		f.checkChartsOpen(changes)
	})
}

func TestBackupOfEveryReleaseRestores(t *testing.T) {
	forEachRelease(t, func(f *fixture) {
		noError(f.t, os.RemoveAll(filepath.Join(f.Dir, "n1")))
		if f.Release == "0.1" { // it had no kit: operators kept the configuration and the keys
			f.xyctl("restore", "--config", Node.Config, "--in", "backups", "--paper", "restore.json")
			f.start(Node)
		} else {
			f.recoverFromKit()
		}
		f.finishUpgrade()
		f.checkFacts("after the restore", Node, f.County)
	})
}

// recoverFromKit replaces the fixture's directory by one that is made from the kit and the backups alone. It rehearses,
// since a real recovery would use the fixed ports in the kit.
func (f *fixture) recoverFromKit() {
	kit, backups := filepath.Join(f.Dir, "recovery.kit"), filepath.Join(f.Dir, "backups")
	portBase := strconv.Itoa(reservePorts(f.t))
	f.Dir = f.t.TempDir()
	f.t.Cleanup(func() {
		f.showLogs()
		if _, err := f.Xyctl(context.Background(), "stop", "--dir", "."); err != nil {
			f.t.Error(err)
		}
	})
	f.xyctl("recover", "--rehearse", "--dir", ".", "--kit", kit, "--backups", backups, "--port-base", portBase)
	node, err := install.ReadNodeConfig(filepath.Join(f.Dir, "cloud.json"))
	noError(f.t, err)
	for _, keyFile := range node.Safe.Keys { // a rehearsal keeps it in /dev/shm
		f.t.Cleanup(func() { noError(f.t, os.Remove(keyFile)) })
	}
}

// checkChangesKept wants every Change of the archive's lists with the same values, and returns the others.
func (f *fixture) checkChangesKept(changes []protocol.Change, lists ...string) (added []protocol.Change) {
	missing := map[string]bool{}
	for _, list := range lists {
		text, err := os.ReadFile(filepath.Join(f.Dir, list))
		noError(f.t, err)
		for line := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n") {
			missing[line] = true
		}
	}
	for _, c := range changes {
		line := Fingerprint(&c)
		if !missing[line] {
			added = append(added, c)
		}
		delete(missing, line)
	}
	for line := range missing {
		f.t.Errorf("the county has lost or altered %d Changes, such as %q", len(missing), line)
		break
	}
	return added
}

// untouchedKinds get no write from an upgrade, which changes no chart, money or booking, and sends nothing.
var untouchedKinds = []protocol.Kind{"visit-note", "prescription", "sale", "payment", "appointment", "hand-out", "notice"}

func (f *fixture) checkNothingUnasked(added []protocol.Change) {
	for _, c := range added {
		for _, w := range c.Writes {
			if slices.Contains(untouchedKinds, w.Ref.Kind) {
				f.t.Errorf("the upgrade wrote %s by %s", w.Ref, c.Action)
			}
		}
	}
}

// checkEveryValueDecodes decodes all revisions, old ones too, into the record types of today's services.
func (f *fixture) checkEveryValueDecodes(changes []protocol.Change) {
	types := map[protocol.Kind]reflect.Type{}
	for _, k := range protocol.BaseKinds() { // the running ledger has read these with its own types
		types[k.Kind] = reflect.TypeFor[map[string]any]()
	}
	kinds := care.BaseKinds()
	for _, s := range serviceregistry.Services() {
		kinds = append(kinds, s.Kinds...)
	}
	for _, k := range kinds {
		types[k.Kind] = reflect.TypeOf(k.Record)
	}
	failed := map[protocol.Kind]bool{}
	for _, c := range changes {
		for _, w := range c.Writes {
			if len(w.Value) == 0 || failed[w.Ref.Kind] {
				continue
			}
			record := types[w.Ref.Kind]
			if record == nil {
				failed[w.Ref.Kind] = true
				f.t.Errorf("no service has a record type for the kind %s", w.Ref.Kind)
				continue
			}
			if record.Kind() == reflect.Pointer {
				record = record.Elem()
			}
			if err := protocol.Decode(w.Value, reflect.New(record).Interface()); err != nil {
				failed[w.Ref.Kind] = true
				f.t.Errorf("%s: %v", w.Ref, err)
			}
		}
	}
}
