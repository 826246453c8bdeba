package chart

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

// The values of Taking.Use.
const (
	useLongTerm = "long-term"
	UseCourse   = "course"
)

func useOf(o summary.Order) string {
	if o.LongTerm {
		return useLongTerm
	}
	return UseCourse
}

// placeInSummary sets what a new entry replaces, and whether it is long-term. Use is not supply: a hand-out replaces the
// earlier supplies, but only those stops and changes that its prescriber had seen, which the caller lists in Replaces.
// The caller sets Use if it knows that the supply is a course, or repeats an entry.
func (t *MedicationStatement) placeInSummary(d *care.Deed) error {
	use, err := MedicineUse(d, t)
	if err != nil {
		return err
	}
	s, err := SummaryOf(d, t.Person, summary.Medicine)
	if err != nil {
		return err
	}
	use.Order.Prescription = t.Because.ID
	e, _ := s.Find(summary.Medicine, use.Key)
	chronic, err := t.treatsChronicDisease(d)
	if err != nil {
		return err
	}
	continued, course := false, t.Use == UseCourse
	for _, earlier := range e.Current {
		supply := !earlier.Stored && !earlier.Reported()
		agrees := earlier.Holds() && (supply || earlier.Order.Equal(use.Order))
		seen := slices.Contains(t.Replaces, earlier.ID)
		if supersedes(&use, earlier) && (agrees || seen || t.Because.IsZero()) {
			if !seen {
				t.Replaces = append(t.Replaces, earlier.ID)
			}
			lapsed := !chronic && earlier.RanOut(s.Today) && earlier.NeedsReview(s.Today)
			continued = continued || continuesLongTerm(&use, earlier) && !lapsed
			ordered := !supply && earlier.Holds() && !earlier.RanOut(s.Today) && earlier.Order.Days >= use.Order.Days
			outside := supply && earlier.Holds() && earlier.Order.Prescription == ""
			ordered = ordered || outside && daysThrough(s.Today, earlier.Until) >= use.Order.Days
			course = course || ordered && !earlier.Order.LongTerm // supplying a hospital's course does not prolong it
		}
	}
	use.Order.LongTerm = continued || use.Order.LongTerm && !course
	if t.Because.IsZero() { // it is no supply, so its days are those of its use
		use.Order.LongTerm = t.Days == 0 || t.Use == useLongTerm
	}
	t.Use = useOf(use.Order)
	return nil
}

// treatsChronicDisease reports whether even a week of the medicine starts a long-term use. Such a medicine may have
// been bought elsewhere for any length of time, so only a clinician ends it.
func (t *MedicationStatement) treatsChronicDisease(r protocol.Reader) (bool, error) {
	week := *t
	week.Days = 7
	use, err := MedicineUse(r, &week)
	return use.Order.LongTerm, err
}

// AdjustedUse is the decision to take a medicine in use with another dose or frequency. It needs no new supply: what the
// patient has lasts longer or shorter, and a course keeps its last day.
func AdjustedUse(r protocol.Reader, e *summary.Entry, to Dosage) (summary.Statement, error) {
	t := MedicationStatement{Person: e.Person, Dosage: to, Name: e.Name}
	if to.Medicine == "" {
		t.Amount = strings.TrimSpace(to.DoseRange() + " " + e.Order.Unit)
	}
	if to.Dose == e.Order.Dose && to.DoseMin == e.Order.DoseMin {
		t.Amount = e.Order.Amount
	}
	use, err := MedicineUse(r, &t)
	if err != nil {
		return summary.Statement{}, err
	}
	s := e.Decide(summary.Active, "")
	s.Order = use.Order
	s.Order.LongTerm, s.Order.Prescription = e.Order.LongTerm, e.Order.Prescription
	if s.Order.LongTerm {
		s.Until = stretchedSupply(care.Today(r), e.Until, dailyDose(e.Order), dailyDose(s.Order))
	}
	return s, nil
}

// dailyDose is zero if the order has none.
func dailyDose(o summary.Order) float64 {
	dose, _ := o.Dose.Float()
	often, known := FrequencyOf(o.Often)
	if !known || o.AsNeeded {
		return 0
	}
	return dose * float64(often.Times) / float64(often.Days)
}

func stretchedSupply(today time.Time, until string, before, after float64) string {
	last, err := time.Parse(time.DateOnly, until)
	if err != nil {
		return until
	}
	left := last.Sub(today).Hours()/24 + 1
	if left <= 0 || before == 0 || after == 0 {
		return until
	}
	return today.AddDate(0, 0, int(left*before/after)-1).Format(time.DateOnly)
}
