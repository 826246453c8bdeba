package care

import (
	"context"
	"errors"
	"fmt"
	"maps"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// Rehearse runs actions in turn without keeping anything, and says what each would be refused
// for; nil: it would be done. Later ones find by name what earlier ones would write; what is looked
// for by an index is found as it stands now. A refusal can tell who is known here, so that their number is
// on record as a look is; the rest is not.
func (e *Engine) Rehearse(ctx context.Context, requests []Request) ([]error, error) {
	out, refusals := make([]error, len(requests)), uint32(0)
	err := e.store.View(ctx, func(r protocol.Reader) error {
		s, tried := e.begin(r), newRehearsal()
		for i, q := range requests {
			a, ok := e.actions[q.Name]
			if !ok || a.Place != 0 && a.Place&e.place == 0 {
				return fmt.Errorf("rehearse %s: there is no such action here", q.Name)
			}
			clear(tried.trying)
			out[i] = e.attempt(&a, s.rehearsing(tried), q.Actor, a.read(q.Input))
			if _, refused := protocol.AsRefusal(out[i]); out[i] != nil && !refused {
				return out[i]
			}
			if out[i] != nil {
				refusals++
				continue
			}
			maps.Copy(tried.written, tried.trying)
		}
		return nil
	})
	if err != nil || refusals == 0 {
		return out, err
	}
	q := &requests[0]
	order := protocol.Order{Actor: q.Actor, Action: q.Name, Purpose: e.actions[q.Name].Purpose, Lane: protocol.Administrative, Count: refusals}
	return out, e.note(ctx, order, protocol.Seen, "")
}

// Rehearse runs an action as the viewer, with its access checks, and keeps nothing. It gives the records as they would
// then be. They are not masked, so a view shows only amounts from them.
func (l *Look) Rehearse(name protocol.ActionName, input []byte) (protocol.Reader, error) {
	e := l.engine
	a, ok := e.actions[name]
	if !ok || a.Place != 0 && a.Place&e.place == 0 {
		return nil, fmt.Errorf("rehearse %s: there is no such action here", name)
	}
	tx := l.rehearsing(newRehearsal()).writing(l.Actor)
	if err := e.checkAndRun(&a, tx, l.Actor, a.read(input)); err != nil {
		return nil, err
	}
	tx.writes.scansCreated = true
	return tx.withLinks(e.indexes), nil
}

// rehearsal holds writes that end with the snapshot on which they are tried.
type rehearsal struct {
	written map[protocol.Ref]protocol.Record // by those that would be done
	trying  map[protocol.Ref]protocol.Record // by the one under way
	minted  int
	stamps  []stamp.Write
}

func newRehearsal() *rehearsal {
	return &rehearsal{written: map[protocol.Ref]protocol.Record{}, trying: map[protocol.Ref]protocol.Record{}}
}

// rehearsing starts a request on the same snapshot, whose writes go to a rehearsal.
func (s RequestScope) rehearsing(tried *rehearsal) RequestScope {
	s = s.another()
	s.rehearsal = tried
	return s
}

func (r *rehearsal) newID() protocol.ID {
	r.minted++
	return ID(fmt.Sprintf("rehearsed-%d", r.minted))
}

func (s RequestScope) getRehearsed(ref protocol.Ref) (protocol.Record, error) {
	if s.rehearsal == nil {
		return s.fetch(ref)
	}
	if rec, there := s.rehearsal.trying[ref]; there {
		return rec, nil
	}
	if rec, there := s.rehearsal.written[ref]; there {
		return rec, nil
	}
	return s.fetch(ref)
}

func (s RequestScope) headsRehearsed(ref protocol.Ref) ([]protocol.Rev, error) {
	if s.rehearsal == nil {
		return s.store.Heads(ref)
	}
	rec, err := s.getRehearsed(ref)
	return rec.Revs(), err
}

// putRehearsed keeps the record's subject for a draft without one, as a store does.
func (s RequestScope) putRehearsed(d protocol.Draft) error {
	write := protocol.Write{Ref: d.Ref, Subject: d.Subject, Scopes: d.Scopes, Value: d.Value}
	if d.Subject == "" {
		stored, err := s.getRehearsed(d.Ref)
		switch {
		case err == nil:
			write.Subject = stored.Head().Subject
		case !errors.Is(err, protocol.ErrNotFound):
			return err
		}
	}
	s.rehearsal.stamps = stamp.AppendRecord(s.rehearsal.stamps, d.Ref)
	s.rehearsal.trying[d.Ref] = protocol.Record{Ref: d.Ref, Heads: []protocol.Head{{Write: write}}}
	return nil
}
