package serviceregistry_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// A neighbour may read a message. So its text stands in the source, where it was read by whoever reviewed it, and nothing of a
// record gets into it.
func TestNoMessageSaysWhatSomebodyHas(t *testing.T) {
	files, err := caretest.Sources(os.DirFS(".."), "service/*/*")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, name := range files {
		name = filepath.Join("..", name)
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		name = filepath.ToSlash(name)
		ast.Inspect(f, func(n ast.Node) bool {
			text := messageIn(n)
			if text == nil {
				return true
			}
			found++
			_, fixed := text.(*ast.BasicLit)
			if passed, is := text.(*ast.Ident); !fixed && policy.ComposedNotices[name] == "" && !(is && passed.Name == "text") {
				t.Errorf("%s: a message to somebody is put together: say in testdata/policy.json (composedNotices) what of", name)
			}
			return true
		})
	}
	if found < 12 {
		t.Errorf("only %d messages were found", found)
	}
}

// messageIn is the text of a care.Notice, or what a service's own tell is given for one.
func messageIn(n ast.Node) ast.Expr {
	switch n := n.(type) {
	case *ast.CompositeLit:
		if of, is := n.Type.(*ast.SelectorExpr); !is || of.Sel.Name != "Notice" || of.X.(*ast.Ident).Name != "care" {
			return nil
		}
		for _, e := range n.Elts {
			if kv, is := e.(*ast.KeyValueExpr); is && kv.Key.(*ast.Ident).Name == "Text" {
				return kv.Value
			}
		}
	case *ast.CallExpr:
		if fn, is := n.Fun.(*ast.Ident); is && fn.Name == "tell" && len(n.Args) == 5 {
			return n.Args[4]
		}
	}
	return nil
}

func TestAHospitalsNameDoesNotSayWhatSomebodyHas(t *testing.T) {
	for name, want := range map[string]string{"清溪县人民医院": "清溪县人民医院", "清溪县精神卫生中心": "医院", "示范市传染病医院": "医院", "": "医院"} {
		if got := care.Discreet(name); got != want {
			t.Errorf("a message names %q as %q, want %q", name, got, want)
		}
	}
}
