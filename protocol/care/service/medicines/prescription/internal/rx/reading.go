package rx

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// Quantity is a number of whole packs if it fills them, and otherwise of pieces. Herbs are in grams, and zero is
// in the unit that was ordered.
type Quantity struct {
	Value  int
	Unit   string
	Pieces int // the same amount in Line.Piece, for sums
}

// LineReading is what has become of a line. Every export is a format of it. PerPack and Piece are always set.
type LineReading struct {
	chart.PrescriptionLine
	Entry  chart.Medicine // in today's catalogue
	State  status.LineState
	Reason care.Coded // may be empty

	Ordered, Dispensed, Returned, Net Quantity // a refund without the goods is no return
}

// ReadingKinds are the kinds of record that can change a reading. Affected says whose.
var ReadingKinds = []protocol.Kind{
	chart.KindPrescription, medicationrequest.KindReview, KindStop, chart.KindSkinTest, chart.KindMedicationStatement, care.KindRetraction,
	KindOffline, medicationdispense.KindHandout, billing.KindSale,
}

// Affected names the prescription whose reading a write can change; empty if there is none. With others, it can also
// change the other prescriptions of the write's subject.
func Affected(w *protocol.Write) (id care.ID, others bool) {
	field := func(name string) string { text, _ := w.Value.Text(name); return text }
	switch w.Ref.Kind {
	case chart.KindPrescription, medicationrequest.KindReview, KindStop, KindOffline:
		return w.Ref.ID, false
	case medicationdispense.KindHandout, chart.KindSkinTest:
		return care.ID(field("prescription")), field("result") == chart.SkinPositive
	case billing.KindSale:
		if field("of") != "" {
			return care.ID(field("prescription")), false
		}
	case chart.KindMedicationStatement:
		var t chart.MedicationStatement
		if w.Decode(&t) == nil && t.Because.Kind == chart.KindPrescription && StopsLine(t.Ended) {
			return t.Because.ID, false
		}
	case care.KindRetraction:
		about, _ := care.RetractedRef(w.Ref)
		return "", about.Kind == chart.KindSkinTest
	}
	return "", false
}

// Withheld reports whether special protection keeps a prescription and its dispensing out of every export. That includes
// a visit that was corrected to a protected diagnosis after signing. It is false if the prescription is not there.
func Withheld(r protocol.Reader, id care.ID) (bool, error) {
	r = care.Unmasked(r)
	rec, err := r.Get(chart.PrescriptionKind.Ref(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	locked, err := care.LockedRef(r, rec.Ref)
	if err != nil {
		return false, err
	}
	noteID, _ := rec.Head().Value.Text("note")
	if locked || noteID == "" {
		return locked, nil
	}
	note, err := r.Get(chart.VisitNoteKind.Ref(care.ID(noteID)))
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return care.Locked(&note), err
}

// ReadLines reads a prescription and its lines. It refuses one that is not there. An export asks Withheld too.
func ReadLines(r protocol.Reader, id care.ID) (Case, []LineReading, error) {
	c, err := Read(r, id)
	if err != nil {
		return c, nil, err
	}
	f, err := ReadSupply(r, &c)
	if err != nil {
		return c, nil, err
	}
	return c, f.Readings(), nil
}

// ReadRevision is ReadLines with earlier revisions of the prescription and its steps. All else is as it is now.
func ReadRevision(r protocol.Reader, id care.ID, p *chart.Prescription, review *medicationrequest.Review, stop *Stop) ([]LineReading, error) {
	c, err := Read(r, id)
	if err != nil {
		return nil, err
	}
	c.Prescription, c.Review, c.Stop = *p, *review, *stop
	f, err := ReadSupply(r, &c)
	if err != nil {
		return nil, err
	}
	return f.Readings(), nil
}

// Readings says what has become of each line.
func (f *Fulfilment) Readings() []LineReading {
	facts, out := f.lineFacts(), f.Balance.Readings()
	for i := range out {
		out[i].State, out[i].Reason = facts.LineState(i)
		for _, j := range GroupOf(&f.Prescription, i) {
			out[i].Rate = max(out[i].Rate, f.Lines[j].Rate) // one bag has one rate
		}
	}
	return out
}

// ReadHandout gives Dispensed, Returned and Net of one hand-out, line by line. One that was taken back has none.
func ReadHandout(r protocol.Reader, id care.ID, h *medicationdispense.Handout) ([]LineReading, error) {
	r = care.Unmasked(r)
	p, err := care.ReadOrNone(r, chart.PrescriptionKind, h.Prescription)
	if err != nil {
		return nil, err
	}
	lines := make([]chart.PrescriptionLine, len(h.Lines))
	for i, given := range h.Lines {
		lines[i].Medicine = given.Medicine
		if at := LineIndex(&p, given.Medicine); at >= 0 {
			lines[i] = p.Lines[at] // for the pack as it was prescribed
		}
	}
	b, err := ReadBalance(r, lines, "")
	if err != nil {
		return nil, err
	}
	err = b.addHandout(r, id, h)
	return b.Readings(), err
}

// Readings gives each line's quantities.
func (b *Balance) Readings() (out []LineReading) {
	for i := range b.Lines {
		l := &b.Lines[i]
		if l.Name == "" { // of a hand-out whose prescription is not here
			l.Name, l.Strength, l.Herb = l.Entry.Generic, l.Entry.Strength, l.Entry.Herb()
		}
		written := OrderedLine(&l.PrescriptionLine)
		ordered := QuantityOf(&l.PrescriptionLine, l.PiecesOf(&written))
		quantity := func(pieces int) Quantity {
			if pieces == 0 {
				return Quantity{Unit: ordered.Unit}
			}
			return QuantityOf(&l.PrescriptionLine, pieces)
		}
		out = append(out, LineReading{
			PrescriptionLine: l.PrescriptionLine,
			Entry:            l.Entry,
			Ordered:          ordered,
			Dispensed:        quantity(l.Handed),
			Returned:         quantity(l.Returned),
			Net:              quantity(l.Handed - l.Returned),
		})
	}
	return out
}

// QuantityOf states some pieces of a line in packs if they fill them.
func QuantityOf(l *chart.PrescriptionLine, pieces int) Quantity {
	if pieces%l.PerPack != 0 {
		return Quantity{pieces, l.Piece, pieces}
	}
	return Quantity{pieces / l.PerPack, ProductOf(l).Unit, pieces}
}
