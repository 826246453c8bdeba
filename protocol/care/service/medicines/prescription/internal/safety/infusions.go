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
func (c *Check) otherInfusions() (out []chart.Dosage) {
	if !hasInfusion(c.Case) {
		return nil
	}
	lines := slices.Clone(c.running)
	for i := range c.Waiting {
		lines = append(lines, c.Waiting[i].Lines...)
	}
	for _, l := range lines {
		if intravenous(l) {
			out = append(out, l.Dosage)
		}
	}
	return out
}

func hasInfusion(c *rx.Case) bool { return slices.ContainsFunc(c.Lines, intravenous) }

// runningInfusions lists the lines that were handed out on the person's other infusion prescriptions, and still run.
func runningInfusions(r protocol.Reader, c *rx.Case) (out []chart.PrescriptionLine, _ error) {
	if !hasInfusion(c) {
		return nil, nil
	}
	q := chart.PrescriptionsByPerson.For(c.Person).Since(r.Now().AddDate(0, 0, -rx.MaxValidDays-rx.MaxDays))
	others, err := rx.ReadCases(r, q, func(other *rx.Case) bool { return other.ID != c.ID && hasInfusion(other) })
	if err != nil {
		return nil, err
	}
	for _, other := range others {
		if other.State != medicationrequest.Handed {
			continue
		}
		f, err := rx.ReadSupply(r, &other)
		if err != nil {
			return nil, err
		}
		stops, err := rx.StoppedInjections(r, &other)
		if err != nil {
			return nil, err
		}
		out = append(out, runningLines(&f, stops, rx.DayOf(r.Now()))...)
	}
	return out, nil
}

// runningLines counts a line's days from the hand-out. One that was stopped or returned counts only on the day of a dose.
func runningLines(f *rx.Fulfilment, stops []care.ID, today string) (out []chart.PrescriptionLine) {
	for i := range f.Balance.Lines {
		l := &f.Balance.Lines[i]
		stopped := f.Holds[i] == rx.HoldPositive || stops[i] != "" || rx.StopsLine(l.Ended)
		withinDays := today < rx.DayOf(f.Balance.First.At.AddDate(0, 0, max(l.Days, 1)))
		givenToday := l.Given > 0 && rx.DayOf(l.GivenAt) == today
		if !stopped && l.InHand() > 0 && withinDays || givenToday {
			out = append(out, l.PrescriptionLine)
		}
	}
	return out
}
