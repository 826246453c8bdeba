package rx

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// Where the person was.
const (
	Here   = "here"
	Online = "online"
)

// FeeOf is what the medicines cost.
func FeeOf(p *chart.Prescription) (sum care.Fen) {
	for i := range p.Lines {
		sum += LineFee(&p.Lines[i])
	}
	return sum
}

// LineFee is what a line's quantity costs.
func LineFee(l *chart.PrescriptionLine) care.Fen { return OrderedLine(l).Fen }

// Find reads a prescription without its state. It refuses one that is not there.
func Find(r protocol.Reader, id care.ID) (chart.Prescription, protocol.Record, error) {
	p, rec, err := care.Read(r, chart.PrescriptionKind, id)
	if errors.Is(err, protocol.ErrNotFound) || !id.Valid() {
		err = protocol.Refuse("not-found", "没有找到这张处方")
	}
	return p, rec, err
}

// Save writes a prescription.
func Save(d *care.Deed, id care.ID, p *chart.Prescription) error {
	s, err := chart.SummaryOf(d, p.Person, summary.Medicine)
	if err != nil {
		return err
	}
	if err := MarkSeen(d, p, &s); err != nil {
		return err
	}
	return care.Put(d, chart.PrescriptionKind, id, p)
}

// OfNote lists the prescriptions that were written from a visit note, newest first.
func OfNote(r protocol.Reader, person, note care.ID) (out []Case, err error) {
	q := chart.PrescriptionsByPerson.For(person).NewestFirst()
	visit, err := care.ReadOrNone(care.Unmasked(r), chart.VisitNoteKind, note)
	if _, unreadable := protocol.AsRefusal(err); err != nil && !unreadable {
		return nil, err
	}
	if !visit.At.IsZero() { // so that the cost does not grow with the patient's history
		q.From = visit.At.Add(-NoteValidity)
	}
	return ReadCases(r, q, func(c *Case) bool { return c.Note == note })
}

// ReadCases lists the prescriptions that a query finds. If wanted is not nil, it picks them before their state is read.
func ReadCases(r protocol.Reader, q protocol.Query, wanted func(*Case) bool) (out []Case, _ error) {
	found, err := care.All(r, chart.PrescriptionKind, q)
	if err != nil {
		return nil, err
	}
	for i := range found {
		c := Case{Prescription: found[i].Value, ID: found[i].Ref.ID, Rec: found[i].Record}
		if wanted != nil && !wanted(&c) {
			continue
		}
		if err := LoadState(r, &c); err != nil {
			return nil, err
		}
		out = append(out, c)
	}
	return out, nil
}

// Limits of law (处方管理办法 6, 18, 19; 长期处方管理规范 12; 互联网诊疗管理办法 19).
const (
	MaxLines        = 5  // medicines on one prescription
	UsualDays       = 7  // that it lasts
	UrgentDays      = 3  // of an emergency
	MaxDays         = 84 // of a chronic illness that is stable, with a reason
	MaxValidDays    = 3  // days until it is void
	SmallChildYears = 6  // years below which nobody prescribes online without a children's doctor
	Paediatrics     = "07"
)

// LineIndex finds a medicine's line, or gives -1.
func LineIndex(p *chart.Prescription, medicine care.ID) int {
	return slices.IndexFunc(p.Lines, func(l chart.PrescriptionLine) bool { return l.Medicine == medicine })
}

// NoteValidity is how long after a visit its doctor still prescribes out of its note.
const NoteValidity = 3 * 24 * time.Hour
