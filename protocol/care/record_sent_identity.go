package care

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
)

// SentIdentity names the resident revision whose document number went to an external system. It is a reference because
// the number may turn out to be a stranger's. The zero value means no number, or that none was noted.
type SentIdentity struct {
	Record   ID     `json:"record"`
	Revision string `json:"revision"`
}

// IdentityToSend finds which of a person's linked records has a document.
func IdentityToSend(r protocol.Reader, person ID, doc Document) (SentIdentity, error) {
	if doc.Number == "" {
		return SentIdentity{}, nil
	}
	records, err := Names(r, person)
	if err != nil {
		return SentIdentity{}, err
	}
	for _, id := range records {
		history, err := IdentityHistory(r, ResidentKind.Ref(id))
		if err != nil {
			return SentIdentity{}, err
		}
		for _, h := range slices.Backward(history) {
			var p Person
			if err := protocol.Decode(h.Value, &p); err != nil {
				return SentIdentity{}, err
			}
			if p.Document == doc {
				return SentIdentity{Record: id, Revision: h.Rev.String()}, nil
			}
		}
	}
	return SentIdentity{}, nil
}

// Mistaken gives the identity as it was sent, if none of the person's records has its number any more. Otherwise nil.
func (s SentIdentity) Mistaken(r protocol.Reader, person ID) (*Person, error) {
	if s.Record == "" {
		return nil, nil
	}
	history, err := IdentityHistory(r, ResidentKind.Ref(s.Record))
	if err != nil {
		return nil, fmt.Errorf("read a sent identity: %w", err)
	}
	at := slices.IndexFunc(history, func(h IdentityRevision) bool { return h.Rev.String() == s.Revision })
	if at < 0 { // erased
		return nil, nil
	}
	var sent Person
	if err := protocol.Decode(history[at].Value, &sent); err != nil {
		return nil, fmt.Errorf("read a sent identity: %w", err)
	}
	records, err := StoredRecords(r, person)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(records, func(f Found[Person]) bool { return f.Value.Document == sent.Document }) {
		return nil, nil
	}
	return &sent, nil
}

// SentToRecheck lists the records of a kind whose SentIdentity a Change may have made wrong: those of a person whom it
// edits, links or separates, and those that it writes, since a message can be under way during a correction.
func SentToRecheck(r protocol.Reader, c *protocol.Change, kind protocol.Kind) (out []ID, _ error) {
	var people []ID
	for _, w := range c.Writes {
		edited := w.Ref.Kind == KindResident && len(w.Parents) > 0
		if edited || w.Ref.Kind == KindSame {
			people = appendNew(appendNew(people, w.Ref.ID), w.Subject)
		}
		if w.Ref.Kind == kind {
			out = appendNew(out, w.Ref.ID)
		}
	}
	for _, person := range people {
		all, err := r.AllAbout(person)
		if err != nil {
			return nil, err
		}
		for _, h := range all {
			if h.Ref.Kind == kind {
				out = appendNew(out, h.Ref.ID)
			}
		}
	}
	return out, nil
}
