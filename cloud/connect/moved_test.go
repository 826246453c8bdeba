package connect_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/replication/store"
)

func TestTheEndOfAMovedBranchIsNotSent(t *testing.T) {
	story(t, func(c *county) {
		_, err := c.store.Do(c.t.Context(), protocol.Order{Action: "collision.separate"}, func(tx protocol.Tx) error {
			_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: kindVisit, ID: "a"}, Value: protocol.Value(store.Moved)})
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		c.book("b")
		crash := c.lead()
		c.expect("b booked", care.DeliveryAcknowledged)
		if got := fmt.Sprint(c.far.heard); got != "[send b booked]" {
			t.Errorf("the external system heard %s", got)
		}
		crash()
	})
}
