package bulkimport_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/visits/payment"
)

func TestCodesPageReadsACatalogueOnlyAfterItChanged(t *testing.T) {
	const size = 300
	o := codeOffice(t)
	show := func() payment.CodesPage {
		return caretest.Show[payment.CodesPage](o.county, asRole(care.Finance), payment.ViewCodes, struct{}{})
	}
	o.county.Engine.VerifyDerived(nil) // it would read everything again
	empty, entries := testing.AllocsPerRun(3, func() { show() }), len(show().Entries)
	for i := range size {
		o.county.Seed(chart.MedicineKind.Ref(care.ID(fmt.Sprint("m", i))), "", &chart.Medicine{Generic: "示例药"})
		name := fmt.Sprintf("%c%02d", 'U'+i/100, i%100)
		category := payment.DiagnosisCategory{Category: name, Codes: []string{name + ".000"}}
		o.county.Seed(payment.DiagnosesKind.Ref(care.ID(fmt.Sprint("c", i))), "", &category)
	}
	if full := testing.AllocsPerRun(3, func() { show() }); full > empty+5*size {
		t.Errorf("the page takes %.0f allocations, and %.0f without catalogues", full, empty)
	}
	before := show()
	mapping := payment.Mapping{Type: payment.CodeMedicine, Own: "m1", Code: "XA100000000000000000002"}
	o.county.Do(asRole(care.Finance), payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{mapping}})
	if p := show(); p.Mapped != before.Mapped+1 || len(p.Entries) != entries+size || p.ListedDiagnoses != size {
		t.Errorf("%d mapped of %d, and %d diagnoses", p.Mapped, len(p.Entries), p.ListedDiagnoses)
	}
}
