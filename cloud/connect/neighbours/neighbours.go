// Package neighbours takes to other counties what doctors here ask them, and what was found about their people, and
// answers what they ask. It writes, seals and judges letters; who may ask what is decided in protocol/care/service/people/othercounty, and
// the line is cloud/gateway/bridge.
//
//	no line, or nobody answers       the doctor reads so, and it is tried again until the day is over
//	an answer that is not theirs     passed over; the doctor reads so when nothing better comes
//	a letter comes twice             it is judged twice and written down once
//	somebody records one and sends   the answer opens for the county alone that asked; after ten minutes there is none
//	it again
package neighbours

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/gateway/bridge"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/othercounty"
	"xiangyi/protocol/neighbour"
	"xiangyi/protocol/seal"
)

// Line reaches other counties.
type Line interface {
	Ask(ctx context.Context, to neighbour.Name, letter []byte, fits func([]byte) error) error
}

// Config of both directions.
type Config struct {
	County neighbour.Name // this one
	Line   func() Line    // nil: there is none now
	Key    *seal.PrivateKey
	Engine *care.Engine // must run here, on the leader
	Store  protocol.Store
	Now    func() time.Time
	Rand   io.Reader
	Log    *slog.Logger
}

// Connector is the way out. It implements connect.Connector.
type Connector struct{ Config }

// New makes one.
func New(c Config) *Connector { return &Connector{c} }

// self is who acts here.
var self = care.Machine("neighbour")

// Name implements connect.Connector.
func (*Connector) Name() string { return "neighbour" }

// Independent implements connect.Independent: one county may be down while another answers.
func (*Connector) Independent() {}

// Reach implements connect.Connector. Each letter finds out for itself: one county that is away holds up no other.
func (*Connector) Reach(context.Context) error { return nil }

// Close implements connect.Connector.
func (*Connector) Close() {}

// Wants implements connect.Connector.
func (*Connector) Wants(c *protocol.Change) []int {
	for n := range c.Writes {
		if kind := c.Writes[n].Ref.Kind; kind == othercounty.KindAsk && c.Action == othercounty.AskFor || kind == othercounty.KindVisit && c.Action == othercounty.WriteHome {
			return []int{n}
		}
	}
	return nil
}

// Letter implements connect.Connector.
func (c *Connector) Letter(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	out, how := &letter{Connector: c}, ""
	if it.Ref.Kind == othercounty.KindAsk {
		a, _, err := care.Read(r, othercounty.AskKind, it.Ref.ID)
		if err != nil || a.State != othercounty.Open || !r.Now().Before(a.Until) {
			return nil, err
		}
		out.ask, out.known, out.to, out.about, out.body = a.Ask, a.Code, a.County, othercounty.AboutAsk, &a.Question
		how = a.Leave.How
	} else {
		v, rec, err := care.Read(r, othercounty.VisitKind, it.Ref.ID)
		if err != nil || rec.Head().Rev != it.Rev { // a later one says more
			return nil, err
		}
		v.Person = "" // this county's own name for them
		out.ask, out.to, out.about, out.body = v.Ask, v.County, othercounty.AboutVisit, &v
	}
	n, _, err := care.Read(r, othercounty.NeighbourKind, othercounty.NeighbourRef(out.to).ID)
	if errors.Is(err, protocol.ErrNotFound) {
		err = nil // nobody knows it any more: the letter waits, and says so
	}
	if n.Standing == othercounty.Trusted {
		out.key = n.Public()
	}
	if err == nil {
		out.agreed, err = othercounty.Agreed(r, out.to, how)
	}
	return out, err
}

// letter is one to another county.
type letter struct {
	*Connector
	ask    care.ID
	known  protocol.Code // what the doctor reads already
	to     neighbour.Name
	key    seal.PublicKey
	agreed bool // people's data may go there now
	about  string
	body   any
	reply  neighbour.Signed
}

