package caretest

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/protocol/care"
)

// Conform checks the files that belong to a service: its field table, the names of its kinds and their translations,
// that no translation contradicts another service's, and that each notice has an SMS template. Call it from a test in
// the service's folder.
func Conform(t testing.TB, s care.Service) {
	t.Helper()
	root, dir := Repository(t)
	for _, err := range Nonconformities(root, dir, s) {
		t.Error(err)
	}
}

// Nonconformities returns what Conform reports, for the service in the folder dir of the repository root.
func Nonconformities(root fs.FS, dir string, s care.Service) []error {
	c := &conformance{root: root, dir: dir, service: s}
	for _, check := range []func() error{c.checkFields, c.checkNames, c.checkWords, c.checkNotices} {
		if err := check(); err != nil {
			c.found = append(c.found, err)
		}
	}
	return c.found
}

// conformance collects findings. Its checks return an error only for a file that they cannot read or parse.
type conformance struct {
	root    fs.FS
	dir     string
	service care.Service
	found   []error
}

// Repository returns the source tree that the test runs in, and the test's folder within it.
func Repository(t testing.TB) (root fs.FS, dir string) {
	t.Helper()
	top, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; top != filepath.Dir(top); top = filepath.Dir(top) {
		_, err := os.Stat(filepath.Join(top, "go.mod"))
		if err == nil {
			return os.DirFS(top), filepath.ToSlash(dir)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			t.Fatal(err)
		}
		dir = filepath.Join(filepath.Base(top), dir)
	}
	t.Fatal("the test does not run in a Go module")
	return nil, ""
}
