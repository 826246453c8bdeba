package care

import (
	"errors"
	"iter"
	"math"
	"slices"

	"xiangyi/protocol"
)

// established is a reader that gives identity records without what another station wrote. It decides from each
// record's history, so an outsider's value never counts, also before the county has corrected it. History and AllAbout
// hide nothing. See docs/reference/identity-changes.md.
type established struct {
	protocol.Reader
	store     protocol.Reader // beneath the engine's own wrappers, for its optional methods
	residents map[ID]*lineage

	kinds     map[protocol.Kind]*Kind          // whose concurrent edits read as merged; nil outside an Engine
	contested map[protocol.Ref][]protocol.Head // what an action has read with contested fields
	byMachine bool                             // the action is no person's
	assumed   []protocol.Head                  // replaces one record's history; see readAt

	engine  *Engine // nil outside one
	derived derivedMemo
}

// Established wraps a store's reader so that identity records read as they do in actions and views.
func Established(r protocol.Reader) protocol.Reader {
	if linksOf(r) != nil {
		return r
	}
	if _, wrapped := innermost(r).(*established); wrapped {
		return r
	}
	return establishedOf(r)
}

// establishedOf finds the reader beneath r, or makes one. No access rule applies to what is read through it.
func establishedOf(r protocol.Reader) *established {
	inner := innermost(r)
	if e, wrapped := inner.(*established); wrapped {
		return e
	}
	return &established{Reader: r, store: inner}
}

func innermost(r protocol.Reader) protocol.Reader {
	for {
		switch outer := r.(type) {
		case *Look:
			r = outer.Reader
		case *Deed:
			r = outer.Tx
		case guarded:
			r = outer.Reader
		case guardedTx:
			r = outer.deedPeople
		case cleared:
			r = outer.Reader
		case deedPeople:
			r = outer.people
		case connectorReader:
			r = outer.people
		case *people:
			r = outer.Reader
		case filteredTx:
			r = outer.Tx
		case *retractionFilter:
			r = outer.Reader
		case unnoted:
			r = outer.Reader
		case *recorder:
			r = outer.Reader
		case *stage:
			r = outer.Reader
		case *establishedTx:
			return outer.established
		default:
			return r
		}
	}
}

// inForce is false in a store without the identity service, where nobody could accept a change.
func (e *established) inForce() bool {
	kinds, ok := e.store.(interface {
		Kind(protocol.Kind) (protocol.KindSpec, bool)
	})
	if !ok {
		return true
	}
	_, declared := kinds.Kind(KindProvenance)
	return declared
}

func (e *established) governs(kind protocol.Kind) bool { return IsIdentityRecord(kind) && e.inForce() }

func (e *established) Get(ref protocol.Ref) (protocol.Record, error) {
	rec, err := e.Reader.Get(ref)
	if err != nil {
		return rec, err
	}
	return e.settled(rec)
}

// Peek is Get for unnoted.
func (e *established) Peek(ref protocol.Ref) (protocol.Record, error) {
	rec, err := unnoted{e.Reader}.Get(ref)
	if err != nil {
		return rec, err
	}
	return e.settled(rec)
}

// Heads leaves an outsider's head out, so that it is no conflict to merge.
func (e *established) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	heads, err := e.Reader.Heads(ref)
	if err != nil {
		return nil, err
	}
	if !e.governs(ref.Kind) {
		return heads, nil
	}
	rec, err := e.Get(ref)
	return rec.Revs(), err
}

func (e *established) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if q.Shut {
		return e.Reader.Scan(q)
	}
	return func(yield func(protocol.Record, error) bool) {
		wide, shown := q, 0
		if q.Limit > 0 && e.governs(q.Kind) {
			wide.Limit = math.MaxInt // records that are left out do not count
		}
		for stored, err := range e.Reader.Scan(wide) {
			if err != nil {
				yield(protocol.Record{}, err)
				return
			}
			rec, err := e.settled(stored)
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
		return protocol.Decode(h.Value, &p) == nil && Details[at].Value(&p) == q.Match[0]
	})
}

// settled replaces a record's heads by those that count. It gives ErrNotFound if none does.
func (e *established) settled(rec protocol.Record) (protocol.Record, error) {
	if !e.governs(rec.Ref.Kind) {
		if rec.Conflicted() {
			return e.merged(rec)
		}
		return rec, nil
	}
	plain, err := e.countsAsStored(&rec)
	if err != nil {
		return protocol.Record{}, err
	}
	if plain {
		return rec, nil
	}
	l, err := e.lineage(rec.Ref)
	if err != nil {
		return protocol.Record{}, err
	}
	concurrentEdits := rec.Ref.Kind == KindResident && rec.Conflicted()
	if !l.disputed() && !concurrentEdits {
		return rec, nil
	}
	if rec.Heads, err = l.current(e.Site(), e.Now()); err != nil {
		return protocol.Record{}, err
	}
	if len(rec.Heads) == 0 {
		return protocol.Record{}, protocol.ErrNotFound
	}
	if !l.disputed() {
		e.noteContest(&rec)
	}
	return rec, nil
}

// countsAsStored spares most reads the record's history.
func (e *established) countsAsStored(rec *protocol.Record) (bool, error) {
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
	stated, err := e.provenance(h)
	if err != nil {
		return false, err
	}
	if stated.Authority != "" {
		return false, nil
	}
	return e.writtenAtHome(h, h.HLC)
}

func (e *established) provenance(h *protocol.Head) (Provenance, error) {
	p, err := ReadOrNone[Provenance](unnoted{e.Reader}, provenanceRef(h.Rev))
	if p.Target != h.Ref { // a restored station can repeat a position
		return Provenance{}, err
	}
	return p, err
}

// writtenAtHome reports whether a revision is the county's, or of the station that was home at a time to everybody whom
// it concerns.
func (e *established) writtenAtHome(h *protocol.Head, at protocol.HLC) (bool, error) {
	if h.Site == protocol.County {
		return true, nil
	}
	for _, person := range PeopleConcerned(h.Ref, h.Subject) {
		l, err := e.lineage(ResidentRef(person))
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
func (e *established) arrival(h *protocol.Head) (at protocol.Cursor, known bool, _ error) {
	feed, ok := e.store.(interface {
		CursorOf(protocol.Position) (protocol.Cursor, error)
	})
	if !ok {
		return 0, false, nil
	}
	at, err := feed.CursorOf(h.Position)
	if !errors.Is(err, protocol.ErrNotFound) {
		return at, true, err
	}
	if uncommitted := h.Site == e.Site() && h.Level == protocol.SavedHere; uncommitted {
		return math.MaxUint64, true, nil
	}
	return 0, true, nil
}
