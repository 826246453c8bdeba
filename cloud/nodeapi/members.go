package nodeapi

import (
	"time"

	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/seal"
)

// NodeList is what an operator hears of the county's nodes.
type NodeList struct {
	Level  int        `json:"level"`  // at which the county writes
	Secret uint32     `json:"secret"` // the number of the county's secret by which it seals
	Signs  KeyState   `json:"signs"`
	Nodes  []LiveNode `json:"nodes"`
}

// LiveNode is a node as the leader finds it now.
type LiveNode struct {
	nodes.Node
	Command uint64      `json:"command"`           // newest in its records, when it was last heard
	Newest  uint64      `json:"newest"`            // the leader's
	Belongs bool        `json:"belongs"`           // to the group
	Secrets []seal.Mark `json:"secrets,omitempty"` // in its file; none: it is silent
	Needs   []uint32    `json:"needs,omitempty"`   // without which its records cannot be read
	Signs   []string    `json:"signs,omitempty"`   // marks of the keys with which the county signs, as its file has them
}

// KeyState says with which key the county signs, and which one follows (protocol/seal/DESIGN.md, Rotation). Keys are named by their marks.
type KeyState struct {
	Now  string    `json:"now"`
	Next string    `json:"next,omitempty"` // known to all, and signs from then on
	From time.Time `json:"from,omitzero"`
}
