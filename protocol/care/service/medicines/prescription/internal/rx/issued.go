package rx

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// Issued returns the visit that a changed record belongs to, and the visit's prescriptions that count as prescribing:
// those handed out, and those signed and neither cancelled nor sent back. A line that was stopped before any of it
// went out is left out, as is a prescription of only such lines. The visit is empty for an unrelated record.
func Issued(r protocol.Reader, changed protocol.Ref) (visit care.ID, issued []chart.Prescription, err error) {
	if visit, err = visitBehind(r, changed); visit == "" || err != nil {
		return "", nil, err
	}
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, visit)
	if note.Person == "" || err != nil {
		return "", nil, err
	}
	since := note.At.AddDate(0, 0, -1) // the clocks of two sites may differ
	q := chart.PrescriptionsByPerson.For(note.Person).Since(since)
	cases, err := ReadCases(r, q, func(c *Case) bool { return c.Note == visit })
	if err != nil {
		return "", nil, err
	}
	for _, c := range cases {
		if !c.Issued() {
			continue
		}
		f, err := ReadSupply(r, &c)
		if err != nil {
			return "", nil, err
		}
		lines := f.Readings()
		c.Lines = nil
		for _, l := range lines {
			if l.State != status.LineStopped || l.Dispensed.Value > 0 {
				c.Lines = append(c.Lines, l.PrescriptionLine)
			}
		}
		if len(c.Lines) > 0 {
			issued = append(issued, c.Prescription)
		}
	}
	return visit, issued, nil
}

func visitBehind(r protocol.Reader, changed protocol.Ref) (care.ID, error) {
	if changed.Kind == chart.KindVisitNote {
		return changed.ID, nil
	}
	rec, err := r.Get(changed)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	id, _ := Affected(&rec.Head().Write)
	if id == "" {
		return "", nil
	}
	p, err := care.ReadOrNone(r, chart.PrescriptionKind, id)
	return p.Note, err
}

// Issued reports whether a prescription was handed out, or is signed and neither cancelled nor sent back.
func (c *Case) Issued() bool {
	signed := c.Review.State == medicationrequest.Sent || c.Review.State == medicationrequest.Good
	return c.State == medicationrequest.Handed || signed && c.State != medicationrequest.Stopped && c.State != medicationrequest.Draft
}
