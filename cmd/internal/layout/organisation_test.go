package layout

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"strings"
	"testing"
)

// confusion matches a conversion between a site and an organisation's ID, by the names that such values have.
var confusion = regexp.MustCompile(`^(\w+\.)?(ID\(([\w.]+\.)?([sS]ite|[hH]ome|station|Site\(\))\)|` +
	`Site\(([\w.]+\.)?([oO]rg|[oO]rganisation|[pP]lace|Payee)\))$`)

// A site may name a record of its own, or be a part of an ID. Anywhere else the conversion stands for its organisation.
func TestASiteIsNotTakenForItsOrganisation(t *testing.T) {
	for _, f := range tree(t) {
		choosesBoth := f.test || strings.HasPrefix(f.pkg, "cmd/bench") || f.pkg == "protocol/care/service/operations/onboarding"
		translates := f.path == "protocol/care/record_organisation.go" || f.path == "protocol/care/migrate_records.go"
		if choosesBoth || translates {
			continue
		}
		ast.Inspect(f.syntax, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.BinaryExpr:
				return n.Op != token.ADD
			case *ast.KeyValueExpr:
				return types.ExprString(n.Key) != "ID"
			case *ast.CallExpr:
				if namesOwnRecord(n) {
					return false
				}
				if len(n.Args) == 1 && confusion.MatchString(types.ExprString(n)) {
					t.Errorf("%s: %s: use care.OrganisationAt or Organisation.Site", f.set.Position(n.Pos()), types.ExprString(n))
				}
			}
			return true
		})
	}
}

// namesOwnRecord reports whether a call is a collection's Ref, or takes a collection and then an ID, and the collection
// is not that of organisations.
func namesOwnRecord(call *ast.CallExpr) bool {
	collection, isRef := strings.CutSuffix(types.ExprString(call.Fun), ".Ref")
	if !isRef && len(call.Args) > 2 {
		collection = types.ExprString(call.Args[1])
	}
	return strings.HasSuffix(collection, "Kind") && !strings.HasSuffix(collection, "OrganisationKind")
}
