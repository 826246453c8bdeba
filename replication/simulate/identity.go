package simulate

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/replication/collision"
	"xiangyi/replication/store"
)

// G15: a record keeps the patient and content that its author was shown, whatever disk was restored or cloned.

// workOffline has a restored or cloned station serve people before it first reaches the county.
func (s *station) workOffline() {
	for range s.Profile.Offline {
		s.work()
	}
}

// repairs lists what the leader has to do about colliding IDs.
func (c *county) repairs() (out []collision.Repair) {
	if c.leader == nil || c.Spoil.Reuse {
		return nil
	}
	err := c.leader.look(func(s *store.Snapshot) error {
		journals, err := s.Rejournaled()
		if err != nil {
			return err
		}
		for _, j := range journals {
			plan, err := collision.Find(s, j.Site, j.Incarnation)
			if err != nil {
				return err
			}
			if len(plan.Collisions) > 0 && !c.model.resumed {
				c.breaks("%s was created twice, though no station ran the first release", plan.Collisions[0].Ref)
			}
			if out = plan.Repairs; len(out) > 0 { // the next journal's plan depends on these
				break
			}
		}
		return nil
	})
	if err != nil && c.fair {
		c.breaks("collisions cannot be searched: %v", err)
	}
	return out
}

// separate carries them out, as the leader does.
func (c *county) separate() {
	for _, repair := range c.repairs() {
		if c.leader == nil {
			return
		}
		_, err := c.leader.replica.Do(context.Background(), repair.Order(), repair.Apply)
		if err != nil {
			c.tell("%s is not separated yet: %v", repair.Ref, err)
			return
		}
		c.tell("%s is separated", repair.Ref)
		c.counts.Separated++
	}
}

// mintedByOlderRelease reports whether a station of the first release gave a record one of these IDs.
func (w *world) mintedByOlderRelease(refs []protocol.Ref) bool {
	for _, x := range w.model.said {
		if x.resumed && slices.ContainsFunc(x.refs, func(ref protocol.Ref) bool { return slices.Contains(refs, ref) }) {
			return true
		}
	}
	return false
}

// checkIdentity: each note that reached the county is a record of its own there, with one patient and one content in
// all its history. It has the ID that its author was shown, unless a station of the first release reused that.
func (w *world) checkIdentity(n *node, l *ledgerOf) {
	err := n.look(func(s *store.Snapshot) error {
		for _, x := range w.model.said {
			if x.what != "note" || len(x.writes) == 0 {
				continue
			}
			shown := &x.writes[0] // the notes of one errand are alike
			arrived, intact := 0, 0
			for _, ref := range l.byValue[string(shown.Value)] {
				ok, err := showsOnly(s, ref, shown)
				if err != nil {
					return err
				}
				minted := slices.Contains(x.refs, ref)
				if minted {
					arrived++
				}
				if ok && (minted || w.mintedByOlderRelease(x.refs)) {
					intact++
				}
			}
			if intact < arrived {
				w.breaks("%s: %s does not keep the patient and content that its author was shown (%s, %s)",
					n.name, shown.Ref, shown.Subject, x.key)
				return nil
			}
		}
		return nil
	})
	if err != nil {
		w.breaks("%s: notes cannot be read: %v", n.name, err)
	}
	for ref, revs := range l.refs {
		for rev, parents := range revs {
			for _, p := range parents {
				c, there := l.changes[p.Position]
				if w.model.resumed || !there || l.returned[p.Position] {
					continue
				}
				if int(p.N) >= len(c.Writes) || c.Writes[p.N].Ref != ref {
					w.breaks("%s: the parent %s of %s is not a revision of %s", n.name, p, rev, ref)
				}
			}
		}
	}
}

func showsOnly(s *store.Snapshot, ref protocol.Ref, shown *protocol.Write) (bool, error) {
	history, err := s.History(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return !slices.ContainsFunc(history, func(h protocol.Head) bool {
		return h.Subject != shown.Subject || !bytes.Equal(h.Value, shown.Value)
	}), err
}
