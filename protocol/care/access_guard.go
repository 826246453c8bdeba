package care

import (
	"errors"
	"iter"
	"math"
	"reflect"
	"slices"

	"xiangyi/protocol"
)

// The last stage of a read, and the first of a write. A view's reads all pass the access rule. An action's writes do,
// and the records that its input names. Its other reads are invariants and safety checks: they see everything, and an
// action shows nothing.

// withGuard adds the stage, unless the guard is nil.
func (s RequestScope) withGuard(g *guard) RequestScope {
	if s.guard = g; g == nil {
		return s
	}
	return s.with(ruleAccess)
}

func (s RequestScope) guardsView() bool   { return s.has(ruleAccess) && !s.has(ofAction) }
func (s RequestScope) guardsAction() bool { return s.has(ruleAccess) && s.has(ofAction) }

// ruleRecords is the reader on which the access rule decides, or the view's own if the rule does not apply.
func (l *Look) ruleRecords() protocol.Reader {
	if l.guard == nil {
		return l.beneath(ruleAccess)
	}
	return l.guard.records
}

// RecordsAbout reads the wanted kinds of the records that are about a person now. A record that was theirs once and has
// passed to somebody else, as a terminal's measuring session does, is left out without being read.
func (l *Look) RecordsAbout(person ID, wanted func(protocol.Kind) bool) (out []protocol.Record, _ error) {
	revisions, err := l.AllAbout(person)
	if err != nil {
		return nil, err
	}
	envelopes := l.ruleRecords()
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
func (s RequestScope) mayRead(ref protocol.Ref) error {
	if s.guard == nil {
		return nil
	}
	return s.guard.checkStored(viewing, ref)
}

// guardedHead is the patient banner, if the viewer may know who the patient is. As the last read of a view, it also
// tells the audit if an alarm or a task admitted the viewer.
func (l *Look) guardedHead() (Banner, error) {
	defer func() {
		if l.guard != nil && l.guard.basis != "" {
			l.purpose = l.guard.basis
		}
	}()
	head, err := l.head()
	if err != nil || head == nil {
		return nil, err
	}
	if err := l.mayRead(ResidentKind.Ref(head.Patient().ID)); IsRefusal(err) {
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

// waivedInChecks reports whether an exception frees the view's safety checks from the rule.
func (g *guard) waivedInChecks() bool {
	return slices.ContainsFunc(g.exceptions, func(x Exception) bool { return x.Waives&WaiveInChecks != 0 })
}

func (s RequestScope) getGuarded(ref protocol.Ref) (protocol.Record, error) {
	switch {
	case s.guardsAction():
		return s.getNamed(ref)
	case !s.guardsView():
		return s.getCleared(ref)
	}
	rec, err := s.getCleared(ref)
	if err != nil {
		return protocol.Record{}, s.guard.first(ref, err)
	}
	if err := s.guard.checkHeads(s.operation(), rec.Heads); err != nil {
		return protocol.Record{}, err
	}
	if err := s.needOwnRecord(&rec); err != nil {
		return protocol.Record{}, err
	}
	return rec, nil
}

// first puts the rule's refusal before that of special protection, which would tell an outsider that the record is
// protected.
func (g *guard) first(ref protocol.Ref, err error) error {
	if no, refused := protocol.AsRefusal(err); refused && (no.Code == "special" || no.Code == "assurance") {
		if denied := g.checkStored(viewing, ref); denied != nil {
			return denied
		}
	}
	return err
}

// historyGuarded is decided by the record's present subject: a reading that was moved belongs to whom it was moved to.
func (s RequestScope) historyGuarded(ref protocol.Ref) ([]protocol.Head, error) {
	if !s.guardsView() {
		return s.historyCleared(ref)
	}
	if err := s.guard.checkStored(s.operation(), ref); err != nil {
		return nil, err
	}
	return s.historyCleared(ref)
}

func (s RequestScope) allAboutGuarded(person ID) ([]protocol.Head, error) {
	if !s.guardsView() {
		return s.allAboutLinked(person)
	}
	if err := s.guard.check(viewing, protocol.Ref{Kind: KindResident}, person); err != nil {
		return nil, err
	}
	if s.guard.reach != nil {
		if err := s.guard.checkStored(s.operation(), ResidentKind.Ref(person)); err != nil {
			return nil, err
		}
	}
	s.guard.chartRead = person
	all, err := s.allAboutLinked(person)
	if err != nil {
		return nil, err
	}
	if all, err = s.withoutMisfiled(all); err != nil {
		return nil, err
	}
	return s.guard.listedAtStation(s.operation(), all)
}

// personOf is whose records a query asks for; empty if it asks across people.
func (p *policy) personOf(q *protocol.Query) ID {
	byPerson := func(x protocol.Index) bool { return x.Name == q.Index && len(x.Fields) > 0 && x.Fields[0] == "person" }
	if len(q.Match) == 0 || !slices.ContainsFunc(p.indexes[q.Kind], byPerson) {
		return ""
	}
	return ID(q.Match[0])
}

func (s RequestScope) scanGuarded(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if !s.guardsView() {
		return s.scanCleared(q)
	}
	whole := s.has(unmasked) // a safety check's scan is refused rather than filtered
	return func(yield func(protocol.Record, error) bool) {
		person := s.guard.personOf(&q)
		if err := s.guard.check(viewing, protocol.Ref{Kind: q.Kind}, person); err != nil {
			yield(protocol.Record{}, err)
			return
		}
		s.guard.noteChartRead(q.Kind, person)
		if err := s.guard.limitTimeline(&q); err != nil {
			yield(protocol.Record{}, err)
			return
		}
		if looksRowsUp := s.guard.reach != nil || !slices.Contains(identityKinds, q.Kind); looksRowsUp {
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
			for rec, err := range s.window.bound(s.scanCleared(next)) {
				if err == nil {
					seen++
					next.After = protocol.IndexKey{Time: rec.Indexed, ID: rec.Ref.ID}
					if person == "" && (!whole || q.Local) {
						if err = s.guard.checkHeldRow(rec, q.Shut); IsRefusal(err) {
							continue
						}
					}
				}
				if err == nil {
					if person == "" && !whole {
						err = s.guard.checkListed(rec, &q)
					}
					if err == nil {
						err = s.guard.checkHeads(s.operation(), rec.Heads)
					}
					if err == nil && q.Shut && person != "" && !whole {
						err = s.guard.checkCountedAtStation(person, rec.Ref)
					}
					if IsRefusal(err) && !whole {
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

// getNamed checks a record that an action's input names.
func (s RequestScope) getNamed(ref protocol.Ref) (protocol.Record, error) {
	rec, err := s.getCleared(ref)
	if err != nil || !slices.Contains(s.guard.named, ref.ID) {
		return rec, err
	}
	if err := s.guard.checkHeads(naming, rec.Heads); err != nil {
		return protocol.Record{}, err
	}
	if err := needOpenToDelegate(s.guard.records, s.guard.who, rec.Heads); err != nil {
		return protocol.Record{}, err
	}
	s.guard.choose(StrictestHead(&rec))
	return rec, nil
}

func (s RequestScope) putGuarded(d protocol.Draft) (protocol.Rev, error) {
	if !s.guardsAction() {
		return s.putLabelled(d)
	}
	if err := s.guard.checkDraft(&d); err != nil {
		if s.guard.refused == nil {
			s.guard.refused = err
		}
		return protocol.Rev{}, err
	}
	rev, err := s.putLabelled(d)
	if err != nil {
		return rev, err
	}
	s.guard.written = append(s.guard.written, d.Ref)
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
	g.noteSubject(d.Ref, d.Subject)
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
	if d.Subject == "" {
		g.noteSubject(d.Ref, rec.Head().Subject)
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
