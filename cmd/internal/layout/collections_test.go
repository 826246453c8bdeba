package layout

import (
	"go/ast"
	"testing"
)

// An index is named once, in its collection's declaration. Everything else uses the value that this gives.
func TestServicesNameNoIndexByItsText(t *testing.T) {
	declared := 0
	for _, f := range tree(t) {
		if f.test || serviceOf(f.pkg) == "" {
			continue
		}
		for node := range ast.Preorder(f.syntax) {
			if call, ok := node.(*ast.CallExpr); ok && kitName(f, call.Fun) == "Declare" {
				declared++
			}
			if namesIndex(node) {
				t.Errorf("%s:%d names an index by its text", f.path, f.set.Position(node.Pos()).Line)
			}
		}
	}
	if declared == 0 {
		t.Error("no service declares a collection")
	}
}

func namesIndex(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.KeyValueExpr:
		return isIdent(n.Key, "Index") && isText(n.Value)
	case *ast.AssignStmt:
		for i, target := range n.Lhs {
			if field, ok := target.(*ast.SelectorExpr); ok && field.Sel.Name == "Index" && i < len(n.Rhs) && isText(n.Rhs[i]) {
				return true
			}
		}
	}
	return false
}

func isText(x ast.Expr) bool {
	literal, ok := x.(*ast.BasicLit)
	return ok && literal.Value[0] == '"'
}
