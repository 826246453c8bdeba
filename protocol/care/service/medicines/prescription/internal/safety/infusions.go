package safety

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

func intravenous(l chart.PrescriptionLine) bool { return l.Route == rx.Intravenous }

// otherInfusions lists the intravenous lines that count towards a day's volume beside those of c. The medication list
// cannot give them, since it keeps one order for each product.
func otherInfusions(r protocol.Reader, c *rx.Case, waiting []rx.Case) (out []chart.Dosage, _ error) {
	if !slices.ContainsFunc(c.Lines, intravenous) {
		return nil, nil
	}
	lines, err := runningInfusions(r, c)
	if err != nil {
		return nil, err
	}
	for i := range waiting {
		lines = append(lines, waiting[i].Lines...)
	}
	for _, l := range lines {
		if intravenous(l) {
			out = append(out, l.Dosage)
		}
	}
	return out, nil
}

// runningInfusions lists the lines that were handed out on the person's other infusion prescriptions, and still run.
func runningInfusions(r protocol.Reader, c *rx.Case) (out []chart.PrescriptionLine, _ error) {
	found, err := care.All(r, chart.PrescriptionKind, chart.PrescriptionsByPerson.For(c.Person).Since(r.Now().AddDate(0, 0, -rx.MaxValidDays-rx.MaxDays)))
	if err != nil {
		return nil, err
	}
	for i := range found {
		other := rx.Case{Prescription: found[i].Value, ID: found[i].Ref.ID, Rec: found[i].Record}
		if other.ID == c.ID || !slices.ContainsFunc(other.Lines, intravenous) {
			continue
		}
		if err := rx.LoadState(r, &other); err != nil {
			return nil, err
		}
		if other.State != medicationrequest.Handed {
			continue
		}
		lines, err := runningLines(r, &other)
		if err != nil {
			return nil, err
		}
		out = append(out, lines...)
	}
	return out, nil
}

// runningLines counts a line's days from the hand-out. One that was stopped or returned counts only on the day of a dose.
func runningLines(r protocol.Reader, c *rx.Case) (out []chart.PrescriptionLine, _ error) {
	b, err := rx.CaseBalance(r, c)
	if err != nil {
		return nil, err
	}
	toCome, err := linesToCome(r, c)
	if err != nil {
		return nil, err
	}
	today := rx.DayOf(r.Now())
	for i := range b.Lines {
		l := &b.Lines[i]
		listed := slices.ContainsFunc(toCome, func(o chart.PrescriptionLine) bool { return o.Medicine == l.Medicine })
		goesOn := listed && !rx.StopsLine(l.Ended) && l.InHand() > 0
		withinDays := today < rx.DayOf(b.First.At.AddDate(0, 0, max(l.Days, 1)))
		givenToday := l.Given > 0 && rx.DayOf(l.GivenAt) == today
		if goesOn && withinDays || givenToday {
			out = append(out, l.PrescriptionLine)
		}
	}
	return out, nil
}
