package prescription

import (
	"cmp"
	"slices"

	"xiangyi/protocol/care"
)

// RenewalForm is the order form of an online renewal whose note is not saved yet. wanted are the entries of the
// medication list that the patient asked for. One that was prescribed here is ticked, and any other fills a row.
func RenewalForm(l *care.Look, person care.ID, wanted []care.Taking) (*OrderForm, error) {
	f := &OrderForm{Remote: true}
	current := Case{Prescription: Prescription{Person: person, Terms: onlineTerms}}
	if err := f.fill(l, &current, &Case{Prescription: Prescription{Formula: newFormula()}}); err != nil {
		return nil, err
	}
	for i := range f.Renew {
		f.Renew[i].Repeat = f.Renew[i].Source.repeatWarning(l.Now(), false) // the open renewal is this one
	}
	var lines []Line
	for i := range wanted {
		t := &wanted[i]
		if at := slices.IndexFunc(f.Renew, func(r Renewable) bool { return r.Medicine == t.Medicine }); at >= 0 {
			f.Renew[at].Requested = true
			continue
		}
		line := Line{Dosage: t.Dosage, Name: t.Name}
		line.Days = min(cmp.Or(line.Days, usualLongDays), mostDays)
		lines = append(lines, line)
	}
	return f, f.addLines(l, lines)
}
