package store

import (
	"errors"
	"fmt"
	"runtime/debug"

	"xiangyi/protocol"
)

// round is one transaction in the making.
type round struct {
	db      *DB
	s       *Snapshot
	err     error   // why there is nothing to look at
	under   *round  // may not be stored yet; nil: all is
	end     journal // as it will be
	overlay Overlay
	jobs    []*job
	changes []protocol.Change
	more    []func(*Batch) error
	after   []func() // once it is stored
	lost    bool     // it was not stored as it is
}

// round runs one job on what is stored, stores it and answers.
func (d *DB) round(j *job) {
	r := d.begin(nil)
	r.serve([]*job{j})
	r.close()
	r.settle()
}

// begin looks at what is stored, or with on at what is about to be. close ends the look.
func (d *DB) begin(on *advance) *round {
	r := &round{db: d}
	var look *Snapshot
	if on != nil {
		look, r.under, r.overlay.under, r.end = on.look, on.under, &on.under.overlay, on.end
	} else {
		r.end = d.end
	}
	r.s, r.err = d.core.open(look, d.now(), d.clock())
	return r
}

func (r *round) close() {
	if r.err == nil {
		r.s.close()
	}
}

// serve runs jobs as long as one transaction should hold them, and gives how many it is done with.
func (r *round) serve(jobs []*job) (n int) {
	for ; n < len(jobs) && !r.full(); n++ {
		j := jobs[n]
		if !j.live && !j.taken.CompareAndSwap(false, true) {
			continue // its owner gave up
		}
		j.live = true
		if j.err = r.err; r.err == nil {
			j.change, j.err = j.work(r)
		}
		r.jobs = append(r.jobs, j)
	}
	return n
}

func (r *round) full() bool { return len(r.jobs) >= maxRound || r.overlay.Bytes() > roundBytes }

// advance is what others can be run on before this is stored, if all that they may read of it is in its overlay; else nil.
func (r *round) advance() *advance {
	if len(r.changes) == 0 || len(r.more) > 0 {
		return nil
	}
	for i := range r.changes {
		for n := range r.changes[i].Writes {
			if r.changes[i].Writes[n].Ref.Kind == protocol.KindKind {
				return nil // they are judged by the new one
			}
		}
	}
	look, err := r.db.core.look()
	if err != nil {
		return nil // they will hear of it
	}
	return &advance{look, r, r.end}
}

// settle stores the round and answers.
func (r *round) settle() {
	err := r.store()
	r.lost = err != nil
	if err == nil || len(r.jobs) == 1 || errors.Is(err, ErrDisk) && !errors.Is(err, ErrDamaged) {
		answer(r.jobs, err)
		return
	}
	for _, j := range r.jobs { // one of them cannot be stored: let it fail alone
		r.db.round(j)
	}
}

// store commits the round, then has it witnessed: only then is anything "saved
// here".
func (r *round) store() error {
	if len(r.changes) == 0 && len(r.more) == 0 {
		return nil
	}
	d := r.db
	r.end.lanes, r.end.cursor = d.end.lanes, d.end.cursor // the one before may have been under way when this began
	err := d.core.Update(func(b *Batch) error {
		b.now, b.made = r.s.now, &r.overlay
		for i := range r.changes {
			if err := r.end.append(b, &r.changes[i]); err != nil {
				return err
			}
		}
		for _, write := range r.more {
			if err := write(b); err != nil {
				return err
			}
		}
		if err := r.end.save(b); err != nil {
			return err
		}
		followed, err := d.follow.update(b, &d.leaving)
		r.after = append(r.after, followed)
		return err
	})
	if err != nil {
		return err
	}
	if len(r.changes) > 0 {
		if err := d.witness.write(r.end.testimony()); err != nil {
			return d.core.fail(err)
		}
	}
	d.end = r.end
	d.last.Store(uint64(r.end.cursor))
	d.wanted.note(r.changes)
	for _, f := range r.after {
		f()
	}
	d.wake()
	return nil
}

// do runs an order against what the round holds so far.
func (r *round) do(o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	if c, used, err := Repeat(r.s, &r.overlay, o.Key); used || err != nil {
		return c, err
	}
	if !o.Always {
		if err := r.db.space.Admit(o.Lane); err != nil {
			return protocol.Change{}, err
		}
	}
	return r.run(o, act)
}

// run is do on a full disk too.
func (r *round) run(o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	s := r.s.At(r.db.now(), r.db.clock())
	s.frozen = r.db.Frozen()
	c, _, err := Run(s, &r.overlay, r.end.seat, r.end.tick(s.now), o, shielded(act))
	if c.Seq != 0 {
		r.add(c)
	}
	return c, err
}

// note stores a Change without writes. It is taken on a full disk too.
func (r *round) note(o protocol.Order, outcome protocol.Outcome, code protocol.Code) (protocol.Change, error) {
	if c, used, err := Repeat(r.s, &r.overlay, o.Key); used || err != nil {
		return c, err
	}
	if err := admitOrder(&o); err != nil {
		return protocol.Change{}, err
	}
	c := Noted(r.end.seat(o.Lane), r.end.tick(r.db.now()), o, outcome, code)
	r.overlay.Add(c)
	r.add(c)
	return c, nil
}

func (r *round) add(c protocol.Change) {
	r.changes = append(r.changes, c)
	r.end.next[c.Lane]++
}

// shielded keeps a defect in one action from ending the whole station.
func shielded(act func(protocol.Tx) error) func(protocol.Tx) error {
	return func(tx protocol.Tx) (err error) {
		defer func() {
			if p := recover(); p != nil {
				err = fmt.Errorf("the action panicked: %v\n%s", p, debug.Stack())
			}
		}()
		return act(tx)
	}
}
