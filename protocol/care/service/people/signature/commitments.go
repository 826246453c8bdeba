package signature

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/attestation"
)

// Each note costs a look for its signature, so only a departure of the last month is followed, and a quarter of notes before it.
const (
	unsignedPeriod  = 90 * 24 * time.Hour
	departurePeriod = 30 * 24 * time.Hour
	notesAtOnce     = 1000
)

// unsignedNotes asks a colleague to review the visit notes that a doctor left unsigned.
var unsignedNotes = care.Commitments{
	Kind: chart.KindVisitNote, Label: "未签名的病历", Roles: care.Clinicians, OfStaff: recentNotes,
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		n, err := care.ReadOrNone(r, chart.VisitNoteKind, id)
		if n.By == "" || err != nil {
			return nil, err
		}
		signed, err := care.Tally(r, attestation.SignaturesByRecord.Where(chart.VisitNoteKind.Ref(id).String()))
		if signed > 0 || err != nil {
			return nil, err
		}
		settle := func(e care.Ending) care.Settlement { return settlementOf(&n, e) }
		return &care.Commitment{Person: n.Person, Staff: n.By, Path: "/record/note/" + string(id), Settle: settle}, nil
	},
}

func settlementOf(n *chart.Note, e care.Ending) (s care.Settlement) {
	if e.OfPatient() {
		return s
	}
	s.To, s.Site, s.Words = care.Doctor, n.Site, "离岗医生留有未签名的病历，请复核"
	if n.Site == protocol.County {
		s.To = care.CountyDoctor
	}
	return s
}

func recentNotes(r protocol.Reader, e care.Ending) (ids []care.ID, err error) {
	if r.Now().Sub(e.At) > departurePeriod {
		return nil, nil
	}
	from := e.At.Add(-unsignedPeriod)
	q, err := care.IndexedOr(r, chart.VisitNotesByBy.For(e.Subject).Since(from), chart.AllVisitNotes.Since(from))
	if err != nil {
		return nil, err
	}
	for after := ""; ; {
		found, next, err := care.List(r, chart.VisitNoteKind, q, notesAtOnce, after)
		for i := range found {
			if found[i].Value.By == e.Subject {
				ids = append(ids, found[i].Ref.ID)
			}
		}
		if after = next; after == "" || err != nil {
			return ids, err
		}
	}
}
