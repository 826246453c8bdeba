package care

import (
	"errors"
	"iter"
	"math"
	"reflect"
	"slices"

	"xiangyi/protocol"
)

// guarded is a view's reader under the access rule.
type guarded struct {
	protocol.Reader
	guard *guard
	whole bool // a scan is refused rather than filtered: its reader is a safety check
}

func (l *Look) guarded() protocol.Reader {
	if l.guard == nil {
		return l.Reader
	}
	return guarded{Reader: l.Reader, guard: l.guard}
}

// Get implements protocol.Reader. It refuses a record that the viewer may not read.
func (l *Look) Get(ref protocol.Ref) (protocol.Record, error) { return l.guarded().Get(ref) }

// Scan implements protocol.Reader. A scan of one person's records is refused if the viewer may not read them; any
// other scan leaves those records out. A scan that only counts (Query.Shut) across people counts them all.
func (l *Look) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] { return l.guarded().Scan(q) }

// History implements protocol.Reader.
func (l *Look) History(ref protocol.Ref) ([]protocol.Head, error) { return l.guarded().History(ref) }

// AllAbout implements protocol.Reader.
func (l *Look) AllAbout(person ID) ([]protocol.Head, error) { return l.guarded().AllAbout(person) }

// RecordsAbout reads the wanted kinds of the records that are about a person now. A record that was theirs once and has
// passed to somebody else, as a terminal's measuring session does, is left out without being read.
func (l *Look) RecordsAbout(person ID, wanted func(protocol.Kind) bool) (out []protocol.Record, _ error) {
	revisions, err := l.AllAbout(person)
	if err != nil {
		return nil, err
	}
	envelopes := l.Reader
	if l.guard != nil {
		envelopes = l.guard.records
	}
	names, err := Names(envelopes, person)
	if err != nil {
		return nil, err
	}
	seen := map[protocol.Ref]bool{}
	for _, h := range revisions {
		if seen[h.Ref] || !wanted(h.Ref.Kind) {
			continue
		}
		seen[h.Ref] = true
		rec, err := envelopes.Get(h.Ref)
		if err == nil {
			if !slices.Contains(names, rec.Head().Subject) {
				continue
			}
			rec, err = l.Get(h.Ref)
		}
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, rec)
	}
	return out, nil
}

// mayRead refuses a record that exists and that the viewer may not read.
func (l *Look) mayRead(ref protocol.Ref) error {
	if l.guard == nil {
		return nil
	}
	return l.guard.checkStored(viewing, ref)
}

// guardedHead is the patient banner, if the viewer may know who the patient is. As the last read of a view, it also
// tells the audit if an alarm or a task admitted the viewer.
func (l *Look) guardedHead(all protocol.Reader) (Banner, error) {
	defer func() {
		if l.guard != nil && l.guard.basis != "" {
			l.purpose = l.guard.basis
		}
	}()
	head, err := l.head(all)
	if err != nil || head == nil {
		return nil, err
	}
	if err := l.mayRead(ResidentRef(head.Patient().ID)); IsRefusal(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return head, nil
}

func (g *guard) checkStored(op operation, ref protocol.Ref) error {
	rec, err := g.records.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return g.checkHeads(op, rec.Heads)
}

func (g *guard) checkHeads(op operation, heads []protocol.Head) error {
	if op != checking && len(heads) > 0 && heads[0].Value != nil {
		if err := g.checkReach(&heads[0], false); err != nil {
			return err
		}
	}
	for i := range heads {
		if err := g.check(op, heads[i].Ref, heads[i].Subject); err != nil {
			return err
		}
	}
	return g.checkAtStation(op, heads)
}

// forChecks puts a safety check's reader under the rule, unless an exception frees the view's checks from it.
func (r guarded) forChecks(inner protocol.Reader) protocol.Reader {
	if slices.ContainsFunc(r.guard.exceptions, func(x Exception) bool { return x.Waives&WaiveInChecks != 0 }) {
		return inner
	}
	return guarded{Reader: inner, guard: r.guard, whole: true}
}

func (r guarded) names(id ID) ([]ID, error) { return Names(r.Reader, id) }

func (r guarded) Get(ref protocol.Ref) (protocol.Record, error) {
	rec, err := r.Reader.Get(ref)
	if err != nil {
		return protocol.Record{}, r.first(ref, err)
	}
	if err := r.guard.checkHeads(r.operation(), rec.Heads); err != nil {
		return protocol.Record{}, err
	}
	return rec, nil
}

// first puts the rule's refusal before that of special protection, which would tell an outsider that the record is
// protected.
func (r guarded) first(ref protocol.Ref, err error) error {
	if no, refused := protocol.AsRefusal(err); refused && (no.Code == "special" || no.Code == "assurance") {
		if denied := r.guard.checkStored(viewing, ref); denied != nil {
			return denied
		}
	}
	return err
}

// History is decided by the record's present subject: a reading that was moved belongs to whom it was moved to.
func (r guarded) History(ref protocol.Ref) ([]protocol.Head, error) {
	if err := r.guard.checkStored(r.operation(), ref); err != nil {
		return nil, err
	}
	return r.Reader.History(ref)
}

func (r guarded) AllAbout(person ID) ([]protocol.Head, error) {
	if err := r.guard.check(viewing, protocol.Ref{Kind: KindResident}, person); err != nil {
		return nil, err
	}
	if r.guard.reach != nil {
		if err := r.guard.checkStored(r.operation(), ResidentRef(person)); err != nil {
			return nil, err
		}
	}
	r.guard.chartRead = person
	all, err := r.Reader.AllAbout(person)
	if err != nil {
		return nil, err
	}
	return r.guard.listedAtStation(r.operation(), all)
}

// personOf is whose records a query asks for; empty if it asks across people.
func (p *policy) personOf(q *protocol.Query) ID {
	byPerson := func(x protocol.Index) bool { return x.Name == q.Index && len(x.Fields) > 0 && x.Fields[0] == "person" }
	if len(q.Match) == 0 || !slices.ContainsFunc(p.indexes[q.Kind], byPerson) {
		return ""
	}
	return ID(q.Match[0])
}

func (r guarded) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		person := r.guard.personOf(&q)
		if err := r.guard.check(viewing, protocol.Ref{Kind: q.Kind}, person); err != nil {
			yield(protocol.Record{}, err)
			return
		}
		r.guard.noteChartRead(q.Kind, person)
		if err := r.guard.limitTimeline(&q); err != nil {
			yield(protocol.Record{}, err)
			return
		}
		if looksRowsUp := r.guard.reach != nil || !slices.Contains(identityKinds, q.Kind); looksRowsUp {
			q.IndexOnly = false // checkListed and checkHeldRow need records that exist
		}
		// Withheld records do not count. One person's scan tries its Limit first, since linked records are merged in
		// memory and few readers have any withheld.
		next, shown := q, 0
		if q.Limit > 0 && person == "" {
			next.Limit = math.MaxInt
		}
		for {
			seen := 0
			for rec, err := range r.Reader.Scan(next) {
				if err == nil {
					seen++
					next.After = protocol.IndexKey{Time: rec.Indexed, ID: rec.Ref.ID}
					if person == "" && (!r.whole || q.Local) {
						if err = r.guard.checkHeldRow(rec, q.Shut); IsRefusal(err) {
							continue
						}
					}
				}
				if err == nil {
					if person == "" && !r.whole {
						err = r.guard.checkListed(rec, &q)
					}
					if err == nil {
						err = r.guard.checkHeads(r.operation(), rec.Heads)
					}
					if err == nil && q.Shut && person != "" && !r.whole {
						err = r.guard.checkCountedAtStation(person, rec.Ref)
					}
					if IsRefusal(err) && !r.whole {
						continue
					}
				}
				if err != nil {
					yield(protocol.Record{}, err)
					return
				}
				if shown++; !yield(rec, nil) || shown == q.Limit {
					return
				}
			}
			if q.Limit <= 0 || seen < next.Limit {
				return
			}
			next.Limit = math.MaxInt
		}
	}
}

