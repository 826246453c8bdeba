package medicationlist

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
)

// factAccepted marks the statement that a doctor continues a medicine despite an alert (FHIR DetectedIssue.mitigation).
const factAccepted summary.Fact = "accepted-alert"

const (
	severeEGFR    = 30  // mL/min/1.73 m², KDIGO G4. Falling below it is news although the same rule applied above it
	pregnancyDays = 300 // for which an acceptance covers a pregnancy, so that it does not cover the next
)

// checker checks the medicines in use against the rest of the summary. Without a judge it finds nothing.
type checker struct {
	judge    func(protocol.Reader, chart.Course, []*summary.Statement) ([]chart.Finding, error)
	approval func(protocol.Reader, summary.Order, *chart.Finding) (approved protocol.HLC, covered int, _ error)
}

// alert is a serious finding against medicines in use.
type alert struct {
	chart.Finding
	orders    []*summary.Statement
	key       string // the same after a renewal, or another result that says the same
	pregnancy bool
	accepted  bool // set by currentAlerts
}

func (a alert) concerns(o *summary.Statement) bool {
	return slices.ContainsFunc(a.orders, func(own *summary.Statement) bool { return own.Key == o.Key })
}

func (a alert) among(all []alert) bool {
	return slices.ContainsFunc(all, func(b alert) bool { return a.key == b.key })
}

// sources are the records that the alert discloses.
func (a alert) sources() []care.FactSource {
	sources := slices.Clone(a.Basis)
	for _, o := range a.orders {
		sources = append(sources, chart.StatementSource(o))
	}
	return sources
}

func (a alert) protected() bool {
	return slices.ContainsFunc(a.sources(), func(s care.FactSource) bool { return s.Protected })
}

// patient is one person's unmasked chart, ready for the judge.
type patient struct {
	checker
	r      protocol.Reader
	roster []care.Service
	course chart.Course
}

func (k checker) patient(r protocol.Reader, roster []care.Service, person care.ID) (*patient, error) {
	facts, err := chart.FactsOf(r, roster, person)
	if err != nil {
		return nil, err
	}
	who, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	return &patient{k, care.Unmasked(r), roster, facts.Course(person, &who)}, nil
}

// atApproval is the chart as it stood when a prescription was approved.
func (p *patient) atApproval(prescription care.ID, at protocol.HLC) (*patient, error) {
	written, err := p.r.Get(chart.PrescriptionKind.Ref(prescription))
	then := asOf{Reader: p.r, before: at}
	switch {
	case err == nil:
		then.known = *written.Head()
	case !errors.Is(err, protocol.ErrNotFound):
		return nil, fmt.Errorf("read an approved prescription: %w", err)
	}
	return p.patient(then, p.roster, p.course.Person)
}

func (p *patient) orders() (out []*summary.Statement) {
	for _, u := range usesIn(&p.course.Facts.Summary) {
		if !u.Held { // it is not on the list, so nobody could decide about it there
			out = append(out, u.Statement)
		}
	}
	return out
}

func (p *patient) alerts(orders []*summary.Statement) (out []alert, _ error) {
	if p.judge == nil {
		return nil, nil
	}
	found, err := p.judge(p.r, p.course, orders)
	if err != nil {
		return nil, fmt.Errorf("check the medicines in use: %w", err)
	}
	facts := &p.course.Facts
	for _, f := range found {
		a := alert{Finding: f, pregnancy: p.course.Pregnant && slices.Contains(f.Basis, facts.Pregnancy.Source)}
		var keys []string
		for _, line := range f.Lines {
			a.orders, keys = append(a.orders, orders[line]), append(keys, orders[line].Key)
		}
		sorting.Sort(keys)
		if ofOneMedicine := len(slices.Compact(keys)) < len(f.Lines); ofOneMedicine {
			continue // its two orders are disputed, or meant to be taken together
		}
		if f.Code == "dose-high" {
			keys = append(keys, string(a.orders[0].Order.Dose), a.orders[0].Order.Often)
		}
		severe := slices.Contains(f.Basis, facts.EGFR.Source) && facts.EGFR.Value < severeEGFR
		a.key = string(summary.DerivedID("alert", string(f.Code), f.Rule, fmt.Sprint(keys, f.Args, severe)))
		if !a.among(out) {
			out = append(out, a)
		}
	}
	return out, nil
}

// openAlerts lists the alerts that no doctor has accepted.
func (k checker) openAlerts(r protocol.Reader, roster []care.Service, person care.ID, s *summary.Summary) ([]alert, error) {
	all, err := k.currentAlerts(r, roster, person, s)
	return slices.DeleteFunc(all, func(a alert) bool { return a.accepted }), err
}

