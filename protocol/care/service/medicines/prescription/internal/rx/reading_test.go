package rx_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// expectReading compares the county's reading: for each line its state, reason, and ordered, dispensed and net quantity.
func expectReading(v *Village, id care.ID, want ...string) {
	v.T.Helper()
	v.Settle()
	var got []string
	v.County.Look(func(r protocol.Reader) error {
		_, lines, err := ReadLines(r, id)
		for _, l := range lines {
			words := fmt.Sprint(l.State, " ", l.Reason.Code)
			for _, q := range []Quantity{l.Ordered, l.Dispensed, l.Net} {
				words += fmt.Sprintf(" %d%s", q.Value, q.Unit)
			}
			got = append(got, strings.Join(strings.Fields(words), " "))
		}
		return err
	})
	if fmt.Sprintf("%q", got) != fmt.Sprintf("%q", want) {
		v.T.Errorf("got %q, want %q", got, want)
	}
}

func TestReadingFollowsAPositiveSkinTest(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.Infusion("loratadine")
	expectReading(v, id, "draft 4支 0支 0支", "draft 4袋 0袋 0袋", "draft 1盒 0盒 0盒")
	v.ApproveAndChoose(id)
	expectReading(v, id, "on-hold skin-test-pending 4支 0支 0支", "on-hold skin-test-pending 4袋 0袋 0袋", "active 1盒 0盒 0盒")
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinPositive))
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "0", "0", "1")))
	expectReading(v, id, "stopped skin-test-positive 4支 0支 0支", "stopped skin-test-positive 4袋 0袋 0袋", "active 1盒 1盒 1盒")
	v.County.Look(func(r protocol.Reader) error {
		_, issued, err := Issued(r, chart.PrescriptionKind.Ref(id))
		if len(issued) != 1 || len(issued[0].Lines) != 1 {
			t.Errorf("the prescribing indicators count %+v, want only the tablets", issued)
		}
		return err
	})
}

func TestPrescriptionOfOnlyStoppedLinesIsNotIssued(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion())
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
	wrong := v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "4", "4"))).About.ID
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinPositive))
	v.V01.Do(Doctor, "prescription.take-back", counter.Mistake{Handout: wrong, Why: "拿错了"})
	v.Settle()
	v.County.Look(func(r protocol.Reader) error {
		_, issued, err := Issued(r, chart.PrescriptionKind.Ref(id))
		if len(issued) != 0 {
			t.Errorf("the prescribing indicators count %+v, want none", issued)
		}
		return err
	})
}

func TestOnlyARunningCourseIsStoppedByALaterTest(t *testing.T) {
	v := TreatmentRoom(t)
	given := func() care.ID {
		id := v.ApproveAndChoose(v.Infusion())
		v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
		v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "4", "4")))
		return id
	}
	finished := given()
	v.At(v.Now().Add(30 * Day))
	running := given()
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(running, chart.SkinPositive))
	expectReading(v, finished, "active 4支 4支 4支", "active 4袋 4袋 4袋")
	expectReading(v, running, "stopped skin-test-positive 4支 4支 4支", "stopped skin-test-positive 4袋 4袋 4袋")
}

func TestReadingIsNetOfReturns(t *testing.T) {
	v := Clinic(t)
	note, id := v.Visit()
	sale := v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash")).About.ID
	v.GiveBack(sale, []string{"1", "1"}, []string{"4"})
	expectReading(v, id, "active 2盒 2盒 16片", "stopped returned 1盒 1盒 0盒")
}

func TestZeroIsInTheOrderedUnit(t *testing.T) {
	Clinic(t).County.Look(func(r protocol.Reader) error {
		line := chart.PrescriptionLine{Packs: 1, Pieces: 9}
		line.Medicine = "metformin"
		b, err := ReadBalance(r, []chart.PrescriptionLine{line}, "")
		if err != nil {
			return err
		}
		b.Lines[0].Handed, b.Lines[0].Returned = 9, 9
		if l := b.Readings()[0]; l.Returned != (Quantity{9, "片", 9}) || l.Net != (Quantity{Unit: "片"}) {
			t.Errorf("returned %v, net %v, want 9 and 0 片", l.Returned, l.Net)
		}
		return nil
	})
}

func TestReadingHasHerbsInGrams(t *testing.T) {
	v, note := ApprovedFormula(t)
	sale := v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash")).About.ID
	v.V01.Do(Doctor, ActReturnSale, counter.SaleReturn{Sale: sale, Doses: "2", Why: "不吃了"})
	const herb = "active 32克 32克 23克"
	expectReading(v, v.Sale(sale).Prescription, herb, herb, herb)
}
