package collision

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// Action names the Changes that repair.
const Action protocol.ActionName = "collision.separate"

// Repair is one Change that sets one record right. Its revisions name their parents, so what arrives after Find is
// never overwritten: it stays a head, for the next Plan.
type Repair struct {
	Ref   protocol.Ref
	steps []step
}

type step struct {
	protocol.Draft
	afterMoved bool // the Change's store.Moved revision is a parent too
}

// Order is the order under which Apply runs, at the county. It has no key: after an unknown outcome, Find again.
func (r *Repair) Order() protocol.Order {
	return protocol.Order{
		Actor:   protocol.Actor{ID: "collisions", Role: "system"},
		Action:  Action,
		Purpose: "operations",
		Lane:    protocol.Clinical,
	}
}

// Apply writes the revisions.
func (r *Repair) Apply(tx protocol.Tx) error {
	var moved protocol.Rev
	for _, s := range r.steps {
		if s.afterMoved {
			s.Parents = append(slices.Clone(s.Parents), moved)
		}
		if s.Custodian != "" { // only a higher fence lets the county write; the custodian stays the same
			record, err := tx.Get(s.Ref)
			if err == nil {
				s.Fence = record.Custodian().Fence + 1
			} else if !errors.Is(err, protocol.ErrNotFound) {
				return err
			}
		}
		rev, err := tx.Put(s.Draft)
		if err != nil {
			return err
		}
		if string(s.Value) == store.Moved {
			moved = rev
		}
	}
	return nil
}

func (j *journal) repair(ref protocol.Ref) (Repair, error) {
	r := Repair{Ref: ref}
	g, err := j.graph(ref)
	if err != nil {
		return r, err
	}
	if replace(j, ref.ID) != ref.ID {
		r.steps, err = j.separate(g)
	} else {
		r.steps, err = j.redirect(g)
	}
	return r, err
}

// separate moves the journal's branch of a record to the new ID, and restores the other branch if a merge covered it.
func (j *journal) separate(g *graph) ([]step, error) {
	tainted := g.filter(func(n *node) bool { return n.head && n.origin&second != 0 })
	firsts, seconds := g.tips(first), g.tips(second)
	earlier := g.filter(func(n *node) bool { return n.head && n.moved() })
	if len(tainted) == 0 && len(earlier) > 0 && len(firsts) > 0 { // the other branch came after the move
		return []step{{Draft: draft(firsts[0], revs(append(earlier, firsts[0])...))}}, nil
	}
	if len(tainted) == 0 {
		return nil, nil
	}
	if len(seconds) == 0 {
		seconds = tainted // the journal's own revision already built on the other branch
	}
	var move, keep []*node
	for _, n := range tainted {
		switch {
		case n.origin&edited == 0:
		case len(firsts) == 0 || likeness(n, seconds[0]) > likeness(n, firsts[0]):
			move = append(move, n)
		default:
			keep = append(keep, n)
		}
	}
	if len(move) == 0 {
		move = seconds
	}
	steps, err := j.copyAway(move)
	if err != nil {
		return nil, err
	}
	steps = append(steps, endBranch(slices.Concat(seconds, tainted, earlier)))

	covered := slices.DeleteFunc(slices.Clone(firsts), func(n *node) bool { return n.head })
	for _, n := range keep {
		steps = append(steps, step{draft(n, revs(covered...)), true})
	}
	for i, n := range firsts {
		if len(keep) == 0 && (i == 0 || !n.head) {
			steps = append(steps, step{draft(n, revs(n)), true})
		}
	}
	return steps, nil
}

// copyAway writes revisions under the new ID, on top of the last that was copied there. What people wrote there since
// becomes an ordinary conflict.
func (j *journal) copyAway(nodes []*node) ([]step, error) {
	target, err := j.graph(protocol.Ref{Kind: nodes[0].Ref.Kind, ID: replace(j, nodes[0].Ref.ID)})
	if err != nil {
		return nil, err
	}
	copied := target.filter(func(n *node) bool { return n.action == Action })
	var steps []step
	for _, n := range nodes {
		d, err := j.renamedDraft(n, revs(copied[:min(1, len(copied))]...))
		if err != nil {
			return nil, err
		}
		if len(copied) == 0 || !bytes.Equal(copied[0].Value, d.Value) {
			steps = append(steps, step{Draft: d})
		}
	}
	return steps, nil
}

// redirect puts the new IDs into a record that keeps its own.
func (j *journal) redirect(g *graph) ([]step, error) {
	var steps []step
	for _, n := range g.nodes {
		if !n.head || !j.mentions(&n.Write) || n.origin != second && !j.wrote(&n.Head) {
			continue
		}
		d, err := j.renamedDraft(n, revs(n))
		if err != nil {
			return nil, err
		}
		switch {
		case d.Subject != n.Subject:
			// Stations that follow only the other patient must hear that the record has left.
			d.Parents = revs()
			steps = append(steps, endBranch([]*node{n}), step{d, true})
		case n.Custodian == "": // a slot or number in use is not fenced for the sake of a reference
			steps = append(steps, step{Draft: d})
		}
	}
	return steps, nil
}

// endBranch ends revisions with a store.Moved, which reaches every scope that has one of them.
func endBranch(nodes []*node) step {
	d := draft(nodes[0], revs(nodes...))
	d.Value = protocol.Value(store.Moved)
	for _, n := range nodes {
		for _, scope := range n.AllScopes() {
			if scope != protocol.PersonScope(d.Subject) && !slices.Contains(d.Scopes, scope) {
				d.Scopes = append(d.Scopes, scope)
			}
		}
	}
	return step{Draft: d}
}

func draft(n *node, parents []protocol.Rev) protocol.Draft {
	return protocol.Draft{
		Ref:       n.Ref,
		Value:     n.Value,
		Subject:   n.Subject,
		Scopes:    append([]protocol.Scope{}, n.Scopes...), // nil would inherit the parents'
		Custodian: n.Custodian,
		Parents:   parents,
		Class:     n.Class,
	}
}

func (j *journal) renamedDraft(n *node, parents []protocol.Rev) (d protocol.Draft, err error) {
	d = draft(n, parents)
	d.Ref.ID, d.Subject = replace(j, d.Ref.ID), replace(j, d.Subject)
	for i := range d.Scopes {
		d.Scopes[i] = replace(j, d.Scopes[i])
	}
	d.Value, err = protocol.Canonical([]byte(replace(j, string(d.Value)))) // an ID may be a member's name
	return d, err
}

// likeness rates how much of a branch's last revision an edit on top of both branches kept. The patient decides. Where
// that is the colliding ID itself, the number of equal fields does.
func likeness(edit, tip *node) int {
	var ours, theirs map[string]json.RawMessage
	if edit.Subject != tip.Subject || json.Unmarshal(edit.Value, &ours) != nil || json.Unmarshal(tip.Value, &theirs) != nil {
		return 0
	}
	score := 1
	for name, value := range ours {
		if bytes.Equal(value, theirs[name]) {
			score++
		}
	}
	return score
}
