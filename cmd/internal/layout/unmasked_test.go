package layout

import (
	"flag"
	"fmt"
	"go/ast"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

var updateUnmasked = flag.Bool("update-unmasked", false, "rewrite "+unmaskedCallers)

const (
	unmaskedCallers = "testdata/unmasked.txt"
	unmaskedHeading = `# Who reads past the viewer's rights. Such code may show its findings, but not the records.
# After reviewing a change, run: go test ./cmd/internal/layout -run PastTheViewersRights -update-unmasked
# Columns: package, file, function, and what it uses. The package is not compared, so folders can move.
`
)

// pastRights are the functions of package care that read past masking, withdrawals or the access rule, and the
// field by which a whole view does.
var pastRights = []string{
	"Unmasked", "NewSummaryReader", "Derived", "DerivedCompact",
	"ReadStored", "StoredRefs", "IdentityHistory", "unchecked", "Unseen",
}

func TestReadsPastTheViewersRightsAreListed(t *testing.T) {
	var found []string
	for _, f := range tree(t) {
		if !f.test {
			found = append(found, readsPastRights(f)...)
		}
	}
	slices.Sort(found)
	if *updateUnmasked {
		if err := os.WriteFile(unmaskedCallers, []byte(unmaskedHeading+strings.Join(found, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	text, err := os.ReadFile(unmaskedCallers)
	if err != nil {
		t.Fatal(err)
	}
	listed := strings.Split(strings.TrimSpace(strings.TrimPrefix(string(text), unmaskedHeading)), "\n")
	for _, caller := range callersMissingFrom(listed, found) {
		t.Errorf("%s lacks %q: check that it shows nothing that the viewer may not see", unmaskedCallers, caller)
	}
	for _, caller := range callersMissingFrom(found, listed) {
		t.Errorf("%s has %q, which is gone: check that no safety check now reads masked records", unmaskedCallers, caller)
	}
	if t.Failed() {
		t.Log("Then run: go test ./cmd/internal/layout -run PastTheViewersRights -update-unmasked")
	}
}

// readsPastRights gives a line for each of pastRights that a declaration uses.
func readsPastRights(f file) (lines []string) {
	for _, decl := range f.syntax.Decls {
		for _, way := range pastRights {
			if contains(decl, func(n ast.Node) bool { return usesKit(f, n, way) }) {
				lines = append(lines, fmt.Sprint(f.syntax.Name, " ", path.Base(f.path), " ", declName(decl), " ", way))
			}
		}
	}
	return lines
}

func usesKit(f file, n ast.Node, name string) bool {
	switch n := n.(type) {
	case *ast.CompositeLit:
		return kitName(f, n.Type) == "View" && slices.ContainsFunc(n.Elts, func(x ast.Expr) bool {
			field, keyed := x.(*ast.KeyValueExpr)
			return keyed && isIdent(field.Key, name)
		})
	case *ast.AssignStmt:
		return name == "Unseen" && slices.ContainsFunc(n.Lhs, func(x ast.Expr) bool {
			field, ok := x.(*ast.SelectorExpr)
			return ok && field.Sel.Name == name
		})
	case *ast.CallExpr:
		return kitName(f, n.Fun) == name
	case *ast.SelectorExpr:
		alsoMethod := name == "Unmasked"
		return n.Sel.Name == name && (alsoMethod || isIdent(n.X, "care"))
	}
	return false
}

// callersMissingFrom lists the callers that have no line of their own in a list, whatever its package.
func callersMissingFrom(list, callers []string) (missing []string) {
	unmatched := map[string]int{}
	for _, line := range list {
		_, key, _ := strings.Cut(line, " ")
		unmatched[key]++
	}
	for _, line := range callers {
		_, key, _ := strings.Cut(line, " ")
		if unmatched[key]--; unmatched[key] < 0 {
			missing = append(missing, line)
		}
	}
	return missing
}

func TestEachFormOfUnmaskedReadIsFound(t *testing.T) {
	for code, want := range map[string]int{
		"care.Unmasked(l)":                   1,
		"l.Unmasked()":                       1,
		"read := care.Unmasked":              1,
		"care.ReadStored[Note](r, ref)":      1,
		"care.StoredRefs(l.Unmasked(), q)":   2,
		"_ = care.View{Unseen: true}":        1,
		"v.Reads, v.Unseen = 4, true":        1,
		"_ = care.Exception{Unseen: true}":   0,
		"_ = row.Derived; unchecked(r, ref)": 0,
	} {
		source := path.Join(t.TempDir(), "fixture.go")
		if err := os.WriteFile(source, []byte("package p\nfunc f() {\n"+code+"\n}"), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := parse(source, "protocol/care/p/fixture.go")
		if err != nil {
			t.Fatal(err)
		}
		if got := readsPastRights(f); len(got) != want {
			t.Errorf("%s: found %q, want %d", code, got, want)
		}
	}
}
