package prescription

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
)

// An expert's opinion leaves no report in the summary, so the order that adopts it carries over its last days and the
// source of its stops.

func (o *Order) adoptedOpinion(d *care.Deed, person care.ID) (a handover.Advice, err error) {
	for _, source := range care.Contributions[handover.Source](d.Roster()) {
		if source.Find == nil || !o.Adopts.Valid() {
			continue
		}
		if a, err = source.Find(d, person, o.Adopts); err != nil {
			return a, err
		}
		if a.ID != "" {
			break
		}
	}
	return a, nil
}

// resolveAdopted is resolve for the village's form.
func (o *Order) resolveAdopted(d *care.Deed, person care.ID) ([]decision, error) {
	decided, err := o.resolve(d, d.Actor, person)
	if err != nil {
		return nil, err
	}
	opinion, err := o.adoptedOpinion(d, person)
	for i := range decided {
		c := &decided[i]
		advises := func(l handover.Line) bool { return l.Action == handover.Stop && l.Key == c.Key }
		if !c.Holds() && slices.ContainsFunc(opinion.Lines, advises) {
			c.Advised = opinion.At
		}
	}
	return decided, err
}

// markCourses marks the lines that fill an advised course, unless the doctor has prolonged them. old are the lines that
// the order replaces.
func (o *Order) markCourses(d *care.Deed, p *chart.Prescription, old []chart.PrescriptionLine) error {
	opinion, err := o.adoptedOpinion(d, p.Person)
	for i := range p.Lines {
		l := &p.Lines[i]
		advises := func(a handover.Line) bool {
			course := a.Action == handover.Start && !a.Order.LongTerm
			return course && a.Order.Medicine == l.Medicine && l.Days <= a.Order.Days
		}
		marked := func(was chart.PrescriptionLine) bool {
			return was.Course && was.Medicine == l.Medicine && l.Days <= was.Days
		}
		l.Course = slices.ContainsFunc(opinion.Lines, advises) || slices.ContainsFunc(old, marked)
	}
	return err
}
