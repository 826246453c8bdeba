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
	"xiangyi/protocol/care/screen"
)

// A line overrules the stops and other doses of its medicine that its prescriber was shown. Any other one overrules the
// line, which then needs a reason to go out.

const (
	CodeRestarted protocol.Code = "medicine-restarted"
	CodeOverruled protocol.Code = "order-overruled"
)

// ListedLine is what a summary now says of a line's medicine, except for orders that are taken beside the line. It is
// zero for a herb.
type ListedLine struct {
	Use             summary.Statement // the line itself, without its prescription
	Equal, Contrary []*summary.Statement

	entry summary.Entry
}

// ReadListed finds a line's medicine in a summary. It reads only the catalogue.
func ReadListed(r protocol.Reader, prescription care.ID, s *summary.Summary, l *chart.PrescriptionLine) (out ListedLine, err error) {
	if l.Herb {
		return out, nil
	}
	if out.Use, err = chart.MedicineUse(r, &chart.MedicationStatement{Dosage: l.Dosage, Name: l.Name}); err != nil {
		return out, err
	}
	use := out.Use
	use.Order.Prescription = prescription
	out.entry, _ = s.Find(summary.Medicine, use.Key)
	for _, current := range out.entry.Current {
		switch {
		case use.Beside(current):
		case current.Holds() && current.Order.Equal(use.Order):
			out.Equal = append(out.Equal, current)
		default:
			out.Contrary = append(out.Contrary, current)
		}
	}
	if stop := out.entry.StopBeforeSingleDoses(); stop != nil {
		out.Contrary = append(out.Contrary, stop)
	}
	return out, nil
}

// MarkSeen records in each line what it overrules. The prescription's page shows that before it is signed.
func MarkSeen(r protocol.Reader, p *chart.Prescription, s *summary.Summary) error {
	p.Reconciled = true
	for i := range p.Lines {
		listed, err := ReadListed(r, "", s, &p.Lines[i])
		if err != nil {
			return err
		}
		var ids []string
		for _, statement := range listed.Contrary {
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
	listed, err := ReadListed(r, h.Prescription, &s, l)
	for _, statement := range listed.Contrary {
		if PrescriberSaw(&p, l, statement) {
			ids = append(ids, statement.ID)
		}
	}
	return ids, err
}

// WhoDecided says who stopped or adjusted a medicine, and when.
func WhoDecided(name string, s *summary.Statement) Said {
	out := Said{Kind: screen.Warn, Args: []any{cmp.Or(name, "医生"), DayOf(s.At)}}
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
