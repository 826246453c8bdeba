package store

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
)

// maxOvertakingBytes bounds what goes ahead of the journal with one alarm. A registration with its portrait, consents
// and a week of readings take a quarter of it.
const maxOvertakingBytes = 192 << 10

// Stored reports whether a Change is here, whole or in part.
func (s *Snapshot) Stored(p protocol.Position) (bool, error) {
	_, known, err := s.lookUpChange(p)
	return known, err
}

// Backlog is what a station's journal holds without a receipt.
type Backlog struct {
	snapshot *Snapshot
	lines    []Line
}

// Backlog is valid as long as the snapshot.
func (s *Snapshot) Backlog() (Backlog, error) {
	lines, err := s.lines()
	lines = slices.DeleteFunc(lines, func(l Line) bool { return l.Tail <= l.Held })
	return Backlog{s, lines}, err
}

// Count is the number of its Changes in a lane and the more urgent ones.
func (b Backlog) Count(lane protocol.Lane) (n int) {
	for _, l := range b.lines {
		if l.Lane <= lane {
			n += int(l.Tail - l.Held)
		}
	}
	return n
}

// Has reports whether a Change is in the backlog.
func (b Backlog) Has(p protocol.Position) bool {
	return p.Site == b.snapshot.Site() && slices.ContainsFunc(b.lines, func(l Line) bool {
		return l.Incarnation == p.Incarnation && l.Lane == p.Lane && l.Held < p.Seq && p.Seq <= l.Tail
	})
}

// Needs returns a Change of the backlog with those that must not arrive after it, in the order of sending: the parents
// of its writes, every urgent Change about the people whom it concerns, and so on for each of those. The urgent ones
// include a person's registration, consents, withdrawals and protections. linked lists the IDs of one person.
//
// It returns nothing if they are too large, or if one was journaled again: those go only in the journal's order.
func (b Backlog) Needs(first protocol.Position, linked func(protocol.ID) ([]protocol.ID, error)) ([]protocol.Change, error) {
	urgent, err := b.urgentBySubject()
	if err != nil {
		return nil, err
	}
	var needed []protocol.Change
	size := 0
	seen := map[protocol.Position]bool{}
	for todo := []protocol.Position{first}; len(todo) > 0; todo = todo[1:] {
		at := todo[0]
		if seen[at] || !b.Has(at) {
			continue
		}
		seen[at] = true
		c, err := b.snapshot.Change(at)
		if err != nil {
			return nil, err
		}
		size += sizeOf(&c)
		if size > maxOvertakingBytes || !c.Was.IsZero() {
			return nil, nil
		}
		needed = append(needed, c)
		for _, subject := range subjectsOf(&c) {
			ids, err := linked(subject)
			if err != nil {
				return nil, err
			}
			for _, id := range ids {
				todo = append(todo, urgent[id]...)
				delete(urgent, id)
			}
		}
		for i := range c.Writes {
			for _, parent := range c.Writes[i].Parents {
				todo = append(todo, parent.Position)
			}
		}
	}
	slices.SortFunc(needed, func(x, y protocol.Change) int {
		return cmp.Or(cmp.Compare(x.Lane, y.Lane), cmp.Compare(x.HLC, y.HLC))
	})
	return needed, nil
}

// urgentBySubject lists the urgent lane's Changes that wrote something. It reads no values.
func (b Backlog) urgentBySubject() (map[protocol.ID][]protocol.Position, error) {
	found := map[protocol.ID][]protocol.Position{}
	for _, l := range b.lines {
		if l.Lane != protocol.Urgent {
			continue
		}
		held := protocol.Position{Site: b.snapshot.Site(), Incarnation: l.Incarnation, Lane: l.Lane, Seq: l.Held}
		err := b.snapshot.eachOwn(held, func(row *changeRow) (bool, error) {
			if row.writes > 0 {
				found[row.change.Subject] = append(found[row.change.Subject], row.change.Position)
			}
			return true, nil
		})
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

func subjectsOf(c *protocol.Change) []protocol.ID {
	subjects := []protocol.ID{c.Subject}
	for i := range c.Writes {
		subjects = append(subjects, c.Writes[i].Subject)
	}
	slices.Sort(subjects)
	return slices.DeleteFunc(slices.Compact(subjects), func(id protocol.ID) bool { return id == "" })
}