// write signs a body for another county.
func (c *Config) write(to neighbour.Name, about string, answers seal.Digest, body any) (neighbour.Signed, error) {
	raw, err := json.Marshal(body)
	if err != nil {
		return neighbour.Signed{}, err
	}
	return neighbour.Write(c.Rand, c.Key, &neighbour.Letter{From: c.County, To: to, Sent: c.Now().UTC(), About: about, Answers: answers, Body: raw})
}

// patience is for how long one try waits.
const patience = 8 * time.Second

// errOther is an answer that the county that was asked did not write to this question.
var errOther = errors.New("an answer came that is not that county's")

// Send implements connect.Letter.
func (l *letter) Send(ctx context.Context) (connect.Answer, error) {
	line := l.Line()
	if line == nil || l.key.IsZero() {
		return connect.Answer{}, l.later(ctx, othercounty.NoLine)
	}
	if !l.agreed {
		return connect.Answer{}, l.later(ctx, othercounty.OwnPaper)
	}
	signed, err := l.write(l.to, l.about, seal.Digest{}, l.body)
	if err != nil {
		return connect.Answer{}, err
	}
	b, err := signed.Close(l.Rand, l.key)
	if err != nil {
		return connect.Answer{}, err
	}
	var r othercounty.Reply
	within, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	err = line.Ask(within, l.to, b, func(answer []byte) (err error) {
		l.reply, r, err = l.read(answer, signed.Digest())
		return err
	})
	switch {
	case ctx.Err() != nil:
		return connect.Answer{}, ctx.Err()
	case errors.Is(err, bridge.ErrAway):
		return connect.Answer{}, l.later(ctx, othercounty.NoAnswer)
	case err != nil:
		return connect.Answer{}, l.later(ctx, othercounty.Strange)
	case l.about == othercounty.AboutVisit && r.Code != "":
		return connect.Answer{Refusal: othercounty.Words(r.Code), Code: string(r.Code)}, nil
	}
	return connect.Answer{Foreign: string(r.Ask)}, nil
}

// read opens an answer, and holds it against the question.
func (l *letter) read(answer []byte, question seal.Digest) (signed neighbour.Signed, r othercounty.Reply, err error) {
	signed, sealed, err := neighbour.Open(answer, l.Key)
	if err != nil {
		return signed, r, errOther
	}
	said, err := signed.Read(l.key)
	if err != nil || said.From != l.to || said.To != l.County || said.Answers != question || said.About != othercounty.AboutReply ||
		json.Unmarshal(said.Body, &r) != nil || r.Ask != l.ask || !sealed && r.Code == "" {
		return signed, r, errOther
	}
	return signed, r, nil
}

// later tells the doctor why there is no answer yet, once, and has it tried again.
func (l *letter) later(ctx context.Context, code protocol.Code) error {
	if l.about == othercounty.AboutAsk && l.known != code {
		if err := l.do(ctx, othercounty.Hear, &othercounty.Heard{Ask: l.ask, Code: code}); err != nil {
			return err
		}
	}
	return connect.ErrLater
}

// Ask implements connect.Letter: the other county knows a letter that it has, so it may be sent again.
func (*letter) Ask(context.Context) (connect.Answer, bool, error) {
	return connect.Answer{}, false, nil
}

// Repeatable implements connect.Letter. What goes home gets a receipt that people see; a question has its answer.
func (l *letter) Repeatable() bool { return l.about == othercounty.AboutAsk }

// Settle implements connect.Letter.
func (l *letter) Settle(ctx context.Context, _ connect.Answer) error {
	if l.about != othercounty.AboutAsk {
		return nil
	}
	return l.do(ctx, othercounty.Hear, &othercounty.Heard{Ask: l.ask, Letter: l.reply})
}

func (c *Config) do(ctx context.Context, name protocol.ActionName, in any) error {
	return c.as(ctx, self, name, in)
}

func (c *Config) as(ctx context.Context, who protocol.Actor, name protocol.ActionName, in any) error {
	raw, err := json.Marshal(in)
	if err != nil {
		return err
	}
	_, err = c.Engine.Do(ctx, care.Request{Actor: who, Name: name, Input: raw})
	return err
}
