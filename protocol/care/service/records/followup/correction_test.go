package followup_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

func TestVoidingKeepsReadingsThatAnotherVisitShares(t *testing.T) {
	f := setUp(t)
	id := f.enrol("anna", 60, htn, dm)
	for _, day := range []int{0, -3} {
		void := func(visit care.ID, want vitalsigns.DayValues) {
			t.Helper()
			f.station.Do(doctor, "followup.void", form{"visit": visit, "note": "mistyped"})
			f.station.Look(func(r protocol.Reader) error {
				got, err := vitalsigns.ValuesOfDay(r, id, time.Date(2030, 1, 7+day, 0, 0, 0, 0, care.Zone))
				if got != want {
					t.Errorf("day %d: %+v, want %+v", day, got, want)
				}
				return err
			})
		}
		first := f.visit(id, day, "systolic=130/80 randomGlucose=6.5 weight=63")
		second := f.visit(id, day, "systolic=130/80 randomGlucose=6.5 weight=64")
		want := vitalsigns.DayValues{Systolic: "130", Diastolic: "80", OtherGlucose: "6.5", Weight: "64"}
		void(first.ID, want)
		third := f.visit(id, day, "systolic=130/80 randomGlucose=5.6 weight=64")
		want.OtherGlucose = "5.6"
		void(second.ID, want)
		void(third.ID, vitalsigns.DayValues{})
	}
}
