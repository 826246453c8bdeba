package counter_test

import (
	"strconv"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// makeUnavailable changes a medicine's strength, which the checkout treats like a withdrawal.
func makeUnavailable(v *Village, id care.ID) {
	var m chart.Medicine
	v.County.Look(func(r protocol.Reader) (err error) {
		m, _, err = chart.FindMedicine(r, id)
		return err
	})
	m.Strength = "7mg"
	v.County.Seed(chart.MedicineKind.Ref(id), "", &m)
	v.Settle()
}

func expectIncomplete(v *Village, note care.ID) {
	v.T.Helper()
	if no := v.Bill(note).Waiting; no == nil || no.Code != "group-unavailable" {
		v.T.Errorf("the checkout waits for %v", no)
	}
}

func reviewedFormula(t *testing.T) (*Village, rx.Case) {
	v, in := Herbalist(t)
	in.Herbs = "陈皮6g 法半夏9g 炙甘草6g"
	id := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
	return v, v.CaseOf(v.ApproveAndChoose(id))
}

func TestALaterDayOfAnInfusionGoesOutComplete(t *testing.T) {
	for line := range 2 {
		v := TreatmentRoom(t)
		c := v.CaseOf(v.ApproveAndChoose(v.Infusion()))
		v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(c.ID, chart.SkinNegative))
		v.V01.Do(Doctor, ActCheckout, v.Proposed(c.Note))
		v.V01.Do(Doctor, "prescription.administer", DoseOf(c.ID, 1))
		v.V01.Do(Doctor, "prescription.administer", DoseOf(c.ID, 2))
		alone := v.Proposed(c.Note)
		alone.Packs[line], alone.Shown = "0", 0
		v.V01.Refused("group-split", Doctor, ActCheckout, alone)
		makeUnavailable(v, c.Lines[line].Medicine)
		expectIncomplete(v, c.Note)
		v.V01.Refused("group-unavailable", Doctor, ActCheckout, alone)
	}
}

func TestAClearedNumberOfDosesIsRefused(t *testing.T) {
	v, c := reviewedFormula(t)
	in := Pay(c.Note, "cash")
	for _, field := range v.Bill(c.Note).Hidden {
		if field.Name == "basis" {
			in.Basis = field.Value
		}
	}
	v.V01.Refused("doses-wrong", Doctor, ActCheckout, in)
	in.Doses = strconv.Itoa(c.Lines[0].Days)
	v.V01.Do(Doctor, ActCheckout, in)
}
