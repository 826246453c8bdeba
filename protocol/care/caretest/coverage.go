package caretest

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"
)

// CoveredElsewhere reads the services' testdata/coverage*.json below the repository root. Each file maps a test, written
// "folder.TestName", to the actions and page paths that it exercises. The whole-system tests demand every other
// action and page of themselves.
func CoveredElsewhere(t testing.TB, root fs.FS) map[string]bool {
	t.Helper()
	covered := map[string]bool{}
	names, _ := fs.Glob(root, "protocol/care/service/*/*/testdata/coverage*.json") // fails only on a malformed pattern
	for _, name := range names {
		var tests map[string][]string
		raw, err := fs.ReadFile(root, name)
		if err == nil {
			err = json.Unmarshal(raw, &tests)
		}
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for test, items := range tests {
			if !TestExists(root, test) {
				t.Errorf("%s names %s, which does not exist", name, test)
			}
			for _, item := range items {
				covered[item] = true
			}
		}
	}
	return covered
}

// TestExists reports whether the repository has the test written "folder.TestName".
func TestExists(root fs.FS, test string) bool {
	folder, function, _ := strings.Cut(test, ".")
	files, _ := fs.Glob(root, path.Join(folder, "*_test.go"))
	return slices.ContainsFunc(files, func(name string) bool {
		source, err := fs.ReadFile(root, name)
		return err == nil && strings.Contains(string(source), "\nfunc "+function+"(")
	})
}
