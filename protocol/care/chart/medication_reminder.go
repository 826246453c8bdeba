package chart

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// doseHours are when a dose is usually due, by frequency. Hourly and three-hourly doses get no reminders.
var doseHours = map[string][]int{
	"qd": {8}, "bid": {8, 18}, "tid": {8, 12, 18}, "qid": {8, 12, 17, 21}, "hs": {21},
	"q12h": {8, 20}, "q8h": {6, 14, 22}, "q6h": {6, 12, 18, 23}, "q4h": {2, 6, 10, 14, 18, 22},
	"qod": {8}, "qw": {8}, "biw": {8}, "tiw": {8}, "4iw": {8}, "5iw": {8}, "6iw": {8},
}

// DoseTimes are the usual times of day ("08:00"), moved by some hours. A dosage without fixed times has none.
func (t *MedicationStatement) DoseTimes(shift int) (out []string) {
	if t.AsNeeded {
		return nil
	}
	for _, hour := range doseHours[t.Often] {
		out = append(out, fmt.Sprintf("%02d:00", min(hour+shift, 23)))
	}
	return out
}

// Reminders are the times at which the person is reminded. They always fit the frequency, although the stored
// Times may be those of the entry that this one replaced.
func (t *MedicationStatement) Reminders() []string {
	if len(t.Times) == 0 {
		return nil
	}
	return t.DoseTimes(t.reminderShift())
}

// reminderShift is the hour earlier or later that the person chose.
func (t *MedicationStatement) reminderShift() int {
	for _, shift := range []int{0, -1, 1} {
		if times := t.DoseTimes(shift); len(times) > 0 && slices.Contains(t.Times, times[0]) {
			return shift
		}
	}
	return 0
}

// continueFrom takes over an earlier entry's reminders and dose days. Weekdays outlast a lapse, since a reminder on
// another day could double a week's methotrexate. Alternate days start anew after one.
func (t *MedicationStatement) continueFrom(earlier *MedicationStatement, today time.Time) {
	if len(earlier.Times) > 0 {
		t.Times = t.DoseTimes(earlier.reminderShift())
	}
	weekly := func(often string) bool {
		f, _ := FrequencyOf(often)
		return f.Days == 7
	}
	unbroken := earlier.Until >= today.AddDate(0, 0, -1).Format(time.DateOnly)
	if weekly(t.Often) && weekly(earlier.Often) || t.Often == earlier.Often && unbroken {
		t.Cycle = cmp.Or(earlier.Cycle, earlier.From)
	}
}