// guardedTx is an action's transaction under the access rule. It checks every write, and every record that the input
// names. Other reads are the action's invariants and safety checks: they see everything, and an action shows nothing.
type guardedTx struct {
	deedPeople
	guard *guard
}

func (t guardedTx) Get(ref protocol.Ref) (protocol.Record, error) {
	rec, err := t.deedPeople.Get(ref)
	if err != nil || !slices.Contains(t.guard.named, ref.ID) {
		return rec, err
	}
	if err := t.guard.checkHeads(naming, rec.Heads); err != nil {
		return protocol.Record{}, err
	}
	if err := needOpenToDelegate(t.guard.records, t.guard.who, rec.Heads); err != nil {
		return protocol.Record{}, err
	}
	t.guard.choose(StrictestHead(&rec))
	return rec, nil
}

func (t guardedTx) Put(d protocol.Draft) (protocol.Rev, error) {
	if err := t.guard.checkDraft(&d); err != nil {
		if t.guard.refused == nil {
			t.guard.refused = err
		}
		return protocol.Rev{}, err
	}
	rev, err := t.deedPeople.Put(d)
	if err != nil {
		return rev, err
	}
	t.guard.written = append(t.guard.written, d.Ref)
	return rev, nil
}

// checkDraft checks both whom a record is about and whom it will be about.
func (g *guard) checkDraft(d *protocol.Draft) error {
	if err := g.check(writing, d.Ref, d.Subject); err != nil {
		return err
	}
	if err := g.needOpeningToDerive(d); err != nil {
		return err
	}
	rec, err := g.records.Get(d.Ref)
	if errors.Is(err, protocol.ErrNotFound) {
		// Anybody may give work to another site, and checkWritten decides on what is about no patient.
		if d.Ref.Kind == KindTask || d.Subject == "" {
			return nil
		}
		write := protocol.Write{Ref: d.Ref, Subject: d.Subject, Scopes: d.Scopes, Value: d.Value}
		return g.checkReach(&protocol.Head{Write: write}, false)
	}
	if err != nil {
		return err
	}
	if err := g.checkHeads(writing, rec.Heads); err != nil {
		return err
	}
	if !slices.Contains(g.written, d.Ref) {
		if err := g.checkWrite(rec.Head()); err != nil {
			return err
		}
	}
	return g.needOpeningToRevise(StrictestHead(&rec))
}

// unnoted reads without adding to a transaction's read set, where the store can. The rule reads much that an action
// does not depend on, and the county runs an action again when anything in that set has changed.
type unnoted struct{ protocol.Reader }

func (r unnoted) Get(ref protocol.Ref) (protocol.Record, error) {
	if p, ok := r.Reader.(interface {
		Peek(protocol.Ref) (protocol.Record, error)
	}); ok {
		return p.Peek(ref)
	}
	return r.Reader.Get(ref)
}

// namedIDs appends the IDs in an input.
func namedIDs(ids []ID, v reflect.Value) []ID {
	switch v.Kind() {
	case reflect.String:
		if v.Type() == reflect.TypeFor[ID]() && v.Len() > 0 {
			ids = append(ids, ID(v.String()))
		}
	case reflect.Pointer:
		ids = namedIDs(ids, v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() || f.Anonymous {
				ids = namedIDs(ids, v.Field(i))
			}
		}
	case reflect.Slice:
		for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			ids = namedIDs(ids, v.Index(i))
		}
	}
	return ids
}
