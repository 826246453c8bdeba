package rx

import (
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

const (
	// SettledDays is the shortest supply at another dosage that takes over what is left. A few days at another dose, as
	// of a steroid, keep their own last day.
	SettledDays = 14

	// maxDoseChange bounds the factor between two daily doses. Beyond it, the catalogue's unit has probably changed.
	maxDoseChange = 10
)

// SupplyRun lists, oldest first, the hand-outs that have followed each other without a gap up to plans[current], each
// taking over what was left of the one before. plans are those of PlansLike.
func SupplyRun(plans []care.Found[chart.MedicationStatement], current int) (run []care.Found[chart.MedicationStatement]) {
	next := &plans[current].Value
	for n := range plans {
		t := &plans[n].Value
		if n != current && (t.Ended != PlanRenewed || !takesOver(next, t)) {
			plans = plans[:n] // a doctor stopped what came before, or changed it for a while
			break
		}
		if n >= current {
			next = t
		}
	}
	var supply Supply
	for _, f := range slices.Backward(plans) {
		if f.Value.Because.Kind != chart.KindPrescription {
			continue
		}
		if supply.lastsFor(&f.Value) < DayOf(f.Value.At) {
			run = nil
		}
		supply.Add(&f.Value, DaysHeld(&f.Value))
		run = append(run, f)
	}
	return run
}

func takesOver(next, earlier *chart.MedicationStatement) bool {
	dosage := next.Dosage
	if dosage.Days = earlier.Days; dosage == earlier.Dosage {
		return true
	}
	before, after := dailyDose(earlier), dailyDose(next)
	inProportion := before < after*maxDoseChange && after < before*maxDoseChange
	return inProportion && next.Route == earlier.Route && next.Use == "long-term" && next.Days >= SettledDays
}

// DaysHeld is for how many days an entry's supply counts.
func DaysHeld(t *chart.MedicationStatement) int {
	if t.Use == chart.UseCourse {
		return t.Days
	}
	return t.Days + t.Surplus
}

// dailyDose is zero if the entry has none.
func dailyDose(t *chart.MedicationStatement) float64 {
	dose, _ := t.Dose.Float()
	often, known := chart.FrequencyOf(t.Often)
	if !known || t.AsNeeded || t.Unmeasured {
		return 0
	}
	return dose * float64(often.Times) / float64(often.Days)
}

// Supply adds up the hand-outs of a SupplyRun.
type Supply struct {
	Until string // the last day

	last *chart.MedicationStatement
}

// Add counts a hand-out for some days, which is begun once the earlier ones are used up.
func (s *Supply) Add(t *chart.MedicationStatement, days int) {
	begun := t.At
	if last, err := time.ParseInLocation(time.DateOnly, s.lastsFor(t), care.Zone); err == nil {
		begun = LaterOf(begun, last.AddDate(0, 0, 1))
	}
	s.Until, s.last = DayOf(begun.AddDate(0, 0, days-1)), t
}

// lastsFor is the last day of the supply, if it is taken as next says from the day on which the old dosage ended.
func (s *Supply) lastsFor(next *chart.MedicationStatement) string {
	if s.last == nil {
		return ""
	}
	before, after := dailyDose(s.last), dailyDose(next)
	if before == 0 || after == 0 || s.Until <= s.last.Until {
		return s.Until
	}
	ended, _ := time.Parse(time.DateOnly, s.last.Until)
	until, _ := time.Parse(time.DateOnly, s.Until)
	const rounding = 1e-6
	left := until.Sub(ended).Hours() / 24
	return ended.AddDate(0, 0, int(left*before/after+rounding)).Format(time.DateOnly)
}
