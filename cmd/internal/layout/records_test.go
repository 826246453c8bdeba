package layout

import (
	"go/ast"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// mayReadUntyped lists the files that decode into a map, any or an anonymous struct.
var mayReadUntyped = map[string]string{
	"protocol/care/access_special_fields.go": "reads the members that the field table names, of any kind",
	"protocol/care/engine_reconcile.go":      "passes on a record of any kind",
	"protocol/care/engine_scan_created.go":   "passes on a record of any kind",
	"protocol/care/record_date.go":           "dates a record of any kind, by whichever time it has",
	"protocol/care/caretest/handout.go":      "decodes an action's input",
	"protocol/host/sheet/archive.go":         "decodes an exported file",
	"cmd/sandbox/sample/residents.go":        "decodes an action's input",
}

// recordReads are the functions of package care that name a record's type apart from its collection.
var recordReads = []string{"As", "DecodeOrZero"}

func TestARecordIsReadThroughItsType(t *testing.T) {
	needed := map[string]bool{}
	for _, f := range tree(t) {
		if f.test {
			continue
		}
		for _, read := range untypedReads(f) {
			if needed[f.path] = true; mayReadUntyped[f.path] == "" {
				t.Errorf("%s: use the kind's own record type", f.set.Position(read.Pos()))
			}
		}
	}
	for path := range mayReadUntyped {
		if !needed[path] {
			t.Errorf("%s needs no exemption", path)
		}
	}
}

func TestEachFormOfUntypedReadIsFound(t *testing.T) {
	for code, want := range map[string]int{
		"care.Read(r, care.As[struct{ At int }](k), id)":   1,
		"care.All(r, care.As[map[string]any](k), q)":       1,
		"care.DecodeOrZero[any](b)":                        1,
		"var v struct{ At int }; protocol.Decode(b, &v)":   1,
		"var a, v map[string]any; protocol.Decode(b, &v)":  1,
		"v := struct{ At int }{}; protocol.Decode(b, &v)":  1,
		"var v any; h.Decode(&v)":                          1,
		"care.Write(d, care.As[any](k), draft, &v)":        0,
		"var v Note; protocol.Decode(b, &v)":               0,
		"var v struct{ At int }; json.Unmarshal(body, &v)": 0,
		"care.As[struct{}](k); care.As[Note](k)":           0,
	} {
		path := filepath.Join(t.TempDir(), "fixture.go")
		if err := os.WriteFile(path, []byte("package p\nfunc f() {\n"+code+"\n}"), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := parse(path, "protocol/care/p/fixture.go")
		if err != nil {
			t.Fatal(err)
		}
		if got := len(untypedReads(f)); got != want {
			t.Errorf("%s: found %d, want %d", code, got, want)
		}
	}
}

func untypedReads(f file) (reads []ast.Node) {
	declared := map[string]ast.Expr{} // the type of the latest variable of each name
	var written ast.Node              // the collection of the latest Write
	for node := range ast.Preorder(f.syntax) {
		switch n := node.(type) {
		case *ast.FuncDecl:
			clear(declared)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				declared[name.Name] = n.Type
			}
		case *ast.AssignStmt:
			if literal, ok := n.Rhs[0].(*ast.CompositeLit); ok {
				declared[types.ExprString(n.Lhs[0])] = literal.Type
			}
		case *ast.IndexExpr:
			if slices.Contains(recordReads, kitName(f, n)) && isUntyped(n.Index) && (written == nil || written.Pos() != n.Pos()) {
				reads = append(reads, n)
			}
		case *ast.CallExpr:
			if kitName(f, n.Fun) == "Write" {
				written = n.Args[1]
			}
			if method, ok := n.Fun.(*ast.SelectorExpr); !ok || method.Sel.Name != "Decode" || !decodesRecord(f, n) {
				continue
			}
			if target, ok := n.Args[len(n.Args)-1].(*ast.UnaryExpr); ok && isUntyped(declared[types.ExprString(target.X)]) {
				reads = append(reads, n)
			}
		}
	}
	return reads
}

// decodesRecord tells protocol.Decode, and a revision's Decode, from the method of a stream's decoder.
func decodesRecord(f file, call *ast.CallExpr) bool {
	ofRevision := len(call.Args) == 1 && below(f.pkg, "protocol/care")
	return ofRevision || types.ExprString(call.Fun) == "protocol.Decode"
}

// isUntyped allows struct{}, which reads no field.
func isUntyped(x ast.Expr) bool {
	switch x := x.(type) {
	case *ast.StructType:
		return x.Fields.NumFields() > 0
	case *ast.MapType:
		return true
	}
	return isIdent(x, "any")
}
