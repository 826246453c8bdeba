package nodes

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Names of the actions that hosts run or follow.
const (
	Add     protocol.ActionName = "nodes.add"
	Remove  protocol.ActionName = "nodes.remove"
	Replace protocol.ActionName = "nodes.replace"
	Note    protocol.ActionName = "nodes.note"
)

func step(name protocol.ActionName, title string) care.Action {
	return care.Action{Name: name, Title: title, Roles: []care.Role{care.Operator}, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty}
}

// mostVotes is more than any county needs: each further node makes every write slower.
const mostVotes = 7

// Newcomer is the input of nodes.add.
type Newcomer struct {
	Node care.ID `json:"node"`
	Raft string  `json:"raft,omitempty"` // may be left out for one that asks: it has said where it is
}

// add lets a node in. It votes when it holds everything.
func add() care.Action { return care.Do(step(Add, "加入节点"), addNode) }

func addNode(d *care.Deed, in Newcomer) error {
	all, err := still(d)
	if err != nil {
		return err
	}
	n, err := all.newcomer(in.Node, in.Raft)
	if err != nil {
		return err
	}
	if votes := all.votes(""); len(votes) >= mostVotes {
		return protocol.Refuse("too-many", "县里已经有七个节点，再多只会变慢").Offer("/nodes")
	}
	return n.write(d)
}

// Which is the input of nodes.remove.
type Which struct {
	Node care.ID `json:"node"`
	Sure string  `json:"sure,omitempty"` // "yes": also when no further failure is borne then
}

// remove takes a node out of the county. Its machine stops by itself.
func remove() care.Action {
	return care.Do(step(Remove, "移除节点"), func(d *care.Deed, in Which) error {
		all, err := every(d)
		if err != nil {
			return err
		}
		n := all.named(in.Node)
		if n == nil || n.State == Gone {
			return errNoNode()
		}
		if n.Counts() { // who has no vote may always go: so ends a joining that cannot succeed
			if err := all.idle(); err != nil {
				return err
			}
			if err := all.bears(in.Node, in.Sure == "yes"); err != nil {
				return err
			}
		}
		for i := range all { // whom it was to replace stays
			if o := &all[i]; o.After == in.Node {
				o.Wish, o.After, o.Why = In, "", ""
				if err := o.write(d); err != nil {
					return err
				}
			}
		}
		n.Wish, n.After = Out, ""
		return n.write(d)
	})
}

// Exchange is the input of nodes.replace.
type Exchange struct {
	Node care.ID `json:"node"`
	By   care.ID `json:"by,omitempty"`   // the new node; none: the same one at another address
	Raft string  `json:"raft,omitempty"` // of the new one, or the new address
}

// replace puts a new node in the place of one, or the same at another address.
func replace() care.Action {
	return care.Do(step(Replace, "更换节点"), func(d *care.Deed, in Exchange) error {
		all, err := still(d)
		if err != nil {
			return err
		}
		old := all.named(in.Node)
		if old == nil || !old.Counts() {
			return errNoNode()
		}
		if in.By == "" || in.By == in.Node {
			return all.move(d, old, in.Raft)
		}
		n, err := all.newcomer(in.By, in.Raft)
		if err != nil {
			return err
		}
		if err := n.write(d); err != nil {
			return err
		}
		old.Wish, old.After = Out, in.By
		return old.write(d)
	})
}

// move has a node reached at another address. Its old machine must be off: two of one
// name would both vote.
func (all county) move(d *care.Deed, n *Node, raft string) error {
	if err := all.free(n.Name, raft); err != nil {
		return err
	}
	if !n.Silent {
		return protocol.Refuse("still-runs", "请先停掉这个节点的程序，再更换地址：同名的两台机器会同时投票").OnField("raft")
	}
	n.Raft, n.Wish = raft, In
	return n.write(d)
}

// county is all nodes as they stand.
type county []Node

func every(d *care.Deed) (county, error) {
	all, err := All(d)
	return all, err
}

// still is every, when nothing is under way and all nodes understand a change.
func still(d *care.Deed) (county, error) {
	all, err := every(d)
	if err != nil {
		return nil, err
	}
	var level protocol.LedgerLevel
	if level, _, err = care.Read(d, care.LevelKind, protocol.LevelRef.ID); err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	if level.Level < 1 {
		return nil, protocol.Refuse("upgrade-first", "还有节点运行旧版本或没有应答：请先让它们升级并运行，或移除没有应答的节点").Offer("/nodes")
	}
	return all, all.idle()
}

