package medicationlist

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sides"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
)

// exposure is a supply or dose that went out against another site's stop, or against a fact that raises a serious alert.
type exposure struct {
	order   *summary.Statement
	sides   []care.CrossingSide // the supply or dose first
	stopped bool
	unaware bool // it came after the objection, and nobody answered an alert
}

// onDate reads today's records with an earlier date, on which a course that has since ended was running.
type onDate struct {
	protocol.Reader
	now time.Time
}

// Now implements protocol.Reader.
func (r onDate) Now() time.Time { return r.now }

// readerAt judges a use at its own time. One of the last minute keeps r, which reuses the patient's summary: an onDate
// reads the whole history again.
func readerAt(r protocol.Reader, used time.Time) protocol.Reader {
	if !sides.Late(r, used) && care.StartOfDay(used).Equal(care.Midnight(r)) {
		return r
	}
	return onDate{r, used}
}

// exposures checks each supply that was recorded since a time, or else its latest dose since then.
func (k checker) exposures(r protocol.Reader, roster []care.Service, person care.ID, since protocol.HLC) (out []exposure, _ error) {
	if since == 0 || k.judge == nil {
		return nil, nil
	}
	supplies, err := care.RecordsOf(r, chart.MedicationStatementKind, person)
	if err != nil {
		return nil, err
	}
	doses, err := care.RecordsOf(r, medicationadministration.DoseKind, person)
	if err != nil {
		return nil, err
	}
	doses = slices.DeleteFunc(slices.Clone(doses), func(f care.Found[medicationadministration.Administration]) bool {
		return f.Head().HLC < since || f.Value.Outcome == medicationadministration.DoseOmitted
	})
	sorting.SortFunc(doses, func(a, b care.Found[medicationadministration.Administration]) int {
		return b.Value.Started.Compare(a.Value.Started)
	})
	for i := range supplies {
		x, err := lastUse(r, &supplies[i], doses, since)
		if err != nil {
			return nil, err
		}
		if x == nil {
			continue
		}
		p, err := k.patient(readerAt(r, x.sides[0].At), roster, person)
		if err != nil {
			return nil, err
		}
		if err := x.addObjections(p); err != nil {
			return nil, err
		}
		if sides.Apart(x.sides) {
			out = append(out, *x)
		}
	}
	return out, nil
}

// lastUse begins an exposure with a supply's newest dose, or with the supply. It is nil if neither needs a check.
func lastUse(r protocol.Reader, f *care.Found[chart.MedicationStatement], doses []care.Found[medicationadministration.Administration], since protocol.HLC) (*exposure, error) {
	t := &f.Value
	dose := slices.IndexFunc(doses, func(d care.Found[medicationadministration.Administration]) bool {
		return d.Value.Prescription == t.Because.ID && strings.Contains(d.Value.Name, t.Name)
	})
	if dose >= 0 && doses[dose].Value.Reaction { // it caused the stop and the allergy, and the prescriber is told
		return nil, nil
	}
	if dose < 0 {
		if f.Head().HLC < since || !t.Supplied() {
			return nil, nil
		}
		history, err := r.History(f.Ref)
		if err != nil {
			return nil, err
		}
		if history[0].HLC < since || t.Statement != "" {
			return nil, nil
		}
	}
	order, err := chart.MedicineUse(r, t)
	if err != nil {
		return nil, err
	}
	order.ID, order.Source, order.By, order.At = f.Ref.ID, f.Ref, t.By, t.At
	order.Until, order.Order.Prescription = t.LastDay(), t.Because.ID
	if order.Protected, err = care.IsProtected(r, f.Head()); err != nil {
		return nil, err
	}
	side, err := sides.Of(r, &order)
	if err != nil {
		return nil, err
	}
	x := &exposure{order: &order}
	if dose >= 0 {
		d := &doses[dose]
		side.Site, side.By, side.At, side.Did = d.Head().Site, d.Value.By, d.Value.Started, didAdminister
		x.unaware = !d.Value.Verified
	} else if t.Because.ID != "" {
		x.unaware, err = handedUnverified(r, f.Ref.ID)
	}
	x.sides = []care.CrossingSide{side}
	return x, err
}

