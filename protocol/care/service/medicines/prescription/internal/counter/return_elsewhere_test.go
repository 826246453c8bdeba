package counter_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

func TestAReturnOfTheUnusedVialsStopsTheLineAtACounterThatSawNoDose(t *testing.T) {
	for name, c := range map[string]struct {
		returned  string // of four vials
		doseFirst bool
		want      status.LineState
	}{
		"all unused vials":       {"3", true, status.LineStopped},
		"one vial is kept":       {"2", true, status.LineActive},
		"the kept vial is given": {"3", false, status.LineActive},
	} {
		t.Run(name, func(t *testing.T) {
			v := TreatmentRoom(t)
			id := v.ApproveAndChoose(v.Infusion())
			v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
			v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
			v.Settle()
			sale := v.County.Do(Pharmacist, ActHandOut, v.County.AtCounter(Pharmacist, PacksSlip(v.Code(id), "4", "4"))).About.ID
			v.Settle()
			v.V01.Cut()
			if c.doseFirst {
				v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 1))
			}
			v.Advance(time.Minute)
			v.County.Do(Pharmacist, rx.ActReturnSale, SaleReturn{Sale: sale, Packs: []string{c.returned}, Why: "不打了"})
			v.Advance(time.Minute)
			if !c.doseFirst {
				v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 1))
			}
			v.V01.Restore()
			v.Settle()
			v.V01.Look(func(r protocol.Reader) error {
				_, lines, err := rx.ReadLines(r, id)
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
