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
		stage := &stage{Reader: r, written: map[protocol.Ref]protocol.Record{}}
		for i, q := range requests {
			a, ok := e.actions[q.Name]
			if !ok || a.Place != 0 && a.Place&e.place == 0 {
				return fmt.Errorf("rehearse %s: there is no such action here", q.Name)
			}
			stage.trying = map[protocol.Ref]protocol.Record{}
			out[i] = e.attempt(&a, stage, q.Actor, a.read(q.Input))
			if _, refused := protocol.AsRefusal(out[i]); out[i] != nil && !refused {
				return out[i]
			}
			if out[i] != nil {
				refusals++
				continue
			}
			maps.Copy(stage.written, stage.trying)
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
	tx := e.newEstablishedTx(&stage{Reader: l.store, trying: map[protocol.Ref]protocol.Record{}}, l.Actor)
	if err := e.checkAndRun(&a, tx, l.Actor, a.read(input)); err != nil {
		return nil, err
	}
	tx.scansCreated = true
	return e.oneEach(tx), nil
}

// stage is a transaction that ends with the look it is made from.
type stage struct {
	protocol.Reader
	written map[protocol.Ref]protocol.Record // by those that would be done
	trying  map[protocol.Ref]protocol.Record // by the one under way
	minted  int
	stamps  []stamp.Write
}

// Get implements protocol.Reader.
func (s *stage) Get(ref protocol.Ref) (protocol.Record, error) {
	if rec, there := s.trying[ref]; there {
		return rec, nil
	}
	if rec, there := s.written[ref]; there {
		return rec, nil
	}
	return s.Reader.Get(ref)
}

// Heads implements protocol.Reader.
func (s *stage) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	rec, err := s.Get(ref)
	return rec.Revs(), err
}

// NewID implements protocol.Tx.
func (s *stage) NewID() protocol.ID {
	s.minted++
	return ID(fmt.Sprintf("rehearsed-%d", s.minted))
}

// Put implements protocol.Tx. As in a store, a draft without a subject keeps the record's.
func (s *stage) Put(d protocol.Draft) (protocol.Rev, error) {
	write := protocol.Write{Ref: d.Ref, Subject: d.Subject, Scopes: d.Scopes, Value: d.Value}
	if d.Subject == "" {
		stored, err := s.Get(d.Ref)
		switch {
		case err == nil:
			write.Subject = stored.Head().Subject
		case !errors.Is(err, protocol.ErrNotFound):
			return protocol.Rev{}, err
		}
	}
	s.stamps = stamp.AppendRecord(s.stamps, d.Ref)
	s.trying[d.Ref] = protocol.Record{Ref: d.Ref, Heads: []protocol.Head{{Write: write}}}
	return protocol.Rev{}, nil
}

// Hurry implements protocol.Tx.
func (s *stage) Hurry() {}
