package layout

import (
	"go/ast"
	"testing"
)

// hlcTimes counts where services, hosts and connectors read an HLC as a time, by the reason why it is no record's date.
var hlcTimes = map[string]int{
	// The accessors.
	"protocol/care/record_date.go": 2,

	// The journal's own time, in the audit trail and in lists of revisions.
	"protocol/care/service/oversight/audit/day.go":               1,
	"protocol/care/service/oversight/audit/stretch.go":           1,
	"protocol/care/service/operations/conflict/sides.go":         1,
	"protocol/care/service/records/vitalsigns/views_reading.go":  1,
	"protocol/care/service/people/identity/outside_change.go":    1,
	"protocol/care/service/people/identity/migrate_takeovers.go": 1,

	// Retention, which must agree with the stores. They cannot read a record, and too late a time keeps it longer.
	"protocol/care/caretest/model.go":                        1,
	"protocol/care/service/operations/delivery/retention.go": 1,
	"protocol/care/service/oversight/privacy/destroy.go":     2,
	"protocol/care/service/oversight/privacy/kept.go":        1,

	// Order, or an upper bound.
	"cloud/connect/fhir/internal/index/follow.go":                 1,
	"cloud/connect/loop.go":                                       1,
	"protocol/care/disclosure/announcement.go":                    1,
	"protocol/care/service/records/record/protection_announce.go": 1,
	"edge/printing/follow.go":                                     1,
	"protocol/care/records/documentreference/migrate.go":          1,
	"protocol/care/service/records/correction/visit_items.go":     1,
	"protocol/care/migrate_takeovers.go":                          1,
	"protocol/care/engine_identity_lineage.go":                    5,
	"protocol/care/engine_identity_resident.go":                   2,
	"protocol/care/engine_reactor.go":                             2,
	"protocol/care/service/people/identity/announce.go":           1,
	"protocol/care/service/people/identity/register_guardian.go":  2,
	"protocol/care/record_provenance.go":                          1,
	"protocol/care/record_retraction.go":                          1,
	"protocol/care/migrate_history.go":                            1,
}

func TestTheHLCDatesNoRecord(t *testing.T) {
	for _, f := range tree(t) {
		if f.test || !below(f.pkg, "protocol/care", "protocol/host", "cloud/connect", "edge") {
			continue
		}
		uses := 0
		for node := range ast.Preorder(f.syntax) {
			if call, ok := node.(*ast.SelectorExpr); ok && call.Sel.Name == "Time" {
				if field, ok := call.X.(*ast.SelectorExpr); ok && field.Sel.Name == "HLC" {
					uses++
				}
			}
		}
		if uses > hlcTimes[f.path] {
			t.Errorf("%s reads an HLC as a time. It stays ahead after a clock is corrected: use care.DateOf", f.path)
		}
	}
}
