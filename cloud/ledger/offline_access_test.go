package ledger

import (
	"crypto/rand"
	"testing"

	"xiangyi/protocol"
)

func TestACountyIsFilledWhileItsNodeIsStopped(t *testing.T) {
	t.Parallel()
	c := county(t, 1)
	v := c.village("v01", 7)
	for range 60 {
		v.note(protocol.Clinical, "years of it")
	}
	c.expect(c.submit(c.leader(), v.frame(protocol.Clinical, 1, 10)), protocol.OK, 10)
	dir := c.options("n1").Dir
	c.stop("n1")

	s, err := OpenStopped(dir, c.keys, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if held, err := s.HighWater("v01", 7); err != nil || held[protocol.Clinical].Seq != 10 {
		t.Fatalf("the station goes on behind %d: %v", held[protocol.Clinical].Seq, err)
	}
	if err := s.Take([][]byte{v.frame(protocol.Clinical, 11, 30), v.frame(protocol.Clinical, 31, 50)}); err != nil {
		t.Fatal(err)
	}
	if err := s.Take([][]byte{v.frame(protocol.Clinical, 52, 60)}); err == nil {
		t.Error("a frame behind a gap is taken for held")
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}

	c.start("n1")
	c.expect(c.submit(c.leader(), v.frame(protocol.Clinical, 51, 60)), protocol.OK, 60)
	if err := c.leader().Audit(t.Context(), nil, c.public); err != nil {
		t.Error(err)
	}
}

func TestANodeThatNeverRanIsNotFilled(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	if s, err := OpenStopped(t.TempDir(), c.keys, rand.Reader); err == nil {
		t.Error("it would have no votes", s.Close())
	}
}
