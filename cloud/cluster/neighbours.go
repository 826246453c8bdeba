package cluster

import (
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/cloud/connect/neighbours"
	"xiangyi/cloud/gateway/bridge"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/othercounty"
	"xiangyi/protocol/neighbour"
)

// Neighbours join this county with others; without a Name there is no line to any.
type Neighbours struct {
	Name   neighbour.Name // short, among them: "east"
	Title  string         // 示例东县
	Phone  string         // of the office that answers for the records
	Listen string         // address for the others, on this node
	Doors  []string       // where the others reach the nodes of this county, all of them
}

func (n *Node) neighbours() neighbours.Config {
	return neighbours.Config{County: n.Neighbours.Name, Key: n.Secrets.Key, Engine: n.local, Store: n.ledger, Now: n.Now, Rand: n.Rand, Log: n.Log,
		Line: func() neighbours.Line {
			if b := n.bridge.Load(); b != nil {
				return b
			}
			return nil
		}}
}

// meet keeps the line to other counties while this node leads. It is stretched anew when it changes who is trusted.
func (n *Node) meet(ctx context.Context) {
	for ctx.Err() == nil {
		cursor := n.ledger.Last()
		if err := n.stretch(ctx, cursor); err != nil && ctx.Err() == nil {
			n.Log.Warn("the line to other counties is tried again", "err", err)
			protocol.Pause(ctx, 5*time.Second)
		}
	}
}

// stretch opens the line and holds it until what it rests on changes.
func (n *Node) stretch(ctx context.Context, cursor protocol.Cursor) error {
	others, err := n.introduced(ctx)
	if err != nil {
		return err
	}
	if len(others) > 0 {
		b, err := bridge.Open(bridge.Config{Name: n.Neighbours.Name, Listen: n.Neighbours.Listen, Doors: n.Neighbours.Doors, Own: n.TLS.Certificates[0], Others: others, Log: n.Log})
		if err != nil {
			return err
		}
		defer b.Close()
		c := n.neighbours()
		if err := b.Answer(c.Answer); err != nil {
			return err
		}
		n.bridge.Store(b)
		defer n.bridge.Store(nil)
	}
	_, err = protocol.News(ctx, n.ledger, cursor, func(c *protocol.Change) bool {
		return slices.Contains([]protocol.ActionName{othercounty.Introduce, othercounty.Trust, othercounty.Part}, c.Action) && c.Outcome == protocol.Done
	})
	return err
}

// introduced keeps this county's own card up to date, and gives those of the counties that are trusted.
func (n *Node) introduced(ctx context.Context) (out []neighbour.Card, err error) {
	var all []othercounty.Neighbour
	if err := n.ledger.View(ctx, func(r protocol.Reader) (err error) { all, err = othercounty.Neighbours(r); return err }); err != nil {
		return nil, err
	}
	own, err := n.card()
	if err != nil {
		return nil, err
	}
	known := false
	for i := range all {
		switch a := &all[i]; a.Standing {
		case othercounty.Trusted:
			out = append(out, a.Card)
		case othercounty.Own:
			known = known || a.Fingerprint() == own.Fingerprint()
		}
	}
	if known {
		return out, nil
	}
	text, err := own.Print(n.Rand, n.Secrets.Key)
	if err != nil {
		return nil, err
	}
	raw, err := protocol.Encode(&othercounty.CardText{Text: text})
	if err != nil {
		return nil, err
	}
	_, err = n.local.Do(ctx, care.Request{Actor: care.Machine("neighbour"), Name: othercounty.ShowCard, Input: raw})
	return out, err
}

// checkNeighbours refuses a configuration by which nobody could be introduced.
func (n *Node) checkNeighbours() error {
	if n.Neighbours.Name == "" {
		return nil
	}
	c, err := n.card()
	if err == nil {
		err = c.Check()
	}
	if err != nil {
		return fmt.Errorf("configuration: neighbours: %w", err)
	}
	return nil
}

func (n *Node) card() (neighbour.Card, error) {
	root, _ := pem.Decode(n.Roots)
	if root == nil {
		return neighbour.Card{}, errors.New("this county has no root certificate to show to others")
	}
	c := &n.Neighbours
	return neighbour.Card{Name: c.Name, Title: c.Title, Phone: c.Phone, Key: n.Secrets.Key.Public().Marshal(), Root: root.Bytes, Doors: c.Doors}, nil
}
