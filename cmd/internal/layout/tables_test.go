package layout

import (
	"go/ast"
	"go/types"
	"os"
	"strings"
	"testing"
)

// handMadeTables names each declaration of a service that may build a screen.Table itself, and says why.
const handMadeTables = "testdata/tables.txt"

func TestEveryListOfRecordsIsDeclared(t *testing.T) {
	text, err := os.ReadFile(handMadeTables)
	if err != nil {
		t.Fatal(err)
	}
	needed := map[string]bool{}
	for line := range strings.Lines(string(text)) {
		switch words := strings.Fields(line); {
		case len(words) == 0 || words[0] == "#":
		case len(words) == 1:
			t.Errorf("%s: %s has no reason", handMadeTables, words[0])
		default:
			needed[words[0]] = false
		}
	}
	for _, f := range tree(t) {
		if f.test || serviceOf(f.pkg) == "" {
			continue
		}
		for _, decl := range f.syntax.Decls {
			if !contains(decl, buildsTable) {
				continue
			}
			name := strings.TrimPrefix(f.pkg, "protocol/care/service/") + ":" + declName(decl)
			if _, listed := needed[name]; !listed {
				t.Errorf("%s builds a table: declare a list (docs/reference/kiosk.md#staff-menus-and-lists), or say in %s why it is none", name, handMadeTables)
			}
			needed[name] = true
		}
	}
	for name, used := range needed {
		if !used {
			t.Errorf("%s: %s needs no exemption", handMadeTables, name)
		}
	}
}

func buildsTable(n ast.Node) bool {
	literal, ok := n.(*ast.CompositeLit)
	return ok && len(literal.Elts) > 0 && types.ExprString(literal.Type) == "screen.Table"
}

// declName is the name of a function, or of the first variable of a declaration.
func declName(decl ast.Decl) string {
	if function, ok := decl.(*ast.FuncDecl); ok {
		return function.Name.Name
	}
	return decl.(*ast.GenDecl).Specs[0].(*ast.ValueSpec).Names[0].Name
}
