package counter_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

func TestAClassIIPackIsCutToItsCourse(t *testing.T) {
	for _, prepay := range []bool{false, true} {
		v := Clinic(t)
		v.County.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
		note := v.Note()
		id := v.Prescribe(note, OralLine("estazolam", "1", "hs", 3)) // 20 tablets cost 3.00
		v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
		v.Settle()
		v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
		v.Settle()
		printed := caretest.Show[parts.Sheet](v.V01, care.Machine("printing"), paper.File, map[string]any{"prescription": id})
		if !strings.Contains(printed.Title, "精二") {
			t.Errorf("the title is %s", printed.Title)
		}
		if got := printed.Rows[0][2:]; got[0] != "3 片" || got[1] != "0.45" {
			t.Errorf("the paper has %v", got)
		}
		if prepay {
			v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 45})
		}
		in := v.Proposed(note)
		if in.Packs[0] != "0" || in.Pieces[0] != "3" {
			t.Fatalf("%s packs and %s tablets are proposed", in.Packs, in.Pieces)
		}
		whole := in
		whole.Packs, whole.Pieces = []string{"1"}, nil
		v.V01.Refused("controlled-amount", Doctor, ActCheckout, whole)
		v.V01.Do(Doctor, ActCheckout, in)
		if prepay {
			expectOrder(v, care.OrderID(chart.PrescriptionKind.Ref(id)), 45, 0, 0)
		} else {
			v.ExpectTill(1045, billing.Takings{Cash: 1045})
		}
	}
}
