package storeddata

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care/service/operations/fleet"
)

// lastInClear is the last release that kept files and a station's keys in clear.
const lastInClear = "0.6"

func TestFilesInClearAreEncryptedAtTheFirstStart(t *testing.T) {
	f := openFixture(t, lastInClear)
	f.checkDiskShowsPatients(Station, true)
	f.checkDiskShowsPatients(Node, true)
	f.start(Station)()
	f.start(Node)()
	f.checkDiskShowsPatients(Station, false)
	f.checkDiskShowsPatients(Node, false)

	f.start(Node)
	f.connectStation()
	f.awaitClearKeys(fleet.KeysAwaitSignIn)
	f.signIn(Station, "doctor1")
	f.awaitClearKeys("")
}

func (f *fixture) awaitClearKeys(want fleet.Problem) {
	f.t.Helper()
	f.await(func() error {
		status, err := formclient.Ask[struct{ ClearKeys fleet.Problem }](f.t.Context(), f.ops(Station), "/status")
		if err != nil {
			return err
		}
		if status.ClearKeys != want {
			return fmt.Errorf("the station reports %q, want %q", status.ClearKeys, want)
		}
		return nil
	})
}

// machine is a Program's name in the county, and that of its data directory.
func (p Program) machine() string {
	if p == Node {
		return "n1"
	}
	return "v01"
}

// checkDiskShowsPatients searches a stopped program's whole data directory for the person IDs of the manifest.
func (f *fixture) checkDiskShowsPatients(p Program, want bool) {
	f.t.Helper()
	var files []string
	dir := os.DirFS(filepath.Join(f.Dir, p.machine()))
	noError(f.t, fs.WalkDir(dir, ".", func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if !e.Type().IsRegular() {
			return nil
		}
		data, err := fs.ReadFile(dir, path)
		for _, w := range f.County.Warnings {
			if strings.Contains(path, string(w.Person)) || bytes.Contains(data, []byte(w.Person)) {
				files = append(files, path)
				break
			}
		}
		return err
	}))
	if shows := len(files) > 0; shows != want {
		f.t.Errorf("want person IDs on the %s's disk: %v; found in %v", p.Name, want, files)
	}
}
