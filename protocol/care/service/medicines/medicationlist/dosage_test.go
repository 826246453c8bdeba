package medicationlist

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/summary"
)

func noted(s *caretest.Site, in Noted) (id care.ID, t chart.MedicationStatement) {
	in.Person = granny
	id = s.Do(doctor, "taking.note", in).About.ID
	s.Look(func(r protocol.Reader) (err error) {
		t, err = find(r, id)
		return err
	})
	return id, t
}

func TestRemindersFollowEveryChangeOfFrequency(t *testing.T) {
	_, v01 := village(t)
	for _, name := range []string{"缬沙坦", "华法林"} { // in the catalogue, and outside it
		for _, f := range chart.FrequencyChoices() {
			id, _ := noted(v01, Noted{Name: name, Dose: "40", Often: "tid"})
			v01.Do(herself, "taking.remind", Wish{id, "early"})
			_, got := noted(v01, Noted{Name: name, Dose: "40", Often: f.Code})
			if want := got.DoseTimes(-1); !slices.Equal(got.Times, want) {
				t.Errorf("%s %s: reminded at %v, want %v", name, f.Code, got.Times, want)
			}
		}
	}
}

func TestStoredTimesOfAnotherFrequencyAreIgnored(t *testing.T) {
	stored := chart.MedicationStatement{Dosage: chart.Dosage{Often: "qd"}, Times: []string{"07:00", "11:00", "17:00"}}
	if got := stored.Reminders(); !slices.Equal(got, []string{"07:00"}) {
		t.Errorf("reminded at %v", got)
	}
}

func TestANotedDoseIsInTheChosenUnit(t *testing.T) {
	_, v01 := village(t)
	oneTablet := map[string]protocol.Decimal{"": "80", "mg": "80", "g": "0.08", "μg": "80000", "片": "1"}
	for _, unit := range append([]string{""}, handover.DoseUnits...) {
		in := Noted{Person: granny, Name: "缬沙坦", Dose: oneTablet[unit], Unit: unit, Often: "qd"}
		if in.Dose == "" {
			in.Dose = "1"
			v01.Refused("unit-unknown", doctor, "taking.note", in)
		} else if _, got := noted(v01, in); got.Dose != "80" || got.Amount != "1 片" {
			t.Errorf("%s %s is stored as %s mg, %s", in.Dose, unit, got.Dose, got.Amount)
		}
	}
}

func TestARenewalKeepsRemindersAndDoseDays(t *testing.T) {
	for often, gaps := range map[string][]int{"qw": {3, 26, 40}, "biw": {2, 40}, "qod": {3, 28}, "qd": {40}} {
		w, v01 := village(t)
		in := Noted{Name: "缬沙坦", Dose: "80", Often: often, Days: 28}
		id, first := noted(v01, in)
		v01.Do(herself, "taking.remind", Wish{id, "early"})
		for _, gap := range gaps {
			w.Advance(time.Duration(gap) * 24 * time.Hour)
			_, got := noted(v01, in)
			if !slices.Equal(got.Times, first.DoseTimes(-1)) {
				t.Errorf("%s after %d days: reminded at %v", often, gap, got.Times)
			}
			first.Until = got.Until
			for n := range 7 {
				if day := w.Now().In(care.Zone).AddDate(0, 0, n).Format(time.DateOnly); onDay(&got, day) != onDay(&first, day) {
					t.Errorf("%s after %d days: %s has changed", often, gap, day)
				}
			}
		}
		w.Advance(150 * 24 * time.Hour)
		if _, got := noted(v01, in); got.Times != nil || got.Cycle != "" {
			t.Errorf("a new course inherits %+v", got)
		}
	}
}

func TestADispensedFormulaIsNotCalledUnchecked(t *testing.T) {
	for _, prescription := range []care.ID{"", "rx"} {
		u := use{Statement: &summary.Statement{Name: "中药", Order: summary.Order{Prescription: prescription}}}
		if note := u.nameCell().Note; (note == "") != (prescription != "") {
			t.Errorf("an entry from %q is marked %q", prescription, note)
		}
	}
}
