package main

import (
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

var repository = os.DirFS("../../..")

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func passesFor(file string) (names []string) {
	for _, p := range passes {
		if p.selectedBy(file) {
			names = append(names, p.name)
		}
	}
	return names
}

func TestAChangedPathSelectsItsPasses(t *testing.T) {
	for file, want := range map[string]string{
		"docs/demo.md": "",
		".ci/passed":   "",
		"protocol/care/service/records/visit/bill_test.go":       "replay",
		"protocol/care/service/records/visit/views.go":           "replay walk start-page",
		"protocol/care/service/records/visit/words/en.json":      "replay walk english start-page",
		"protocol/care/service/records/visit/screens/visit.html": "replay walk accessibility english elder start-page",
		"protocol/care/screen/assets/app.js":                     "replay walk accessibility english elder old-browser lectures",
		"cmd/sandbox/e2e/pages_test.go":                          "replay walk accessibility english elder old-browser lectures start-page",
		"cloud/ledger/raft.go":                                   "replay race",
		"protocol/kind.go":                                       "replay race walk",
		"cmd/sandbox/storm/storm_test.go":                        "replay",
		"edge/new/package.go":                                    "replay race walk",
	} {
		if got := strings.Join(passesFor(file), " "); got != want {
			t.Errorf("%s selects %q, want %q", file, got, want)
		}
	}
	for _, file := range []string{"go.mod", "Makefile", ".ci/release"} {
		if got := passesFor(file); len(got) != len(passes) {
			t.Errorf("%s selects only %v", file, got)
		}
	}
}

// A moved directory would otherwise stop selecting its pass without notice.
func TestEveryListedPathExists(t *testing.T) {
	for _, p := range passes {
		for _, entry := range slices.Concat(p.covers, p.except, p.tests, tooling, inert, runsInFull) {
			if entry != "" && entry[0] != '*' {
				_, err := fs.Stat(repository, strings.TrimSuffix(entry, "/"))
				noError(t, err)
			}
		}
	}
}

func TestEachPackageOfTheGateSelectsItsPass(t *testing.T) {
	list, err := fs.ReadFile(repository, ".ci/gate.txt")
	noError(t, err)
	passOf := map[string]string{"race-short": "race", "replay": "replay", "walk": "walk"}
	for line := range strings.Lines(string(list)) {
		mode, dir, _ := strings.Cut(strings.TrimSpace(line), " ")
		if name := passOf[mode]; name != "" && !slices.Contains(passesFor(dir+"/a_test.go"), name) {
			t.Errorf("a change to %s does not select %s", dir, name)
		}
	}
}

func TestAChangedServiceSelectsItsBrowserTests(t *testing.T) {
	tests := &fstest.MapFile{Data: []byte(`package p
		func TestDirect() { webtest.Browser() }
		func TestHelper() { newDesk() }
		func TestPlain() { var _ outsider.Browser }
		func newDesk() { d.open() }
		func (d desk) open() { webtest.Browser() }`)}
	tree := fstest.MapFS{
		"protocol/care/a/a_test.go":                     tests,
		"protocol/care/b/b_test.go":                     tests,
		"cmd/sandbox/e2e/e_test.go":                     tests,
		"edge/kiosk/k_test.go":                          tests,
		"protocol/care/service/records/visit/v_test.go": tests,
		"edge/desk/d_test.go":                           tests,
		"protocol/care/a/testdata/coverage.json": {Data: []byte(`{"protocol/care/b.TestHelper": ["/a"],
			"protocol/care/b.TestPlain": ["a.do"], "cmd/sandbox/e2e.TestDirect": ["/a/more"]}`)},
	}
	for file, want := range map[string]string{
		"protocol/care/a/screens/a.html": "map[protocol/care/a:[TestDirect TestHelper] protocol/care/b:[TestHelper]]",
		"protocol/care/b/b.go":           "map[protocol/care/b:[TestDirect TestHelper]]",
		"edge/desk/desk.go":              "map[edge/desk:[TestDirect TestHelper]]",
		assets + "combobox.js":           "map[protocol/care/service/records/visit:[TestDirect TestHelper]]",
		assets + "dictation.js":          "map[edge/kiosk:[TestDirect TestHelper]]",
		"protocol/care/b/DESIGN.md":      "map[]",
		"protocol/care/removed/r.go":     "map[]",
	} {
		got, err := selectBrowserTests(tree, []string{file})
		noError(t, err)
		if fmt.Sprint(got) != want {
			t.Errorf("%s selects %v, want %s", file, got, want)
		}
	}
}
