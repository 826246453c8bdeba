package administration_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestAPositiveTestEndsWhatAnotherSiteDispensedMeanwhile(t *testing.T) {
	for _, place := range []care.ID{"v01", "c1"} {
		t.Run(string(place), func(t *testing.T) {
			v := TreatmentRoom(t)
			id := v.ApproveAndChoose(v.Infusion())
			v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinNegative))
			v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: place})
			v.Settle()
			slip := PacksSlip(v.Code(id), "4", "4")
			v.V01.Cut()
			if place == "v01" {
				v.V01.Do(Doctor, counter.ActHandOut, v.V01.AtCounter(Doctor, slip))
				v.County.Do(Pharmacist, ActSkinTest, SkinResult(id, chart.SkinPositive))
			} else {
				v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinPositive))
				v.County.Do(Pharmacist, counter.ActHandOut, v.County.AtCounter(Pharmacist, slip))
			}
			v.V01.Restore()
			v.Settle()
			v.ExpectPlans(1) // the saline
		})
	}
}
