package nodes

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// Kinds of records.
const (
	KindNode  protocol.Kind = "county-node"
	KindDoors protocol.Kind = "county-doors"
)

// Wish is what an operator wants of a node.
type Wish string

// The wishes; none is that nobody said anything: a node that the county began with.
const (
	In  Wish = "in"
	Out Wish = "out"
)

// State is how far a node is.
type State string

// The states.
const (
	Asks   State = "asks"   // it runs and would like to belong; an operator has not said so
	Joins  State = "joins"  // it follows, and has no vote yet
	Votes  State = "votes"  // it belongs
	Leaves State = "leaves" // it is still there, and is to go
	Gone   State = "gone"
)

// Why is what a step waits for.
type Why string

// The reasons.
const (
	WhySilent Why = "silent" // it does not answer at its address
	WhyBehind Why = "behind" // it still takes over the records
	WhyPhotos Why = "photos" // photos are still being copied to those that stay
	WhyQuorum Why = "quorum" // too many others are silent: the county would stand still
	WhyAfter  Why = "after"  // the node that takes its place is not ready

	WhyDamaged Why = "damaged" // its storage was damaged in the last week; no step waits for that
)

// Node is one of the county's nodes.
type Node struct {
	Name     care.ID `json:"name"`
	Raft     string  `json:"raft,omitempty"`     // where the other nodes reach its log
	Routes   string  `json:"routes,omitempty"`   // and its gateway
	Stations string  `json:"stations,omitempty"` // where stations reach it; empty: it does not say
	Wish     Wish    `json:"wish,omitempty"`
	After    care.ID `json:"after,omitempty"` // it goes when this one votes
	State    State   `json:"state,omitempty"`
	Why      Why     `json:"why,omitempty"`
	Leads    bool    `json:"leads,omitzero"`
	Silent   bool    `json:"silent,omitzero"`   // it does not answer the one that leads
	Program  string  `json:"program,omitempty"` // time and revision of its program
	Level    int     `json:"level,omitzero"`    // the newest level that its program knows

	By care.ID   `json:"by,omitempty"`
	At time.Time `json:"at"`

	Rest protocol.Rest `json:",unknown"`
}

var (
	NodeKind = care.Declare[Node](KindNode, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Operator})
	AllNodes = NodeKind.Index(protocol.Index{Name: "all"})
)

// Moving reports whether what was wanted has not come about. A machine that was removed and asks to return
// has gone all the same.
func (n *Node) Moving() bool {
	return n.Wish == In && n.State != Votes || n.Wish == Out && n.State != Gone && n.State != Asks
}

// Counts reports whether the node has a vote now.
func (n *Node) Counts() bool { return n.State == Votes || n.State == Leaves }

// Doors are where stations reach the county. A station also keeps what it was told by
// hand, but for what is gone.
type Doors struct {
	Open []string `json:"open"`
	Gone []string `json:"gone,omitempty"`

	Rest protocol.Rest `json:",unknown"`
}

var DoorsKind = care.Declare[Doors](KindDoors, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Decider: care.Operator})

// DoorsRef names their one record.
var DoorsRef = protocol.Ref{Kind: KindDoors, ID: "county"}

func kinds() []care.Kind {
	return []care.Kind{
		NodeKind.Kind(),
		DoorsKind.Kind(),
		TokenKind.Kind(),
		SettingsKind.Kind(),
	}
}

// All lists every node that there is or was, by name.
func All(r protocol.Reader) ([]Node, error) {
	found, err := care.All(r, NodeKind, AllNodes)
	var out []Node
	for i := range found {
		out = append(out, found[i].Value)
	}
	sorting.SortFunc(out, func(a, b Node) int { return cmp.Compare(a.Name, b.Name) })
	return out, err
}

// Servers is where a station goes, given what it was told by hand: that first, as the
// address of a forwarder may be among it, and then what the county added.
func (d *Doors) Servers(told []string) []string {
	var out []string
	for _, s := range told {
		if !slices.Contains(d.Gone, s) || slices.Contains(d.Open, s) {
			out = append(out, s)
		}
	}
	for _, s := range d.Open {
		if !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	if len(out) == 0 { // better a dead door than none
		return told
	}
	return out
}
