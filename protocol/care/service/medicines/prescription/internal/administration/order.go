package administration

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// Order is a prescription with all that has become of it, as of the day on which it was read.
type Order struct {
	rx.Fulfilment
	Stops    []care.ID // as rx.StoppedInjections gives them; nil once every line has gone out
	Regimens []Regimen
}

// ReadOrder reads a prescription's hand-outs, holds, skin tests and doses.
func ReadOrder(r protocol.Reader, c *rx.Case) (o Order, err error) {
	if o.Fulfilment, err = rx.ReadFulfilment(r, c); err != nil {
		return o, err
	}
	notHanded := func(l rx.LineBalance) bool { return l.Handed == 0 }
	if o.Balance.First.At.IsZero() || slices.ContainsFunc(o.Balance.Lines, notHanded) {
		if o.Stops, err = rx.StoppedInjections(r, c); err != nil {
			return o, err
		}
	}
	groups := regimenGroups(c, o.Holds)
	if len(groups) == 0 {
		return o, nil
	}
	history, err := readHistory(r, c, c.At.AddDate(0, 0, -1))
	if err != nil {
		return o, err
	}
	ending, err := care.PatientEnding(r, c.Person, nil)
	if err != nil {
		return o, err
	}
	for _, group := range groups {
		g := o.regimen(group, &history, ending.Cause)
		if g.unused, err = g.saleToReturn(r, c, o.Balance, group); err != nil {
			return o, err
		}
		if o.Balance.First.Site == r.Site() {
			g.toReturn = g.unused
		}
		o.Regimens = append(o.Regimens, g)
	}
	return o, nil
}

// ReadRegimens is the Regimens of ReadOrder. It reads no hand-out for the many prescriptions that have none.
func ReadRegimens(r protocol.Reader, c *rx.Case) ([]Regimen, error) {
	holds, err := rx.ReadHolds(r, c)
	if err != nil {
		return nil, err
	}
	if len(regimenGroups(c, holds)) == 0 {
		return nil, nil
	}
	o, err := ReadOrder(r, c)
	return o.Regimens, err
}

// findRegimens is ReadRegimens with the prescription. It refuses one that is not there.
func findRegimens(r protocol.Reader, id care.ID) (rx.Case, []Regimen, error) {
	c, err := rx.Read(r, id)
	if err != nil {
		return c, nil, err
	}
	regimens, err := ReadRegimens(r, &c)
	return c, regimens, err
}

// regimenGroups lists the lines of each regimen: what staff inject, and whatever else has to do with a skin test.
func regimenGroups(c *rx.Case, holds []rx.Hold) (groups [][]int) {
	for i := range c.Lines {
		l, group := &c.Lines[i], rx.GroupOf(&c.Prescription, i)
		if group[0] == i && (rx.GivenByStaff(l) || l.Test != "" || holds[i] != rx.NoHold) {
			groups = append(groups, group)
		}
	}
	return groups
}

// history is what a prescription's regimens take from the patient's records.
type history struct {
	tests []care.Found[chart.SkinTest]
	doses []care.Found[medicationadministration.Administration]
}

func readHistory(r protocol.Reader, c *rx.Case, dosesFrom time.Time) (h history, err error) {
	if h.tests, err = chart.SkinTestsOf(r, c.Person); err != nil {
		return h, err
	}
	h.doses, err = rx.DosesOf(r, c.Person, c.ID, dosesFrom)
	return h, err
}

func (o *Order) regimen(group []int, h *history, left care.EndingCause) Regimen {
	g := Regimen{Hold: o.Holds[group[0]], Dispensed: o.Balance.First.At, left: left}
	for _, i := range group {
		g.add(&o.Balance.Lines[i], o.Remainder != nil && o.Remainder[i] > 0)
	}
	if g.Dispensed.IsZero() {
		g.stoppedBy = o.Stops[group[0]]
		g.stopped = g.stoppedBy != ""
	}
	for _, t := range h.tests {
		if g.Has(t.Value.Medicine) && (t.Value.Prescription == o.ID || rx.StoppedBy(o.Case, &t.Value)) {
			g.Tests = append(g.Tests, t)
		}
	}
	for _, dose := range h.doses {
		if g.Has(dose.Value.Medicine) {
			g.Doses = append(g.Doses, dose)
		}
	}
	return g
}