// currentAlerts reads no further if s has no medicine.
func (k checker) currentAlerts(r protocol.Reader, roster []care.Service, person care.ID, s *summary.Summary) ([]alert, error) {
	if len(s.Medicines) == 0 && !s.Withholds(summary.Medicine) {
		return nil, nil
	}
	p, err := k.patient(r, roster, person)
	if err != nil {
		return nil, err
	}
	all, err := p.alerts(p.orders())
	if err != nil {
		return nil, err
	}
	for i := range all {
		if all[i].accepted, err = p.accepted(all[i]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (p *patient) accepted(a alert) (bool, error) {
	stored, err := care.RecordsOf(p.r, chart.StatementKind, p.course.Person)
	if err != nil {
		return false, err
	}
	for i := range stored {
		s := &stored[i].Value
		if s.Fact == factAccepted && s.Key == a.key && !s.RanOut(p.course.Facts.Summary.Today) {
			return true, nil
		}
	}
	for _, o := range a.orders {
		accepted, err := p.prescribedDespite(a, o)
		if err != nil {
			return false, err
		}
		if accepted {
			return true, nil
		}
	}
	return false, nil
}

// prescribedDespite reports whether the reason on an order's prescription covers an alert. Its review keeps only codes,
// so the alert must also have stood at the time: a second allergy or interaction has the code of the first. If more stood
// than were approved, one was still at an offline station, and none is covered.
func (p *patient) prescribedDespite(a alert, order *summary.Statement) (bool, error) {
	approved, covered, err := p.approval(p.r, order.Order, &a.Finding)
	if err != nil {
		return false, err
	}
	if covered == 0 {
		return false, nil
	}
	then, err := p.atApproval(order.Order.Prescription, approved)
	if err != nil {
		return false, err
	}
	orders := then.orders()
	for _, o := range a.orders {
		at, _, err := p.approval(p.r, o.Order, &a.Finding)
		if err != nil {
			return false, err
		}
		if at != 0 && at <= approved {
			orders = append(orders, o)
		}
	}
	stood, err := then.alerts(orders)
	alike := slices.DeleteFunc(stood, func(b alert) bool {
		return b.Code != a.Code || b.protected() != a.protected() || !b.concerns(order)
	})
	return a.among(alike) && len(alike) <= covered, err
}

type acceptInput struct {
	care.AboutPerson
	Alert string `json:"alert"`
	Why   string `json:"why"`
}

// Check implements care.Checked.
func (in acceptInput) Check() error { return needReason(in.Why, "why") }

func (k checker) accept(d *care.Deed, in acceptInput) error {
	p, err := k.patient(d, d.Roster(), in.Person)
	if err != nil {
		return err
	}
	all, err := p.alerts(p.orders())
	if err != nil {
		return err
	}
	at := slices.IndexFunc(all, func(a alert) bool { return a.key == in.Alert })
	if at < 0 {
		return summaryChanged(in.Person)
	}
	return all[at].accept(d, in.Why)
}

// acceptAtCounter is the usealert.AtCounter. An alert that rests on a protected record keeps its task, since the counter
// may not have shown it in full.
func (k checker) acceptAtCounter(d *care.Deed, person, prescription care.ID, why string) error {
	s, err := chart.SummaryOf(d, person, summary.Medicine)
	if err != nil {
		return err
	}
	open, err := k.openAlerts(d, d.Roster(), person, &s)
	if err != nil {
		return err
	}
	handedOut := func(o *summary.Statement) bool { return o.Order.Prescription == prescription }
	for _, a := range open {
		if a.protected() || !slices.ContainsFunc(a.orders, handedOut) {
			continue
		}
		if err := a.accept(d, why); err != nil {
			return err
		}
	}
	return nil
}

func (a alert) accept(d *care.Deed, why string) error {
	if a.protected() {
		if err := needOpeningOf(d, a.orders[0].Person); err != nil {
			return err
		}
	}
	s := summary.Statement{Person: a.orders[0].Person, Fact: factAccepted, Key: a.key, Status: summary.Active}
	s.Protected, s.Detail = a.protected(), strings.TrimSpace(why)
	if a.pregnancy {
		s.Until = care.Today(d).AddDate(0, 0, pregnancyDays).Format(time.DateOnly)
	}
	// The acceptance of a course does not cover the next one.
	for _, o := range a.orders {
		if !o.Order.LongTerm && o.Until != "" {
			s.Until = min(cmp.Or(s.Until, o.Until), o.Until)
		}
	}
	_, err := chart.RecordStatement(d, s)
	return err
}
