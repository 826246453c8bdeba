package cluster

import (
	"context"
	"slices"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/seal"
)

func (n *Node) secretState() (s nodeapi.SecretState, err error) {
	s.Now, s.Newest = n.ledger.Secret(), n.Secrets.Newest()
	own := n.Secrets.Signs()
	s.Unsaid = !own[len(own)-1].Equal(n.ledger.LastKey())
	s.Needs, err = n.ledger.Needs()
	return s, err
}

// adopt has the county seal by the newest secret that every node of the group has. Who is silent may have any file.
func (s *steward) adopt(ctx context.Context, seats []seat) error {
	if level, err := s.group.Level(); err != nil || level < ledger.AutomaticLevel {
		return err // nodes come and go while a county is upgraded
	}
	for _, mark := range s.own().Secrets {
		if mark.Number <= s.group.Secret() {
			return nil
		}
		if !slices.ContainsFunc(seats, func(at seat) bool { return at.there && !at.has(mark) }) {
			s.log.Info("every node has the county's new secret", "secret", mark.Number)
			return s.group.Adopt(ctx, mark)
		}
	}
	return nil
}

func (s *seat) has(mark seal.Mark) bool {
	return s.word != nil && slices.Contains(s.word.Secrets, mark)
}
