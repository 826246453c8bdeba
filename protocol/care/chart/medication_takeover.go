package chart

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol/care"
)

// A station that dispenses from the sheet alone cannot see the patient's earlier entries. The county therefore does for
// its supply what startTaking does at other sites.

// takeOverEarlier continues each Detached entry from the earlier ones. It changes m.records, and gives the IDs of those
// that must be written.
func (m *medicationList) takeOverEarlier() map[care.ID]bool {
	changed := map[care.ID]bool{}
	detached := func(f care.Found[MedicationStatement]) bool { return f.Value.Detached }
	if !slices.ContainsFunc(m.records, detached) {
		return changed
	}
	m.records = slices.Clone(m.records)
	slices.SortStableFunc(m.records, func(a, b care.Found[MedicationStatement]) int { return a.Value.At.Compare(b.Value.At) })
	for i := range m.records {
		t := &m.records[i].Value
		if !t.Detached {
			continue
		}
		t.Detached, changed[m.records[i].Ref.ID] = false, true
		first, err := time.Parse(time.DateOnly, t.From)
		if err != nil {
			continue
		}
		for _, f := range predecessors(t, first, m.records[:i]) {
			t.continueFrom(&f.Value, first)
			if t.absorbSupply(&f.Value, first) {
				changed[f.Ref.ID] = true
			}
		}
	}
	return changed
}

// predecessors are the entries that ran on t's first day, or else the last one if no doctor has stopped it. An entry
// that runs at another dosage, and that t does not replace, is disputed or taken beside t.
func predecessors(
	t *MedicationStatement, first time.Time, earlier []care.Found[MedicationStatement],
) (running []*care.Found[MedicationStatement]) {
	var last *care.Found[MedicationStatement]
	for i := range earlier {
		e := &earlier[i].Value
		replaced := slices.Contains(t.Replaces, cmp.Or(e.Statement, earlier[i].Ref.ID))
		related := replaced || t.sameMedicine(e)
		recent := e.Until >= first.AddDate(0, 0, -maxLapseDays).Format(time.DateOnly)
		switch {
		case !related, !recent, !e.Supplied():
		case !e.runsOn(t.From):
			last = &earlier[i]
		case replaced, t.sameDosage(e):
			running = append(running, &earlier[i])
		}
	}
	if running != nil || last == nil {
		return running
	}
	if stopped := last.Value.Ended != "" && last.Value.Ended != takingRenewed; stopped {
		return nil
	}
	return append(running, last)
}

func (t *MedicationStatement) runsOn(day string) bool { return t.Ended == "" && t.Until >= day }

func (t *MedicationStatement) sameDosage(o *MedicationStatement) bool {
	dosage := t.Dosage
	dosage.Days = o.Days
	return dosage == o.Dosage
}

// absorbSupply ends an equal supply that still ran on t's first day, and reports whether it did. What is left of a
// long-term medicine prolongs t; a course lasts to the later of the two last days.
func (t *MedicationStatement) absorbSupply(earlier *MedicationStatement, first time.Time) bool {
	supply := earlier.Statement == "" && earlier.Because.Kind == KindPrescription
	if !supply || !t.Supplied() || !earlier.runsOn(t.From) || !t.sameDosage(earlier) {
		return false
	}
	if t.Ended == "" {
		until := earlier.Until
		if t.Use == useLongTerm && until != forGood {
			until = first.AddDate(0, 0, daysThrough(t.From, until)+t.Days+t.Surplus-1).Format(time.DateOnly)
		}
		t.Until = max(t.Until, until)
	}
	earlier.Planned = earlier.Until // for a return of t
	earlier.Until, earlier.Ended = first.AddDate(0, 0, -1).Format(time.DateOnly), takingRenewed
	return true
}
