package visit_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/visit"
)

func TestASetKeepsTheStrengthThatItWasMadeWith(t *testing.T) {
	c := newClinic(t)
	note := c.review(line(1, "苯磺酸氨氯地平片", 5, 7)).Note
	c.station.Do(doctor, "visit.save-set", map[string]any{"note": note, "name": "新"})
	c.station.Seed(protocol.Ref{Kind: "order-set", ID: "earlier"}, "", &visit.OrderSet{
		Name: "旧", Doctor: doctor.ID, Site: "v01",
		Lines: []visit.SetLine{{Unit: "mg", Dosage: chart.Dosage{Medicine: "amlodipine", Dose: "5", Often: "qd"}}},
	})
	offered := func() (n int) {
		for _, set := range caretest.Show[visit.Page](c.station, doctor, "visit.new", care.AboutPerson{Person: "p1"}).Sets {
			if set.Lines[0].(prescription.Proposal).Values != "" {
				n++
			}
		}
		return n
	}
	before := offered()
	// The entry has had another strength.
	c.County().Seed(chart.MedicineKind.Ref("amlodipine"), "", &chart.Medicine{Generic: "苯磺酸氨氯地平片", Strength: "10mg", Unit: "mg"})
	c.Settle()
	if after := offered(); before != 2 || after != 0 {
		t.Errorf("%d sets are offered before the change, and %d after", before, after)
	}
}

func TestApprovedSetsAreOfferedOffline(t *testing.T) {
	c := newClinic(t)
	c.County().Do(caretest.Staff("y01", care.Pharmacist), "medicine.approve-starter", medicine.WholeStarter())
	c.Settle()
	c.station.Cut()
	shows(t, c.get(care.Desk, doctor, "/visit/new/p1"), "全县组套", "2型糖尿病", "dose=500", "目录缺：", "!带状疱疹")
}
