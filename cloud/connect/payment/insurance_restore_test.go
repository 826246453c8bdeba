package payment

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	service "xiangyi/protocol/care/service/visits/payment"
)

func TestOrdersFromBeforeARestoreWaitForFinance(t *testing.T) {
	c := newClinic(t)
	c.claims.Resumed = ref(care.KindCursor, "resumed")
	c.sale.Sale.Authorised = true
	c.sell(c.sale)
	c.Advance(time.Hour)
	c.county.Seed(c.claims.Resumed, "", &care.Progress{Follower: "resumed", Cursor: 7, At: c.World.Now()})
	c.run()
	c.agrees()

	listed := c.difference(service.Restored).Ref.ID
	c.county.Do(officer, "payment.resolve", service.Resolution{Difference: listed, Note: "医保平台没有多出的结算"})
	c.run()
	c.agrees(5800)
}

func TestOrdersFromAfterARestoreAreSettled(t *testing.T) {
	c := newClinic(t)
	c.claims.Resumed = ref(care.KindCursor, "resumed")
	c.county.Seed(c.claims.Resumed, "", &care.Progress{Follower: "resumed", Cursor: 7, At: c.World.Now()})
	c.Advance(time.Hour)
	c.sellAuthorised()
	c.agrees(5800)
}
