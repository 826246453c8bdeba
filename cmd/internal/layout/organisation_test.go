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
				if len(n.Args) == 1 && confusion.MatchString(types.ExprString(n)) {
					t.Errorf("%s: %s: use care.OrganisationAt or Organisation.Site", f.set.Position(n.Pos()), types.ExprString(n))
				}
			}
			return true
		})
	}
}
