package layout

import (
	"go/ast"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// ciModes are the modes that the Makefile reads from each list.
var ciModes = map[string][]string{
	".ci/gate.txt": {"county", "race-short", "replay", "walk"},
	".ci/full.txt": {"race-roster", "long", "race-long", "race-alone"},
}

// shortModes run with -short.
var shortModes = []string{"county", "race-short", "race-roster"}

// listedModes returns the modes in which CI tests each package.
func listedModes(t *testing.T) map[string][]string {
	t.Helper()
	modes := map[string][]string{}
	for list, allowed := range ciModes {
		text, err := os.ReadFile(filepath.Join(root(t), list))
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			fields := strings.Fields(line)
			if len(fields) == 0 || strings.HasPrefix(line, "#") {
				continue
			}
			if len(fields) != 2 || !slices.Contains(allowed, fields[0]) {
				t.Fatalf("%s: %q is not one of the modes %v and a package", list, line, allowed)
			}
			modes[fields[1]] = append(modes[fields[1]], fields[0])
		}
	}
	return modes
}

func testedPackages(t *testing.T) map[string]bool {
	tested := map[string]bool{}
	for _, f := range tree(t) {
		tested[f.pkg] = tested[f.pkg] || f.test
	}
	return tested
}

func TestCIListsOnlyPackagesWithTests(t *testing.T) {
	tested := testedPackages(t)
	for pkg := range listedModes(t) {
		if !tested[pkg] {
			t.Errorf("%s is listed in .ci, but has no tests", pkg)
		}
	}
}

func TestCIRunsEveryLongTest(t *testing.T) {
	modes, found := listedModes(t), 0
	for _, f := range tree(t) {
		if !f.test || !contains(f.syntax, dependsOnShort) {
			continue
		}
		found++
		if !slices.ContainsFunc(modes[f.pkg], func(mode string) bool { return !slices.Contains(shortModes, mode) }) {
			t.Errorf("CI never runs the long tests of %s: add \"long %s\" to .ci/full.txt", f.path, f.pkg)
		}
	}
	if found == 0 {
		t.Error("found no long test at all")
	}
}

func TestCIRunsConcurrentCodeUnderTheRaceDetector(t *testing.T) {
	modes, tested := listedModes(t), testedPackages(t)
	for _, f := range tree(t) {
		// The sandbox and the benchmarks only drive the product.
		if f.test || !tested[f.pkg] || below(f.pkg, "cmd/sandbox", "cmd/bench") || !contains(f.syntax, startsGoroutine) {
			continue
		}
		if !slices.ContainsFunc(modes[f.pkg], func(mode string) bool { return strings.HasPrefix(mode, "race-") }) {
			t.Errorf("%s starts goroutines: add \"race-short %s\" to .ci/gate.txt", f.path, f.pkg)
		}
	}
}

// Package care's tests import the roster, so one test inside the package has every service compiled a second time.
func TestCareHasOnlyExternalTests(t *testing.T) {
	for _, f := range tree(t) {
		if f.test && f.pkg == "protocol/care" && f.syntax.Name.Name != "care_test" {
			t.Errorf("%s makes go test recompile every service: put it in package care_test", f.path)
		}
	}
}

func contains(syntax ast.Node, match func(ast.Node) bool) bool {
	for node := range ast.Preorder(syntax) {
		if match(node) {
			return true
		}
	}
	return false
}

// dependsOnShort matches testing.Short, and webtest.Browser, which skips under -short.
func dependsOnShort(node ast.Node) bool {
	selector, ok := node.(*ast.SelectorExpr)
	if !ok {
		return false
	}
	pkg, ok := selector.X.(*ast.Ident)
	return ok && slices.Contains([]string{"testing.Short", "webtest.Browser"}, pkg.Name+"."+selector.Sel.Name)
}

// startsGoroutine matches a go statement, and the method Go of a WaitGroup or an errgroup.
func startsGoroutine(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.GoStmt:
		return true
	case *ast.CallExpr:
		selector, ok := node.Fun.(*ast.SelectorExpr)
		return ok && selector.Sel.Name == "Go"
	}
	return false
}
