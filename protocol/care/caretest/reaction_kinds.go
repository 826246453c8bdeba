package caretest

import (
	"context"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// checkKinds fails the test if a reaction would have answered a Change that its Kinds keep from it.
func (s *Site) checkKinds(r care.Reaction, c protocol.Change) {
	r.Kinds = nil
	if !r.Answers(&c) {
		return
	}
	var requests []care.Request
	err := s.View(context.Background(), func(rd protocol.Reader) (err error) {
		requests, err = r.Do(s.Engine.Linked(rd), c)
		return err
	})
	if err != nil || len(requests) > 0 {
		s.world.t.Fatalf("the Kinds of reaction %s leave out what %s writes: %d requests, %v", r.Name, c.Action, len(requests), err)
	}
}
