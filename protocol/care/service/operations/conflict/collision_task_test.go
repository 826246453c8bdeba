package conflict_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/conflict"
)

func TestSupervisorClosesACollisionTask(t *testing.T) {
	w, _, _ := world(t)
	county := w.County()
	county.Do(doctor, "board.set", set{Kind: "counter", ID: "x"})
	c := conflict.Collision{Site: "v01", About: protocol.Ref{Kind: "counter", ID: "x"}, Separated: true}
	if err := c.Report(t.Context(), county.Model, care.Machine("collisions")); err != nil {
		t.Fatal(err)
	}
	open := func() (ids []care.ID) {
		county.Look(func(r protocol.Reader) (err error) {
			ids, err = care.IDs(r, care.OpenTasksOf(care.Supervisor, "v01"))
			return err
		})
		return ids
	}
	if len(open()) != 1 {
		t.Fatalf("open tasks: %v", open())
	}
	county.Do(caretest.Staff("q01", care.Supervisor), "conflict.decide", conflict.Decision{Task: open()[0], Reason: "库存已核对"})
	if len(open()) != 0 {
		t.Errorf("still open: %v", open())
	}
}
