package collision

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// origin says from which histories a revision descends.
type origin uint8

const (
	first  origin = 1 << iota // from a history that keeps the ID
	second                    // from the rejournaled one
	edited                    // from a revision that somebody wrote on top of both
)

// node is a revision of a record.
type node struct {
	protocol.Head
	action protocol.ActionName
	origin origin
	head   bool
}

func (n *node) moved() bool { return string(n.Value) == store.Moved }

// graph is every revision of a record, also those behind a store.Moved, the newest first.
type graph struct {
	j     *journal
	nodes []*node
	byRev map[protocol.Rev]*node
}

func (j *journal) graph(ref protocol.Ref) (*graph, error) {
	g := &graph{j: j, byRev: map[protocol.Rev]*node{}}
	heads, err := j.s.Heads(ref)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	for _, rev := range heads {
		n, err := g.visit(ref, rev)
		if err != nil {
			return nil, err
		}
		if n != nil {
			n.head = true
		}
	}
	slices.SortStableFunc(g.nodes, func(a, b *node) int { return cmp.Compare(b.HLC, a.HLC) })
	return g, nil
}

// visit loads a revision after its ancestors. It returns nil for one that is missing, erased or another record's.
func (g *graph) visit(ref protocol.Ref, rev protocol.Rev) (*node, error) {
	if n, seen := g.byRev[rev]; seen {
		return n, nil
	}
	g.byRev[rev] = nil
	h, err := g.j.s.Revision(rev)
	if errors.Is(err, protocol.ErrNotFound) || err == nil && (h.Ref != ref || h.Value == nil) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	c, err := g.j.s.Change(rev.Position)
	if err != nil {
		return nil, err
	}
	n := &node{Head: h, action: c.Action}
	for _, p := range h.Parents {
		parent, err := g.visit(ref, p)
		if err != nil {
			return nil, err
		}
		if parent != nil {
			n.origin |= parent.origin
		}
	}
	if g.j.wrote(&h) {
		n.origin |= second
	}
	switch {
	case n.moved():
		n.origin = 0
	case n.origin == 0:
		n.origin = first
	case n.origin == first|second && !strings.HasPrefix(string(n.action), "conflict."):
		n.origin |= edited // merging heads or choosing one adds no content, and can be undone
	}
	g.byRev[rev], g.nodes = n, append(g.nodes, n)
	return n, nil
}

func (g *graph) filter(keep func(*node) bool) []*node {
	return slices.DeleteFunc(slices.Clone(g.nodes), func(n *node) bool { return !keep(n) })
}

// foreignRoots are the revisions by which other histories created the record.
func (g *graph) foreignRoots() (out []*protocol.Head) {
	for _, n := range g.nodes {
		if len(n.Parents) == 0 && n.origin == first {
			out = append(out, &n.Head)
		}
	}
	return out
}

// tips are the last revisions of one origin alone, as far as they were not moved away.
func (g *graph) tips(of origin) []*node {
	live, covered := map[protocol.Rev]bool{}, map[protocol.Rev]bool{}
	var mark func(*node)
	mark = func(n *node) {
		if n == nil || n.moved() || live[n.Rev] {
			return
		}
		live[n.Rev] = true
		for _, p := range n.Parents {
			covered[p] = covered[p] || n.origin == of
			mark(g.byRev[p])
		}
	}
	for _, n := range g.filter(func(n *node) bool { return n.head }) {
		mark(n)
	}
	return g.filter(func(n *node) bool { return n.origin == of && live[n.Rev] && !covered[n.Rev] })
}

func revs(nodes ...*node) []protocol.Rev {
	out := []protocol.Rev{} // nil parents would mean all heads
	for _, n := range nodes {
		if !slices.Contains(out, n.Rev) {
			out = append(out, n.Rev)
		}
	}
	return out
}
