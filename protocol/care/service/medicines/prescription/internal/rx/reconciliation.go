package rx

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

// Reconciliation is a prescription beside the patient's medication list.
type Reconciliation struct {
	*Case
	Listed []ListedLine // one for each line

	deciders map[care.ID]string // the names of those whose decisions a line goes against
}

// ReadReconciliation goes by the filed medication list, with its specially protected entries.
func ReadReconciliation(r protocol.Reader, c *Case) (*Reconciliation, error) {
	s, err := chart.SummaryOf(r, c.Person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	return Reconcile(r, c, &s)
}

// Reconcile goes by a given summary. It reads only the catalogue and the names of staff.
func Reconcile(r protocol.Reader, c *Case, s *summary.Summary) (_ *Reconciliation, err error) {
	m := &Reconciliation{Case: c, Listed: make([]ListedLine, len(c.Lines)), deciders: map[care.ID]string{}}
	for i := range c.Lines {
		if m.Listed[i], err = ReadListed(r, c.ID, s, &c.Lines[i]); err != nil {
			return nil, err
		}
		for _, other := range m.Listed[i].Contrary {
			if isDecision(other) {
				m.deciders[other.By] = care.StaffLabel(r, other.By)
			}
		}
	}
	return m, nil
}

// isDecision is false for what somebody only reported, for a supply, and for a completed course.
func isDecision(s *summary.Statement) bool {
	supply := s.Holds() && !s.Stored
	return !s.Reported() && !supply && s.Status != summary.Completed
}

// Findings reports the stops and changes of dose that the lines go against.
func (m *Reconciliation) Findings(now time.Time) (out []chart.Finding) {
	if m.State == medicationrequest.Stopped || m.State == medicationrequest.Void {
		return nil
	}
	for i := range m.Lines {
		// A decision that had seen the hand-out has ended its remainder, but doses in hand can still be injected.
		// A late review must see it too.
		stands := slices.ContainsFunc(m.Listed[i].Equal, func(o *summary.Statement) bool { return o.Order.Prescription == m.ID })
		injecting := GivenByStaff(&m.Lines[i]) && !CourseOver(&m.Lines[i], m.Until(), now)
		if m.State == medicationrequest.Handed && !stands && !injecting && !Unreviewed(m.Case) {
			continue
		}
		for _, other := range m.Listed[i].Contrary {
			if f, matters := m.against(i, other, now); matters {
				out = append(out, f)
			}
		}
	}
	return out
}

// Changed reports for each line whether a doctor has stopped or adjusted its medicine since. It tells a resident to
// ask, and not why.
func (m *Reconciliation) Changed(today time.Time) []bool {
	changed := make([]bool, len(m.Lines))
	for i := range m.Lines {
		changed[i] = slices.ContainsFunc(m.Listed[i].Contrary, func(other *summary.Statement) bool {
			f, matters := m.against(i, other, today)
			laterSupply := m.State == medicationrequest.Handed && other.Holds() && !other.Reported() && other.At.After(m.At)
			return laterSupply || matters && f.Code == CodeOverruled
		})
	}
	return changed
}

// ChangedLines is Changed for a caller that needs nothing else.
func ChangedLines(r protocol.Reader, c *Case) ([]bool, error) {
	m, err := ReadReconciliation(r, c)
	if err != nil {
		return nil, err
	}
	return m.Changed(care.Midnight(r)), nil
}

// against grades a line that goes against a statement. Contradicting its own note is serious too, as when the decision
// was made after the draft.
func (m *Reconciliation) against(line int, s *summary.Statement, today time.Time) (f chart.Finding, matters bool) {
	courseOver := s.Holds() && !s.Order.LongTerm && s.RanOut(DayOf(today))
	if !isDecision(s) || courseOver {
		return f, false
	}
	l, said := &m.Lines[line], WhoDecided(m.deciders[s.By], s)
	f = chart.Finding{
		Code:  CodeRestarted,
		Grade: chart.GradeNeedsReason,
		Lines: []int{line},
		Words: said.Words,
		Args:  said.Args,
		Basis: []care.FactSource{chart.StatementSource(s)},
	}
	stoppedAsWritten := l.Medicine == s.Order.Medicine && l.Dose == s.Order.Dose && l.Often == s.Order.Often
	switch {
	case !PrescriberSaw(&m.Prescription, l, s):
		f.Code = CodeOverruled
	case s.Source != chart.VisitNoteKind.Ref(m.Note):
		if s.Advised.IsZero() { // a hospital's stop stays serious
			f.Grade = chart.GradeInfo
		}
	case !s.Holds() && !stoppedAsWritten: // the visit stops one product or dose for another
		return f, false
	}
	return f, true
}

// Stops gives for each line the statement by which a doctor has stopped its injection or bag since it was signed, or
// nothing. Such a line is not handed out. After the hand-out, see LineBalance.Ended.
func (m *Reconciliation) Stops() []care.ID {
	stops := make([]care.ID, len(m.Lines))
	if !m.HasSignedInjection() {
		return stops
	}
	for i := range m.Lines {
		l, group := &m.Lines[i], GroupOf(&m.Prescription, i)
		for _, other := range m.Listed[i].Contrary {
			stop := other.Stored && !other.Reported() && other.Status == summary.Stopped
			carrier := other.Solvent() && len(group) > 1
			if !GivenByStaff(l) || !stop || carrier || PrescriberSaw(&m.Prescription, l, other) {
				continue
			}
			for _, j := range group {
				stops[j] = other.ID
			}
		}
	}
	return stops
}

// HasSignedInjection reports whether staff are to give a line, or have been.
func (c *Case) HasSignedInjection() bool {
	signed := c.Pending() || c.State == medicationrequest.Handed
	return signed && slices.ContainsFunc(c.Lines, func(l chart.PrescriptionLine) bool { return GivenByStaff(&l) })
}

// StoppedInjections is Stops. It reads nothing for the many prescriptions without an injection.
func StoppedInjections(r protocol.Reader, c *Case) ([]care.ID, error) {
	none := make([]care.ID, len(c.Lines))
	if !c.HasSignedInjection() {
		return none, nil
	}
	m, err := ReadReconciliation(care.Unmasked(r), c) // a stop names no medicine
	if err != nil {
		return none, forms.UnlessRefusal(err) // the counter's check still warns of the stop
	}
	return m.Stops(), nil
}

// HospitalDoubt is a line's handover.Doubt. A prescription that was written after the hospital's document and awaits
// its hand-out has none: the summary does not hold its order yet.
func (m *Reconciliation) HospitalDoubt(line int) string {
	e := &m.Listed[line].entry
	if e.InDoubt() && (m.State == medicationrequest.Handed || !m.At.After(cmp.Or(e.ReportedStop, e.Questioned).At)) {
		return handover.Doubt(e)
	}
	return ""
}
