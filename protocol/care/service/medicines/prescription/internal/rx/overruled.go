package rx

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
)

// A line overrules the stops and other doses of its medicine that its prescriber was shown. Any other one overrules the
// line, which then needs a reason to go out.

const (
	CodeRestarted protocol.Code = "medicine-restarted"
	CodeOverruled protocol.Code = "order-overruled"
)

// StatementsOf lists what a summary now says of a line's medicine, except for orders that are taken beside the line.
func StatementsOf(r protocol.Reader, c *Case, s *summary.Summary, l *chart.PrescriptionLine) (equal, contrary []*summary.Statement, _ error) {
	if l.Herb {
		return nil, nil, nil
	}
	use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: l.Dosage, Name: l.Name})
	if err != nil {
		return nil, nil, err
	}
	use.Order.Prescription = c.ID
	e, _ := s.Find(summary.Medicine, use.Key)
	for _, current := range e.Current {
		switch {
		case use.Beside(current):
		case current.Holds() && current.Order.Equal(use.Order):
			equal = append(equal, current)
		default:
			contrary = append(contrary, current)
		}
	}
	if stop := e.StopBeforeSingleDoses(); stop != nil {
		contrary = append(contrary, stop)
	}
	return equal, contrary, nil
}

// MarkSeen records in each line what it overrules. The prescription's page shows that before it is signed.
func MarkSeen(r protocol.Reader, p *chart.Prescription, s *summary.Summary) error {
	p.Reconciled = true
	for i := range p.Lines {
		_, contrary, err := StatementsOf(r, new(Case), s, &p.Lines[i])
		if err != nil {
			return err
		}
		var ids []string
		for _, statement := range contrary {
			ids = append(ids, string(statement.ID))
		}
		p.Lines[i].Overrules = strings.Join(ids, " ")
	}
	return nil
}

// PrescriberSaw goes by the dates for a prescription that is not Reconciled. A site holds its own earlier statements.
func PrescriberSaw(p *chart.Prescription, l *chart.PrescriptionLine, s *summary.Statement) bool {
	if p.Reconciled {
		return slices.Contains(l.Overruled(), s.ID)
	}
	return p.At.After(s.At) && (!s.Stored || s.Site == p.Site)
}

// ReplacedStatements is the Taking.Replaces of a line. Another village's station has the line, but not its prescription.
func ReplacedStatements(r protocol.Reader, h *medicationdispense.Handout, l *chart.PrescriptionLine) (ids []care.ID, _ error) {
	p, err := care.ReadOrNone(r, chart.PrescriptionKind, h.Prescription)
	if err != nil {
		return nil, err
	}
	if p.Person == "" {
		return l.Overruled(), nil
	}
	if at := LineIndex(&p, l.Medicine); at >= 0 && p.Reconciled {
		return p.Lines[at].Overruled(), nil
	}
	s, err := chart.SummaryOf(r, h.Person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	_, contrary, err := StatementsOf(r, (&Case{ID: h.Prescription}), &s, l)
	for _, statement := range contrary {
		if PrescriberSaw(&p, l, statement) {
			ids = append(ids, statement.ID)
		}
	}
	return ids, err
}

// DecisionFindings reports the stops and changes of dose that the lines go against.
func DecisionFindings(r protocol.Reader, c *Case, s *summary.Summary) (out []chart.Finding, _ error) {
	if c.State == medicationrequest.Stopped || c.State == medicationrequest.Void {
		return nil, nil
	}
	for i := range c.Lines {
		l := &c.Lines[i]
		equal, contrary, err := StatementsOf(r, c, s, l)
		if err != nil {
			return nil, err
		}
		// A decision that had seen the hand-out has ended its remainder, but doses in hand can still be injected.
		// A late review must see it too.
		stands := slices.ContainsFunc(equal, func(o *summary.Statement) bool { return o.Order.Prescription == c.ID })
		injecting := GivenByStaff(l) && !CourseOver(l, c.Until(), r.Now())
		if c.State == medicationrequest.Handed && !stands && !injecting && !Unreviewed(c) {
			continue
		}
		for _, other := range contrary {
			if f, matters := c.against(r, i, other); matters {
				out = append(out, f)
			}
		}
	}
	return out, nil
}

// ChangedLines reports for each line whether a doctor has stopped or adjusted its medicine since. It tells a resident to
// ask, and not why.
func ChangedLines(r protocol.Reader, c *Case) ([]bool, error) {
	s, err := chart.SummaryOf(r, c.Person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	changed := make([]bool, len(c.Lines))
	for i := range c.Lines {
		_, contrary, err := StatementsOf(r, c, &s, &c.Lines[i])
		if err != nil {
			return nil, err
		}
		changed[i] = slices.ContainsFunc(contrary, func(other *summary.Statement) bool {
			f, matters := c.against(r, i, other)
			laterSupply := c.State == medicationrequest.Handed && other.Holds() && !other.Reported() && other.At.After(c.At)
			return laterSupply || matters && f.Code == CodeOverruled
		})
	}
	return changed, nil
}

// against grades a line that goes against a statement. Contradicting its own note is serious too, as when the decision
// was made after the draft.
func (c *Case) against(r protocol.Reader, line int, s *summary.Statement) (f chart.Finding, matters bool) {
	supply := s.Holds() && !s.Stored
	courseOver := s.Status == summary.Completed || s.Holds() && !s.Order.LongTerm && s.RanOut(DayOf(r.Now()))
	if s.Reported() || supply || courseOver {
		return f, false
	}
	l, said := &c.Lines[line], WhoDecided(r, s)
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
	case !PrescriberSaw(&c.Prescription, l, s):
		f.Code = CodeOverruled
	case s.Source != chart.VisitNoteKind.Ref(c.Note):
		if s.Advised.IsZero() { // a hospital's stop stays serious
			f.Grade = chart.GradeInfo
		}
	case !s.Holds() && !stoppedAsWritten: // the visit stops one product or dose for another
		return f, false
	}
	return f, true
}

// WhoDecided says who stopped or adjusted a medicine, and when.
func WhoDecided(r protocol.Reader, s *summary.Statement) Said {
	out := Said{Kind: screen.Warn, Args: []any{cmp.Or(care.StaffLabel(r, s.By), "医生"), DayOf(s.At)}}
	switch {
	case s.Holds():
		out.Words, out.Args = "%s已于 %s 将这种药的用法定为：%s", append(out.Args, UsageWords(s.Order))
	case chart.StopReason(s) == "":
		out.Words = "%s已于 %s 停用这种药，未写原因"
	default:
		out.Words, out.Args = "%s已于 %s 停用这种药：%s", append(out.Args, chart.StopReason(s))
	}
	return out
}
