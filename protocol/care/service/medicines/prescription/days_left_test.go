package prescription_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestDaysLeftCountOnlyWhatWasHandedOut(t *testing.T) {
	v := TreatmentRoom(t)
	c := v.CaseOf(v.ApproveAndChoose(v.Infusion()))
	expect := func(when string, want int) {
		t.Helper()
		v.V01.Look(func(r protocol.Reader) error {
			left, err := DaysLeft(r, Granny)
			if got := left[Antitoxin]; got != want {
				t.Errorf("%s: %d days left, want %d", when, got, want)
			}
			return err
		})
	}
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(c.ID, chart.SkinNegative))
	v.V01.Do(Doctor, counter.ActCheckout, v.Proposed(c.Note))
	expect("with the first day's supply", 1)
	v.V01.Do(Doctor, "prescription.administer", DoseOf(c.ID, 1))
	v.V01.Do(Doctor, "prescription.administer", DoseOf(c.ID, 2))
	v.Advance(Day)
	expect("on the second day", 0)
	v.V01.Do(Doctor, counter.ActCheckout, v.Proposed(c.Note))
	expect("with the second day's supply", 1)
}

func TestASupplyThatRanOutLongAgoIsNotContinuing(t *testing.T) {
	v := Clinic(t)
	for id, daysAgo := range map[care.ID]int{"late.5": 14, "late.10": 60, "lapsed.5": 15} {
		medicine, dose, _ := strings.Cut(string(id), ".")
		until := rx.DayOf(v.Now().AddDate(0, 0, -daysAgo))
		dosage := chart.Dosage{Medicine: care.ID(medicine), Dose: protocol.Decimal(dose), Days: 28}
		v.V01.Seed(chart.MedicationStatementKind.Ref(id), Granny, &chart.MedicationStatement{Person: Granny, Dosage: dosage, From: until, Until: until})
	}
	var f chart.PatientFacts
	v.V01.Look(func(r protocol.Reader) error { return chart.MedicationFacts(r, Granny, &f) })
	want := []chart.Dosage{{Medicine: "late", Dose: "5", Days: 28}}
	if len(f.Established) != 3 || !slices.Equal(f.Continuing, want) {
		t.Errorf("established %+v, continuing %+v", f.Established, f.Continuing)
	}
}
