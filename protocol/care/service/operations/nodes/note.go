package nodes

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// Seen is the input of nodes.note: how the one that leads finds a node.
type Seen struct {
	Node     care.ID `json:"node"`
	Raft     string  `json:"raft,omitempty"`
	Routes   string  `json:"routes,omitempty"`
	Stations string  `json:"stations,omitempty"`
	State    State   `json:"state"`
	Why      Why     `json:"why,omitempty"`
	Leads    bool    `json:"leads,omitzero"`
	Silent   bool    `json:"silent,omitzero"`
	Program  string  `json:"program,omitempty"`
	Level    int     `json:"level,omitzero"`
	Moved    bool    `json:"moved,omitzero"` // Raft is where xyctl nodes move has put it
}

// Sight is what was noted last, to be compared.
func (n *Node) Sight() Seen {
	return Seen{n.Name, n.Raft, n.Routes, n.Stations, n.State, n.Why, n.Leads, n.Silent, n.Program, n.Level, false}
}

// note writes down how far a node is, and where stations go from now on.
func note() care.Action {
	a := step(Note, "节点状态")
	a.Roles = []care.Role{care.System}
	return care.Do(a, func(d *care.Deed, in Seen) error {
		n, _, err := care.Read(d, NodeKind, in.Node)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return err
		}
		if n.State == Gone && in.State == Votes { // it is back with a county that was restored from a backup
			n.Wish, n.After = "", ""
		}
		if n.Wish == In && n.Counts() && (in.State == Gone || in.State == Asks) { // a restore left it out
			n.Wish = Out
		}
		n.Name, n.Routes, n.Stations, n.State, n.Why = in.Node, in.Routes, in.Stations, in.State, in.Why
		n.Leads, n.Silent, n.Program, n.Level = in.Leads, in.Silent, in.Program, in.Level
		if n.Wish == "" || in.Moved { // else an operator has said where it is
			n.Raft = in.Raft
		}
		if err := n.write(d); err != nil {
			return err
		}
		return openDoors(d, &n)
	})
}

// openDoors tells stations of each new address, once.
func openDoors(d *care.Deed, changed *Node) error {
	all, err := All(d)
	if err != nil {
		return err
	}
	if at := slices.IndexFunc(all, func(n Node) bool { return n.Name == changed.Name }); at >= 0 {
		all[at] = *changed // what was just written may not be found by its index yet
	} else {
		all = append(all, *changed)
	}
	before, _, err := care.Read(d, DoorsKind, DoorsRef.ID)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	next := Doors{Gone: before.Gone, Rest: before.Rest}
	for i := range all {
		if n := &all[i]; n.Counts() && n.Stations != "" {
			next.Open = append(next.Open, n.Stations)
		}
	}
	for _, s := range before.Open {
		if !slices.Contains(next.Open, s) && !slices.Contains(next.Gone, s) {
			next.Gone = append(next.Gone, s)
		}
	}
	next.Gone = slices.DeleteFunc(slices.Clone(next.Gone), func(s string) bool { return slices.Contains(next.Open, s) })
	sorting.Sort(next.Open)
	sorting.Sort(next.Gone)
	if slices.Equal(next.Open, before.Open) && slices.Equal(next.Gone, before.Gone) {
		return nil
	}
	_, err = care.Write(d, DoorsKind, protocol.Draft{Ref: DoorsRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &next)
	return err
}
