package layout

import (
	"fmt"
	"go/ast"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// mayScan lists the files that work with Reader.Scan and Query.Limit themselves.
var mayScan = map[string]string{
	"protocol/care/collection_scan.go":                         "defines the reads that everything else uses",
	"protocol/care/access_clearance.go":                        "forwards a scan, checking clearance",
	"protocol/care/access_guard.go":                            "forwards a scan, applying the access rule",
	"protocol/care/caretest/collect.go":                        "lets tests see what a plain scan gives",
	"protocol/care/engine_identity.go":                         "forwards a scan of established identities",
	"protocol/care/engine_retraction.go":                       "forwards a scan without withdrawn records",
	"protocol/care/scope_stored.go":                            "forwards a scan to the store",
	"protocol/care/service/oversight/privacy/shares_newest.go": "forwards a scan, and reports where it ended it",
	"protocol/care/service/records/vitalsigns/held_alarm.go":   "a reading that was not compared with an older one rings again",
	"cloud/export/export.go":                                   "forwards a scan, unless it is sure to be empty",
	"cloud/export/tables/tablestest/shared.go":                 "forwards a scan under a lock",
	"cloud/connect/fhir/resource/history.go":                   "forwards a scan without later revisions",
	"protocol/care/service/medicines/medicationlist/as_of.go":  "forwards a scan without later revisions",
}

// otherLimits are assignments to a Limit that is not a Query's, which the syntax alone does not show.
var otherLimits = map[string]string{
	"protocol/care/service/oversight/audit/views_bulk.go": "page", // a form field
	"protocol/care/service/visits/payment/mandate.go":     "m",    // a credit limit
}

// boundedReads return, as the second of three results, whether they left records unread.
var boundedReads = []string{"First", "FirstPeople", "List", "ListWhere", "TallyUpTo"}

func TestNoReadStopsSilently(t *testing.T) {
	unused := map[string]bool{}
	for path := range mayScan {
		unused[path] = true
	}
	for _, f := range tree(t) {
		if f.test || below(f.pkg, "replication/store") {
			continue
		}
		for _, fault := range silentLimits(f) {
			if delete(unused, f.path); mayScan[f.path] == "" {
				t.Errorf("%s:%s: see docs/development/pages.md", f.path, fault)
			}
		}
	}
	for path := range unused {
		t.Errorf("%s needs no exemption", path)
	}
}

func TestEachFormOfSilentLimitIsFound(t *testing.T) {
	for code, want := range map[string]string{
		"_ = protocol.Query{Kind: k, Limit: 5}":        "sets Query.Limit",
		"_ = []protocol.Query{{Kind: k}, {Limit: 5}}":  "sets Query.Limit",
		"_ = map[string]protocol.Query{a: {Limit: 5}}": "sets Query.Limit",
		"q.Limit = 5":                                             "sets Query.Limit",
		"q.Shut, q.Limit = true, 5":                               "sets Query.Limit",
		"for range r.Scan(q) {}":                                  "calls Reader.Scan",
		"seq := care.Unmasked(r).Scan(q)":                         "calls Reader.Scan",
		"rows, _, err := care.First[Note](r, q, 3)":               "ignores what First left unread",
		"var rows, _, err = care.First[Note](r, q, 3)":            "ignores what First left unread",
		"n, _, err = care.TallyUpTo(r, q, 3)":                     "ignores what TallyUpTo left unread",
		"a() // why\nrows, _, err := care.First[Note](r, q, 3)":   "ignores what First left unread",
		"rows, _, err := care.First[Note](r, q, 3) // the newest": "",
		"// Newest.\nrows, _, err := care.First[Note](r, q, 3)":   "",
		"rows, more, err := care.First[Note](r, q, 3)":            "",
		"_ = Mandate{Limit: 5}":                                   "",
		"err := row.Scan(&n)":                                     "",
		"for lines.Scan() {}":                                     "",
	} {
		path := filepath.Join(t.TempDir(), "fixture.go")
		if err := os.WriteFile(path, []byte("package p\nfunc f() {\n"+code+"\n}"), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := parse(path, "protocol/care/p/fixture.go")
		if err != nil {
			t.Fatal(err)
		}
		if _, got, _ := strings.Cut(strings.Join(silentLimits(f), ";"), ": "); got != want {
			t.Errorf("%s: found %q, want %q", code, got, want)
		}
	}
}

// silentLimits lists the reads of a file that can stop early without their caller knowing.
func silentLimits(f file) (faults []string) {
	report := func(n ast.Node, fault string) {
		faults = append(faults, fmt.Sprintf("%d: %s", f.set.Position(n.Pos()).Line, fault))
	}
	checkResults := func(n ast.Node, second ast.Expr, value ast.Expr) {
		call, ok := value.(*ast.CallExpr)
		if !ok || !isIdent(second, "_") {
			return
		}
		if name := kitName(f, call.Fun); slices.Contains(boundedReads, name) && !hasComment(f, n) {
			report(n, "ignores what "+name+" left unread")
		}
	}
	for node := range ast.Preorder(f.syntax) {
		switch n := node.(type) {
		case *ast.CompositeLit:
			if setsLimit(n, n.Type) {
				report(n, "sets Query.Limit")
			}
		case *ast.CallExpr:
			if isScan(n) {
				report(n, "calls Reader.Scan")
			}
		case *ast.ValueSpec:
			if len(n.Names) == 3 && len(n.Values) == 1 {
				checkResults(n, n.Names[1], n.Values[0])
			}
		case *ast.AssignStmt:
			if len(n.Lhs) == 3 && len(n.Rhs) == 1 {
				checkResults(n, n.Lhs[1], n.Rhs[0])
			}
			for _, target := range n.Lhs {
				if field, ok := target.(*ast.SelectorExpr); ok && field.Sel.Name == "Limit" && !isIdent(field.X, otherLimits[f.path]) {
					report(n, "sets Query.Limit")
				}
			}
		}
	}
	return faults
}

func isIdent(x ast.Expr, name string) bool {
	id, ok := x.(*ast.Ident)
	return ok && id.Name == name
}

// kitName is the name of a function of package care, or empty.
func kitName(f file, x ast.Expr) string {
	switch x := x.(type) {
	case *ast.IndexExpr:
		return kitName(f, x.X)
	case *ast.SelectorExpr:
		if isIdent(x.X, "care") {
			return x.Sel.Name
		}
	case *ast.Ident:
		if f.pkg == "protocol/care" {
			return x.Name
		}
	}
	return ""
}

// isScan tells Reader.Scan from bufio's, which has no argument, and from database/sql's, which takes pointers.
func isScan(call *ast.CallExpr) bool {
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || method.Sel.Name != "Scan" || len(call.Args) != 1 {
		return false
	}
	_, pointer := call.Args[0].(*ast.UnaryExpr)
	return !pointer
}

// setsLimit reports whether a literal is a Query with a Limit, or holds one whose type is elided.
func setsLimit(lit *ast.CompositeLit, typ ast.Expr) bool {
	var element ast.Expr
	switch typ := typ.(type) {
	case *ast.ArrayType:
		element = typ.Elt
	case *ast.MapType:
		element = typ.Value
	case *ast.SelectorExpr:
		return isIdent(typ.X, "protocol") && typ.Sel.Name == "Query" && slices.ContainsFunc(lit.Elts, func(x ast.Expr) bool {
			pair, ok := x.(*ast.KeyValueExpr)
			return ok && isIdent(pair.Key, "Limit")
		})
	}
	return slices.ContainsFunc(lit.Elts, func(x ast.Expr) bool {
		if pair, ok := x.(*ast.KeyValueExpr); ok {
			x = pair.Value
		}
		inner, ok := x.(*ast.CompositeLit)
		return ok && inner.Type == nil && setsLimit(inner, element)
	})
}

// hasComment reports whether a comment is on a statement's first line, or alone on the line above.
func hasComment(f file, n ast.Node) bool {
	at := f.set.Position(n.Pos())
	return slices.ContainsFunc(f.syntax.Comments, func(c *ast.CommentGroup) bool {
		start, end := f.set.Position(c.Pos()), f.set.Position(c.End())
		return start.Line == at.Line || end.Line == at.Line-1 && start.Column <= at.Column
	})
}
