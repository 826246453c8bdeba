package care

import (
	"errors"
	"iter"
	"math"
	"slices"

	"xiangyi/protocol"
)

// identities is the state of the identity stage, which gives identity records without what another station wrote. It
// decides from each record's history, so an outsider's value never counts, also before the county has corrected it. See
// docs/reference/residents.md#changes-from-another-station.
type identities struct {
	residents map[ID]*lineage
	contested map[protocol.Ref][]protocol.Head // what an action has read with contested fields
	byMachine bool                             // the action is no person's
	assumed   []protocol.Head                  // replaces one record's history; see readAt
}

// Established gives a store's reader the identity rule, so that identity records read as they do in actions and views.
func Established(r protocol.Reader) protocol.Reader {
	if s := scopeOf(r); s.has(ruleIdentity) || s.narrowed() {
		return r
	}
	return identitiesOf(r)
}

// identitiesOf is unchecked with the identity rule, also for a reader that lacks it.
func identitiesOf(r protocol.Reader) RequestScope {
	s := scopeOf(r)
	if s.narrowed() {
		s = bareScope(r)
	}
	if !s.has(ruleIdentity) {
		return s.another()
	}
	return s.only(ruleIdentity)
}

// inForce is false in a store without the identity service, where nobody could accept a change.
func (s RequestScope) inForce() bool {
	kinds, ok := s.store.(interface {
		Kind(protocol.Kind) (protocol.KindSpec, bool)
	})
	if !ok {
		return true
	}
	_, declared := kinds.Kind(KindProvenance)
	return declared
}

func (s RequestScope) governs(kind protocol.Kind) bool { return IsIdentityRecord(kind) && s.inForce() }

func (s RequestScope) getEstablished(ref protocol.Ref) (protocol.Record, error) {
	rec, err := s.getStored(ref)
	if err != nil || !s.has(ruleIdentity) {
		return rec, err
	}
	return s.settled(rec)
}

// headsEstablished leaves an outsider's head out, so that it is no conflict to merge.
func (s RequestScope) headsEstablished(ref protocol.Ref) ([]protocol.Rev, error) {
	heads, err := s.headsStored(ref)
	if err != nil {
		return nil, err
	}
	if !s.has(ruleIdentity) || !s.governs(ref.Kind) {
		return heads, nil
	}
	rec, err := s.getEstablished(ref)
	return rec.Revs(), err
}

func (s RequestScope) scanEstablished(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if !s.has(ruleIdentity) || q.Shut {
		return s.scanStored(q)
	}
	return func(yield func(protocol.Record, error) bool) {
		wide, shown := q, 0
		if q.Limit > 0 && s.governs(q.Kind) {
			wide.Limit = math.MaxInt // records that are left out do not count
		}
		for stored, err := range s.scanStored(wide) {
			if err != nil {
				yield(protocol.Record{}, err)
				return
			}
			rec, err := s.settled(stored)
			if errors.Is(err, protocol.ErrNotFound) {
				continue
			}
			if err != nil {
				yield(protocol.Record{}, err)
				return
			}
			if foundByOutsideValue(&q, &stored, &rec) {
				continue
			}
			if shown++; !yield(rec, nil) || shown == q.Limit {
				return
			}
		}
	}
}

// foundByOutsideValue reports whether only a value that does not count led to a resident. Stores index every head.
func foundByOutsideValue(q *protocol.Query, stored, rec *protocol.Record) bool {
	at := slices.IndexFunc(Details, func(d Detail) bool { return d.Name == q.Index })
	if q.Kind != KindResident || at < 0 || len(q.Match) == 0 || &stored.Heads[0] == &rec.Heads[0] {
		return false
	}
	return !slices.ContainsFunc(rec.Heads, func(h protocol.Head) bool {
		var p Person
		return h.Decode(&p) == nil && Details[at].Value(&p) == q.Match[0]
	})
}

// settled replaces a record's heads by those that count. It gives ErrNotFound if none does.
func (s RequestScope) settled(rec protocol.Record) (protocol.Record, error) {
	if !s.governs(rec.Ref.Kind) {
		if rec.Conflicted() {
			return s.merged(rec)
		}
		return rec, nil
	}
	plain, err := s.countsAsStored(&rec)
	if err != nil {
		return protocol.Record{}, err
	}
	if plain {
		return rec, nil
	}
	l, err := s.lineage(rec.Ref)
	if err != nil {
		return protocol.Record{}, err
	}
	concurrentEdits := rec.Ref.Kind == KindResident && rec.Conflicted()
	if !l.disputed() && !concurrentEdits {
		return rec, nil
	}
	if rec.Heads, err = l.current(s.Site(), s.nowStored()); err != nil {
		return protocol.Record{}, err
	}
	if len(rec.Heads) == 0 {
		return protocol.Record{}, protocol.ErrNotFound
	}
	if !l.disputed() {
		s.noteContest(&rec)
	}
	return rec, nil
}

// countsAsStored spares most reads the record's history.
func (s RequestScope) countsAsStored(rec *protocol.Record) (bool, error) {
	h := rec.Head()
	rehearsed := h.Site == ""
	switch {
	case h.Subject == "" || rehearsed:
		return true, nil
	case rec.Conflicted():
		return false, nil
	case rec.Ref.Kind == KindResident:
		return len(h.Parents) == 0, nil
	}
	stated, err := s.provenance(h)
	if err != nil {
		return false, err
	}
	if stated.Authority != "" {
		return false, nil
	}
	return s.writtenAtHome(h, h.HLC)
}

func (s RequestScope) provenance(h *protocol.Head) (Provenance, error) {
	p, err := ReadOrNone(s.only(peeking), ProvenanceKind, provenanceRef(h.Rev).ID)
	if p.Target != h.Ref { // a restored station can repeat a position
		return Provenance{}, err
	}
	return p, err
}

// writtenAtHome reports whether a revision is the county's, or of the station that was home at a time to everybody whom
// it concerns.
func (s RequestScope) writtenAtHome(h *protocol.Head, at protocol.HLC) (bool, error) {
	if h.Site == protocol.County {
		return true, nil
	}
	for _, person := range PeopleConcerned(h.Ref, h.Subject) {
		l, err := s.lineage(ResidentKind.Ref(person))
		if err != nil {
			return false, err
		}
		if !speaksFor(h.Site, l.homeAt(at)) {
			return false, nil
		}
	}
	return true, nil
}

func speaksFor(site, home protocol.Site) bool {
	return site == protocol.County || site == home || !isHomeSite(home)
}

// PeopleConcerned lists whose identity a record decides: its subject's, and of a link also the other side's.
func PeopleConcerned(ref protocol.Ref, subject ID) []ID {
	if ref.Kind == KindSame {
		return []ID{subject, ref.ID}
	}
	return []ID{subject}
}

// arrival is a revision's place in this site's feed, which no station's clock can alter. It is zero for one that came
// with a person's whole record, and known is false if the reader cannot tell.
func (s RequestScope) arrival(h *protocol.Head) (at protocol.Cursor, known bool, _ error) {
	if s.computing.noteUnstamped() {
		return 0, true, errNotReusable
	}
	feed, ok := s.store.(interface {
		CursorOf(protocol.Position) (protocol.Cursor, error)
	})
	if !ok {
		return 0, false, nil
	}
	at, err := feed.CursorOf(h.Position)
	if !errors.Is(err, protocol.ErrNotFound) {
		return at, true, err
	}
	if uncommitted := h.Site == s.Site() && h.Level == protocol.SavedHere; uncommitted {
		return math.MaxUint64, true, nil
	}
	return 0, true, nil
}
