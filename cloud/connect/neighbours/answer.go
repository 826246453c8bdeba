package neighbours

import (
	"context"
	"errors"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/othercounty"
	"xiangyi/protocol/neighbour"
	"xiangyi/protocol/seal"
)

// Answer reads a letter of another county and says what it is told; nil is no answer, and it asks again. Everything that
// is said, and every no, is on record first.
func (c *Config) Answer(ctx context.Context, b []byte) []byte {
	signed, sealed, err := neighbour.Open(b, c.Key)
	if err != nil || !sealed {
		c.Log.Warn("what came from another county is no letter to this one")
		return nil
	}
	claims, err := signed.Claims()
	if err != nil {
		c.Log.Warn("a letter of another county cannot be read")
		return nil
	}
	r, err := c.judge(ctx, &claims, signed)
	if err != nil {
		c.Log.Info("another county is answered when it asks again", "county", string(claims.From), "err", err)
		return nil
	}
	return c.reply(ctx, &claims, signed.Digest(), &r)
}

// judge does what a letter asks for.
func (c *Config) judge(ctx context.Context, l *neighbour.Letter, signed neighbour.Signed) (othercounty.Reply, error) {
	var body struct {
		Ask   care.ID `json:"ask"`
		Staff care.ID `json:"staff"`
	}
	_ = json.Unmarshal(l.Body, &body) // what it lacks is the action's to say
	who := self
	if asks := care.ID(l.From) + "." + body.Staff; body.Staff != "" && asks.Valid() {
		who.ID = asks
	}
	action := othercounty.Judge
	if l.About == othercounty.AboutVisit {
		action = othercounty.Come
	}
	err := c.as(ctx, who, action, &othercounty.Post{Letter: signed})
	if refusal, refused := protocol.AsRefusal(err); refused {
		c.Log.Warn("a letter of another county is refused", "county", string(l.From), "code", string(refusal.Code))
		return othercounty.Reply{Ask: body.Ask, Code: refusal.Code}, nil
	}
	if err != nil || action == othercounty.Come {
		return othercounty.Reply{Ask: body.Ask}, err
	}
	raw, err := protocol.Encode(&othercounty.Look{Outside: othercounty.OutsideID(l.From, body.Ask)})
	if err != nil {
		return othercounty.Reply{}, err
	}
	told, err := c.Engine.Show(ctx, care.Request{Actor: who, Name: othercounty.Tell, Input: raw})
	if refusal, refused := protocol.AsRefusal(err); refused {
		return othercounty.Reply{Ask: body.Ask, Code: refusal.Code}, nil
	}
	r, _ := told.(othercounty.Reply)
	return r, err
}

// reply writes the answer: sealed for the county if it is trusted, else an open no that names nobody.
func (c *Config) reply(ctx context.Context, l *neighbour.Letter, question seal.Digest, r *othercounty.Reply) []byte {
	var n othercounty.Neighbour
	err := connect.View(ctx, c.Store, c.Engine, func(rd protocol.Reader) (err error) {
		n, _, err = care.Read(rd, othercounty.NeighbourKind, othercounty.NeighbourRef(l.From).ID)
		return err
	})
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	key := seal.PublicKey{}
	if n.Standing == othercounty.Trusted {
		key = n.Public()
	}
	if key.IsZero() && r.Code == "" {
		return nil
	}
	signed, err := c.write(l.From, othercounty.AboutReply, question, r)
	if err != nil {
		c.Log.Error("an answer to another county cannot be written", "err", err)
		return nil
	}
	b, err := signed.Close(c.Rand, key)
	if err != nil {
		c.Log.Error("an answer to another county cannot be sealed", "err", err)
		return nil
	}
	return b
}
