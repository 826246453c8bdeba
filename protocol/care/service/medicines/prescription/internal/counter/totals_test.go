package counter_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestTheSigningPageTotalsEveryDayAndPrescription(t *testing.T) {
	v := Clinic(t)
	v.County.Seed(chart.MedicineKind.Ref("ampoule"), "", &Ampoules)
	v.Settle()
	note, injection := v.Note(), OralLine("ampoule", "10", "qd", 3)
	injection.Route = rx.Intramuscular
	var ids []care.ID
	for _, e := range []prescription.Entry{OralLine("metformin", "0.5", "tid", 2), injection} {
		ids = append(ids, v.Prescribe(note, e))
	}
	const whole = "25.80" // 10.00 + 3.80 + 3 × (1.50 + 2.00 + 0.50)
	v.ExpectWholeOrder(note, whole)
	v.ExpectPage("prescription/checkout", v.Bill(note), "<span data-treatments>7.50<")
	for _, id := range ids {
		v.Approve(id)
	}
	v.ExpectPage("prescription/checkout", v.Bill(note), "本次合计")
	v.ExpectPage("prescription/checkout", v.Bill(note), "<span data-later>12.00<") // the three injections
}

func TestTheChargePageHasASubtotalOfTreatments(t *testing.T) {
	v := Clinic(t)
	v.County.Seed(chart.MedicineKind.Ref("ampoule"), "", &Ampoules)
	v.Settle()
	note, injection := v.Note(), OralLine("ampoule", "10", "qd", 1)
	injection.Route = rx.Intramuscular
	v.Approve(v.Prescribe(note, injection))
	v.ExpectPage("prescription/checkout", v.Bill(note), "<span>治疗和材料 <span data-treatments>2.50<") // without the visit fee
}