// idle refuses a second change while one is under way.
func (all county) idle() error {
	for i := range all {
		if all[i].Moving() {
			return protocol.Refuse("one-at-a-time", "还有节点正在加入或离开，一次只改一个：请等它完成，或移除正在加入的节点").Offer("/nodes")
		}
	}
	return nil
}

func (all county) named(name care.ID) *Node {
	for i := range all {
		if all[i].Name == name {
			return &all[i]
		}
	}
	return nil
}

// newcomer is a node that may join.
func (all county) newcomer(name care.ID, raft string) (*Node, error) {
	if !isName(string(name)) {
		return nil, protocol.Refuse("bad-name", "节点名称只用小写字母、数字、点和短横线，和它证书里的名称一致，例如 n4").OnField("node")
	}
	n := all.named(name)
	if n != nil && n.State != Asks && n.State != Gone {
		return nil, protocol.Refuse("same-name", "已经有这个名称的节点").OnField("node")
	}
	if n == nil || n.State == Gone {
		n = &Node{Name: name}
	}
	if raft == "" {
		raft = n.Raft
	}
	if err := all.free(name, raft); err != nil {
		return nil, err
	}
	return &Node{Name: name, Raft: raft, Routes: n.Routes, Stations: n.Stations, Program: n.Program, Level: n.Level, Wish: In, State: Joins}, nil
}

func isName(s string) bool {
	ok := func(r rune) bool { return r >= 'a' && r <= 'z' || r >= '0' && r <= '9' || r == '-' || r == '.' }
	return s != "" && len(s) <= 32 && strings.TrimFunc(s, ok) == "" && s[0] != '-' && s[0] != '.'
}

// free refuses what is no address, or another node's.
func (all county) free(name care.ID, raft string) error {
	at := strings.LastIndexByte(raft, ':')
	port, err := strconv.Atoi(raft[at+1:])
	if at <= 0 || err != nil || port < 1 || port > 65535 || len(raft) > 255 || strings.ContainsAny(raft, " /@") {
		return protocol.Refuse("bad-address", "请写地址和端口，例如 10.0.0.4:7400").OnField("raft")
	}
	if slices.ContainsFunc(all, func(n Node) bool { return n.Name != name && n.State != Gone && n.Raft == raft }) {
		return protocol.Refuse("same-address", "另一个节点已经用这个地址").OnField("raft")
	}
	return nil
}

// votes lists who votes, without one.
func (all county) votes(but care.ID) (out []*Node) {
	for i := range all {
		if all[i].Counts() && all[i].Name != but {
			out = append(out, &all[i])
		}
	}
	return out
}

// Spare is how many of these nodes may fail before the county stands still; below zero
// it does already.
func Spare(votes, silent int) int { return votes - silent - (votes/2 + 1) }

// spare counts without one node; "" leaves none out.
func (all county) spare(but care.ID) int {
	votes, silent := all.votes(but), 0
	for _, n := range votes {
		if n.Silent {
			silent++
		}
	}
	return Spare(len(votes), silent)
}

// bears refuses to take a node away without which the county would stand still, and asks
// again where it would with the next failure.
func (all county) bears(name care.ID, sure bool) error {
	now, then := all.spare(""), all.spare(name)
	switch {
	case len(all.votes(name)) == 0:
		return protocol.Refuse("last-one", "这是最后一个节点，移除后县里什么都没有了").Offer("/nodes")
	case then < 0:
		return protocol.Refuse("quorum", "现在移除它，县里就会停止工作：其余节点有的没有应答。请先恢复或移除没有应答的节点").Offer("/nodes")
	case then == 0 && (now > 0 || len(all.votes(name)) == 1) && !sure: // the last copy is no copy
		return protocol.Refuse("no-spare", "移除后再坏一个节点，县里就会停止工作。请先加入新节点，或确认仍然移除").OnField("sure").Offer("/nodes/" + string(name))
	}
	return nil
}

func errNoNode() error {
	return protocol.Refuse("no-node", "县里没有这个节点，请刷新后再看").OnField("node").Offer("/nodes")
}

func (n *Node) write(d *care.Deed) error {
	n.By, n.At = d.Actor.ID, d.Now()
	return care.Put(d, NodeKind, n.Name, n)
}
