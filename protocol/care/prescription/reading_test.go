package prescription

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// expectReading compares the county's reading: for each line its state, reason, and ordered, dispensed and net quantity.
func (v *village) expectReading(id care.ID, want ...string) {
	v.t.Helper()
	v.Settle()
	var got []string
	v.county.Look(func(r protocol.Reader) error {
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
		v.t.Errorf("got %q, want %q", got, want)
	}
}

func TestReadingFollowsAPositiveSkinTest(t *testing.T) {
	v := treatmentRoom(t)
	id := v.infusion("loratadine")
	v.expectReading(id, "draft 4支 0支 0支", "draft 4袋 0袋 0袋", "draft 1盒 0盒 0盒")
	v.approveAndChoose(id)
	v.expectReading(id, "on-hold skin-test-pending 4支 0支 0支", "on-hold skin-test-pending 4袋 0袋 0袋", "active 1盒 0盒 0盒")
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinPositive))
	v.v01.Do(doctor, "prescription.hand-out", slipOf(v.code(id), "0", "0", "1"))
	v.expectReading(id, "stopped skin-test-positive 4支 0支 0支", "stopped skin-test-positive 4袋 0袋 0袋", "active 1盒 1盒 1盒")
	v.county.Look(func(r protocol.Reader) error {
		_, issued, err := Issued(r, Ref(id))
		if len(issued) != 1 || len(issued[0].Lines) != 1 {
			t.Errorf("the prescribing indicators count %+v, want only the tablets", issued)
		}
		return err
	})
}

func TestPrescriptionOfOnlyStoppedLinesIsNotIssued(t *testing.T) {
	v := treatmentRoom(t)
	id := v.approveAndChoose(v.infusion())
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
	wrong := v.v01.Do(doctor, "prescription.hand-out", slipOf(v.code(id), "4", "4")).About.ID
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinPositive))
	v.v01.Do(doctor, "prescription.take-back", Mistake{wrong, "拿错了"})
	v.Settle()
	v.county.Look(func(r protocol.Reader) error {
		_, issued, err := Issued(r, Ref(id))
		if len(issued) != 0 {
			t.Errorf("the prescribing indicators count %+v, want none", issued)
		}
		return err
	})
}

func TestOnlyARunningCourseIsStoppedByALaterTest(t *testing.T) {
	v := treatmentRoom(t)
	given := func() care.ID {
		id := v.approveAndChoose(v.infusion())
		v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
		v.v01.Do(doctor, "prescription.hand-out", slipOf(v.code(id), "4", "4"))
		return id
	}
	finished := given()
	v.At(v.Now().Add(30 * day))
	running := given()
	v.v01.Do(doctor, actSkinTest, reading(running, care.SkinPositive))
	v.expectReading(finished, "active 4支 4支 4支", "active 4袋 4袋 4袋")
	v.expectReading(running, "stopped skin-test-positive 4支 4支 4支", "stopped skin-test-positive 4袋 4袋 4袋")
}

func TestReadingIsNetOfReturns(t *testing.T) {
	v := clinic(t)
	note, id := v.visit()
	sale := v.v01.Do(doctor, actCheckout, pay(note, "cash")).About.ID
	v.giveBack(sale, []string{"1", "1"}, []string{"4"})
	v.expectReading(id, "active 2盒 2盒 16片", "stopped returned 1盒 1盒 0盒")
}

func TestZeroIsInTheOrderedUnit(t *testing.T) {
	clinic(t).county.Look(func(r protocol.Reader) error {
		line := Line{Packs: 1, Pieces: 9}
		line.Medicine = "metformin"
		b, err := readBalance(r, []Line{line}, "")
		if err != nil {
			return err
		}
		b.lines[0].handed, b.lines[0].returned = 9, 9
		if l := b.readings()[0]; l.Returned != (Quantity{9, "片", 9}) || l.Net != (Quantity{Unit: "片"}) {
			t.Errorf("returned %v, net %v, want 9 and 0 片", l.Returned, l.Net)
		}
		return nil
	})
}

func TestReadingHasHerbsInGrams(t *testing.T) {
	v, note := approvedFormula(t)
	sale := v.v01.Do(doctor, actCheckout, pay(note, "cash")).About.ID
	v.v01.Do(doctor, actReturnSale, SaleReturn{Sale: sale, Doses: "2", Why: "不吃了"})
	const herb = "active 32克 32克 23克"
	v.expectReading(v.sale(sale).Prescription, herb, herb, herb)
}
