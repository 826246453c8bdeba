package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/seal"
)

// group is what a steward needs of the ledger.
type group interface {
	Members() []ledger.Member
	Admit(ledger.Peer) error
	GiveVote(ledger.Peer) error
	Dismiss(id string) error
	Level() (int, error)
	Raise(ctx context.Context, to int) error
	Secret() uint32
	Adopt(ctx context.Context, secret seal.Mark) error
	LastKey() seal.PublicKey
	HandOver(ctx context.Context, next seal.PublicKey, from time.Time) error
}

// steward brings the group to what operators want, one change at a time, and keeps what
// they see equal to what is. It runs on the leader, and remembers nothing: the next
// leader's goes on where it was.
type steward struct {
	self    string
	group   group
	store   protocol.Store
	engine  *care.Engine
	hearsay *hearsay
	own     func() report  // what this node would say of itself
	next    []seal.NextKey // of its file
	now     func() time.Time
	log     *slog.Logger
}

// stewardTime is how soon a wish is seen.
const stewardTime = time.Second

func (s *steward) run(ctx context.Context) {
	for ctx.Err() == nil {
		last, listened := s.store.Last(), s.hearsay.listened(s.now())
		err := s.round(ctx)
		if err != nil && ctx.Err() == nil {
			s.log.Warn("the group of nodes is looked at again", "err", err)
		}
		due := time.Duration(0) // other nodes fall silent without notice
		if err == nil && listened && len(s.group.Members()) == 1 {
			due = connect.MaxWait
		}
		protocol.Pause(ctx, protocol.UntilTick(stewardTime))
		waiting, cancel := s.hearsay.untilHeard(ctx)
		_ = connect.Await(waiting, s.store, last, 0, due) // either end is the time to look again
		cancel()
	}
}

// round does the one change that is due, and writes down how all stand.
func (s *steward) round(ctx context.Context) error {
	seats, err := s.seats(ctx)
	if err != nil {
		return err
	}
	if m := next(seats); m.what != stay {
		s.log.Info("the group of nodes changes", "node", m.peer.ID, "what", [...]string{"", "admitted", "votes", "dismissed"}[m.what])
		if err := s.do(m); err != nil {
			return err
		}
		if seats, err = s.seats(ctx); err != nil {
			return err
		}
		next(seats) // for what they wait for now
	}
	var failed []error
	for i := range seats {
		failed = append(failed, s.note(ctx, &seats[i]))
	}
	return errors.Join(append(failed, s.raise(ctx, seats), s.adopt(ctx, seats), s.handOver(ctx, seats))...)
}

func (s *steward) do(m move) error {
	switch m.what {
	case admit:
		return s.group.Admit(m.peer)
	case giveVote:
		return s.group.GiveVote(m.peer)
	}
	return s.group.Dismiss(m.peer.ID)
}

// mostAsking bounds how many strangers with a node's certificate are listed.
const mostAsking = 16

// seats joins the records, the group and what was heard.
func (s *steward) seats(ctx context.Context) ([]seat, error) {
	var out []seat
	err := s.store.View(ctx, func(r protocol.Reader) error {
		all, err := nodes.All(r)
		for i := range all {
			out = append(out, seat{Node: all[i]})
		}
		return err
	})
	named := func(name string) *seat {
		for i := range out {
			if string(out[i].Name) == name {
				return &out[i]
			}
		}
		out = append(out, seat{Node: nodes.Node{Name: care.ID(name)}})
		return &out[len(out)-1]
	}
	for _, m := range s.group.Members() {
		named(m.ID).sit(m.Addr, m.Votes)
	}
	if heard := s.hearsay.names(); len(heard) < len(out)+mostAsking {
		for _, name := range heard {
			if care.ID(name).Valid() {
				named(name)
			}
		}
	}
	now := s.now()
	early := !s.hearsay.listened(now)
	for i := range out {
		out[i].early = early
		if o := &out[i]; o.Wish == nodes.In && o.Counts() && !o.there { // left out of a restore: do not wait for it
			o.Wish = nodes.Out
		}
		if out[i].word = s.hearsay.of(string(out[i].Name), now); string(out[i].Name) == s.self {
			out[i].self, out[i].word = true, &word{report: s.own(), at: now}
		}
	}
	return out, err
}

// note writes down how a node stands, when that has changed.
func (s *steward) note(ctx context.Context, at *seat) error {
	seen := at.sight()
	if !at.changed() || at.At.IsZero() && seen.State == nodes.Gone {
		return nil
	}
	input, err := protocol.Encode(seen)
	if err == nil {
		_, err = s.engine.Do(ctx, care.Request{Actor: care.Machine("steward"), Name: nodes.Note, Input: input})
	}
	if err != nil {
		return fmt.Errorf("note node %s: %w", at.Name, err)
	}
	return nil
}

// raise lets the county write what every node of the group understands. Who is silent
// may run anything.
func (s *steward) raise(ctx context.Context, seats []seat) error {
	level, err := s.group.Level()
	if err != nil {
		return err
	}
	common := ledger.AutomaticLevel
	if level == 0 { // a new county has no upgrade to finish
		common = protocol.SupportedLevel()
	}
	for i := range seats {
		switch w := seats[i].word; {
		case !seats[i].there:
		case w == nil:
			return nil
		default:
			common = min(common, w.Level)
		}
	}
	if common <= level {
		return nil
	}
	s.log.Info("every node knows what this program writes", "level", common)
	return s.group.Raise(ctx, common)
}