// handedUnverified reports whether a supply went out without an answer to an alert. Its ID is the hand-out's and the line.
func handedUnverified(r protocol.Reader, supply care.ID) (bool, error) {
	id := supply[:max(1, strings.LastIndex(string(supply), "."))]
	h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, id)
	return h.Prescription != "" && h.Verified == "", err
}

const didAdminister = "注射或输液"

// addObjections adds the stops and alerts that speak against the use, but none that arose after the course.
func (x *exposure) addObjections(p *patient) error {
	s, used := &p.course.Facts.Summary, x.sides[0]
	var against []*summary.Statement
	// A stop that had seen a supply simply ends it. Its later doses still go against the stop.
	if e, _ := s.Find(summary.Medicine, x.order.Key); used.Did == didAdminister || !e.Replaced(x.order.ID) {
		against = stopsIn(&e)
	}
	others := slices.DeleteFunc(p.orders(), func(o *summary.Statement) bool { return o.Key == x.order.Key })
	alerts, err := p.alerts(append(others, x.order))
	if err != nil {
		return err
	}
	for _, a := range alerts {
		accepted, err := p.accepted(a)
		if err != nil {
			return err
		}
		if !accepted {
			against = append(against, a.against(s, x.order)...)
		}
	}
	against = slices.DeleteFunc(against, func(o *summary.Statement) bool {
		return o.At.After(used.At) && x.order.RanOut(o.At.In(care.Zone).Format(time.DateOnly)) && !x.order.Order.LongTerm
	})
	x.unaware = x.unaware && slices.ContainsFunc(against, func(o *summary.Statement) bool { return o.At.Before(used.At) })
	x.stopped = len(against) > 0 && against[0].Status == summary.Stopped
	x.sides, err = sides.Add(p.r, x.sides, against...)
	return err
}

// against lists the facts and other medicines that the alert holds against an order.
func (a alert) against(s *summary.Summary, order *summary.Statement) []*summary.Statement {
	if !a.concerns(order) {
		return nil
	}
	others := slices.DeleteFunc(slices.Clone(a.orders), func(o *summary.Statement) bool { return o.Key == order.Key })
	return append(others, sides.Against(s, &a.Finding, order)...)
}

func stopsIn(e *summary.Entry) []*summary.Statement {
	return slices.DeleteFunc(slices.Clone(e.Current), func(s *summary.Statement) bool { return s.Status != summary.Stopped })
}

// stopDisputed reports whether one site stopped a medicine that another continued.
func stopDisputed(s *summary.Summary, order *summary.Statement) bool {
	e, _ := s.Find(summary.Medicine, order.Key)
	return e.StopDisputed()
}

func (k checker) exposureSides(l *care.Look, _ care.ID, t care.Task) (out []care.CrossingSide, _ error) {
	all, err := k.exposures(care.Unmasked(l), l.Roster(), t.Person, t.Crossed)
	if len(all) == 0 {
		return nil, err
	}
	for _, x := range all {
		out = append(out, slices.DeleteFunc(x.sides, func(s care.CrossingSide) bool { return slices.Contains(out, s) })...)
	}
	return out, care.NeedChart(l, t.Person)
}

// disputeSides also lists what else speaks against a disputed medicine, so that nobody keeps it without knowing.
func (k checker) disputeSides(l *care.Look, _ care.ID, t care.Task) (out []care.CrossingSide, _ error) {
	s, err := chart.SummaryOf(l, t.Person)
	if err != nil {
		return nil, err
	}
	alerts, err := k.openAlerts(l, l.Roster(), t.Person, &s)
	if err != nil {
		return nil, err
	}
	var against []*summary.Statement
	for _, u := range decisionsIn(&s) {
		if !u.entry.Disputed || u.Reported() {
			continue
		}
		side, err := sides.Of(l, u.Statement)
		if err != nil {
			return nil, err
		}
		side.Choose = &u.buttons(t.Person)[0]
		out = append(out, side)
		for _, a := range alerts {
			against = append(against, a.against(&s, u.Statement)...)
		}
	}
	if !sides.Apart(out) {
		return nil, nil
	}
	if err := care.NeedChart(l, t.Person); err != nil {
		return nil, err
	}
	return sides.Add(l, out, against...)
}
