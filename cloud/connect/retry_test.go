package connect_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol/care"
)

func TestFailingItemHoldsUpOnlyItsPatientUntilParked(t *testing.T) {
	for fault, want := range map[step]care.DeliveryState{
		deaf: care.DeliveryInDoubt, garbles: care.DeliveryInDoubt, putsOff: care.DeliveryParked, unavailable: care.DeliveryParked,
	} {
		story(t, func(c *county) {
			c.far.on("p1.a", slices.Repeat([]step{fault}, 100)...)
			c.book("p1.a")
			c.book("p1.b")
			c.book("p2.a")
			defer c.lead()()
			c.pass(2 * time.Second)
			c.holds("p2.a", "booked")
			c.holds("p1.b")
			c.pass(10 * time.Minute)
			if c.expect("p1.a booked", want).Reason == "" {
				t.Errorf("%s: no reason", fault)
			}
			c.holds("p1.b", "booked")
		})
	}
}

func TestOutageParksNothing(t *testing.T) {
	for _, fault := range []step{deaf, putsOff, unavailable} {
		story(t, func(c *county) {
			for _, id := range []care.ID{"p1.a", "p2.a"} {
				c.far.on(id, slices.Repeat([]step{fault}, 40)...)
				c.book(id)
			}
			defer c.lead()()
			c.pass(time.Hour)
			c.holds("p1.a", "booked")
			c.holds("p2.a", "booked")
		})
	}
}

type independent struct{ connect.Connector }

func (independent) Independent() {}

func TestIndependentItemsOfOnePatientDoNotWait(t *testing.T) {
	story(t, func(c *county) {
		c.far.on("p1.a", slices.Repeat([]step{putsOff}, 100)...)
		c.book("p1.a")
		c.book("p1.b")
		l := c.loop()
		l.Connector = independent{c.far}
		ctx, cancel := context.WithTimeout(c.t.Context(), 10*time.Minute)
		defer cancel()
		_ = l.Run(ctx)
		c.expect("p1.a booked", care.DeliverySent)
		c.holds("p1.b", "booked")
	})
}
