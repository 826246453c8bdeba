package payment

import (
	"testing"
	"time"

	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/visits/appointment"
	service "xiangyi/protocol/care/service/visits/payment"
)

func TestTemporarilyRefusedRefundIsRetriedAndTellsFinance(t *testing.T) {
	for code, want := range map[string]service.DifferenceType{
		"NOT_ENOUGH":              service.NoFunds,
		"ACQ.REFUND_CHARGE_ERROR": service.RefundDelayed,
	} {
		for _, recovers := range []bool{true, false} {
			f, bank := withFake(t)
			p := f.start(anna, f.book("a", appointment.Booked), billing.PayWeChat, "")
			bank.pay(string(p.Number))
			f.await(p.Order, billing.OrderPaid, true)
			bank.refundRefusal = code
			f.book("a", appointment.Cancelled)
			for range 3 {
				f.step()
				if open := f.differences(); len(open) != 1 || open[0].Value.Type != want {
					t.Fatalf("%s: differences: %+v", code, open)
				}
				f.Advance(24 * time.Hour)
			}
			if !recovers {
				f.step()
				if open := f.differences(); len(open) != 1 || open[0].Value.Type != service.RefundFailed {
					t.Errorf("%s after three days: %+v", code, open)
				}
				continue
			}
			bank.refundRefusal = ""
			f.await(p.Order, billing.OrderRefunded, true)
			if open := f.differences(); len(open) != 0 {
				t.Errorf("%s: still open: %+v", code, open)
			}
		}
	}
}

func TestAlipayCodesWorkUnderEitherContract(t *testing.T) {
	f, sim := withSimulator(t)
	for id, old := range map[care.ID]bool{"current": false, "old": true} {
		sim.SetFaults(pay.Faults{OldContract: old})
		if p := f.start(anna, f.book(id, appointment.Booked), billing.PayAlipay, ""); p.URL == "" {
			t.Errorf("%s contract: no code: %+v", id, p)
		}
	}
}
