package prescription

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestAReturnOfTheUnusedVialsStopsTheLineAtACounterThatSawNoDose(t *testing.T) {
	for name, c := range map[string]struct {
		returned  string // of four vials
		doseFirst bool
		want      LineState
	}{
		"all unused vials":       {"3", true, LineStopped},
		"one vial is kept":       {"2", true, LineActive},
		"the kept vial is given": {"3", false, LineActive},
	} {
		t.Run(name, func(t *testing.T) {
			v := treatmentRoom(t)
			id := v.approveAndChoose(v.infusion())
			v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
			v.v01.Do(herself, Choose, Wanted{id, "c1"})
			v.Settle()
			sale := v.county.Do(pharmacist, actHandOut, slipOf(v.code(id), "4", "4")).About.ID
			v.Settle()
			v.v01.Cut()
			if c.doseFirst {
				v.v01.Do(doctor, "prescription.administer", doseOf(id, 1))
			}
			v.Advance(time.Minute)
			v.county.Do(pharmacist, actReturnSale, SaleReturn{Sale: sale, Packs: []string{c.returned}, Why: "不打了"})
			v.Advance(time.Minute)
			if !c.doseFirst {
				v.v01.Do(doctor, "prescription.administer", doseOf(id, 1))
			}
			v.v01.Restore()
			v.Settle()
			v.v01.Look(func(r protocol.Reader) error {
				_, lines, err := ReadLines(r, id)
				if err != nil {
					return err
				}
				if lines[0].State != c.want {
					t.Errorf("the line is %s, want %s", lines[0].State, c.want)
				}
				return nil
			})
		})
	}
}
