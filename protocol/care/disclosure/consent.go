package disclosure

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/datarequest"
)

// careConsents count under every legal basis once they are withdrawn.
var careConsents = []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth}

// ResidentKinds are the kinds that Restricts reads.
var ResidentKinds = []protocol.Kind{care.KindConsent, care.KindSame, datarequest.KindRequest}

// Restricts reports whether a write can change what may be sent of its subject, and whether it can withhold it.
func Restricts(w *protocol.Write) (affects, withholds bool) {
	switch w.Ref.Kind {
	case care.KindConsent:
		var c care.Consent
		affects = w.Decode(&c) != nil || slices.Contains(careConsents, c.Purpose)
		return affects, affects && !c.Given
	case datarequest.KindRequest:
		var q datarequest.Request
		affects = w.Decode(&q) != nil || q.ErasureGranted()
	case care.KindSame:
		affects = true
	}
	return affects, affects
}

// Imports reports whether a write gives a resident imported details, which Decide withholds until they consent.
func Imports(w *protocol.Write) bool {
	return w.Ref.Kind == care.KindResident && care.DecodeOrZero[care.Person](w.Value).Imported
}

// objectionSince finds an erasure or a standing withdrawal, on any linked record, that is not older than since.
func objectionSince(r protocol.Reader, person care.ID, since time.Time) (parts.Withholding, error) {
	linked, err := care.Names(r, person)
	if err != nil {
		return "", err
	}
	for _, id := range linked {
		found, err := care.All(r, datarequest.RequestKind, datarequest.RequestsByPerson.For(id))
		if err != nil {
			return "", err
		}
		for i := range found {
			if q := &found[i].Value; q.ErasureGranted() && !q.Answered.Before(since) {
				return Erased, nil
			}
		}
	}
	for _, purpose := range careConsents {
		consent, asked, err := care.ConsentOf(r, person, purpose)
		if err != nil {
			return "", err
		}
		if asked && !consent.Given && !consent.At.Before(since) {
			return ConsentWithdrawn, nil
		}
	}
	return "", nil
}

// requestedAt is zero if the time is not known, so that every withdrawal counts.
func (rec Record) requestedAt(r protocol.Reader) (time.Time, error) {
	if !rec.Requested.IsZero() || rec.Ref.IsZero() {
		return rec.Requested, nil
	}
	history, err := r.History(rec.Ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return time.Time{}, nil
	}
	if err != nil {
		return time.Time{}, err
	}
	return care.DateOf(&history[0]), nil
}
