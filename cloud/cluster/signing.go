package cluster

import (
	"context"
	"slices"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/seal"
)

func markOf(key seal.PublicKey) string { return seal.Sum(key.Marshal()).String()[:16] }

func marksOf(keys []seal.PublicKey) (out []string) {
	for _, k := range keys {
		if !k.IsZero() {
			out = append(out, markOf(k))
		}
	}
	return out
}

// signing is the key with which the county signs now.
func (n *Node) signing() *seal.PrivateKey { return n.Secrets.Signing(n.ledger.Signs()) }

func (n *Node) keyState() nodeapi.KeyState {
	s := nodeapi.KeyState{Now: markOf(n.ledger.Signs())}
	if last := n.ledger.LastKey(); !last.Equal(n.ledger.Signs()) {
		s.Next, s.From = markOf(last), n.ledger.SignsFrom()
	}
	return s
}

// handOver has the next key of this node's file sign for the county from its day on, once every node of the group has it.
func (s *steward) handOver(ctx context.Context, seats []seat) error {
	if level, err := s.group.Level(); err != nil || level < ledger.AutomaticLevel {
		return err
	}
	last := s.group.LastKey()
	at := 1 + slices.IndexFunc(s.next, func(n seal.NextKey) bool { return n.Key.Public().Equal(last) })
	if at == len(s.next) {
		return nil
	}
	next := s.next[at].Key.Public()
	if slices.ContainsFunc(seats, func(seat seat) bool {
		return seat.there && (seat.word == nil || !slices.Contains(seat.word.Signs, markOf(next)))
	}) {
		return nil
	}
	s.log.Info("every node has the key with which the county signs next", "key", markOf(next), "from", s.next[at].From)
	return s.group.HandOver(ctx, next, s.next[at].From)
}
