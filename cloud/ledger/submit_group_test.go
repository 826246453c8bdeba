package ledger

import (
	"context"
	"errors"
	"testing"

	"xiangyi/protocol"
)

func TestIntakeProposesFramesInOrderAtFlush(t *testing.T) {
	t.Parallel()
	c := county(t, 3)
	intake := c.leader().NewIntake()
	v := c.village("v01", 7)
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	var waits []func(context.Context) (protocol.Receipt, error)
	for n := 1; n <= 30; n++ {
		v.note(protocol.Clinical, "in groups of ten")
		wait, err := intake.Enter(v.frame(protocol.Clinical, n, n))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := wait(ended); !errors.Is(err, protocol.ErrUnknown) {
			t.Fatalf("frame %d before its flush: %v", n, err)
		}
		if waits = append(waits, wait); n%10 == 0 {
			intake.Flush()
		}
	}
	intake.Flush()
	for n, wait := range waits {
		r, err := wait(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		c.expect(r, protocol.OK, protocol.Seq(n+1))
	}
}
