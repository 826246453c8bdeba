package payment

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/appointment"
)

// No counter has sold a visit that was booked online, so its own share has no Debt.
func TestOldOwnShareWithoutADebtComesFirst(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.v01, billing.PayInsurance))
	f.setVisit(f.county, appointment.Seen, 1000)
	f.Advance(72 * time.Hour)
	for n := range screen.TilesThrough(1) + 1 {
		f.Advance(time.Minute)
		ref := appointment.AppointmentKind.Ref(care.ID(fmt.Sprint("later", n)))
		later := appointment.Appointment{Person: anna.ID, Start: f.Now().Add(time.Hour), State: appointment.Booked, Fee: new(care.Fen(500))}
		f.county.Seed(ref, anna.ID, &later)
		f.county.Do(anna, "payment.start", Start{Order: care.OrderID(ref), Shown: 500, Method: billing.PayWeChat})
		f.Settle()
		number := collect[billing.Payment](f.county, billing.KindPayment, "order", string(care.OrderID(ref)))[0].Value.Number
		f.report(Result{Number: number, Method: billing.PayWeChat, State: billing.PaymentPaid, Fen: 500})
	}
	first := caretest.Show[MinePage](f.v01, anna, "payment.mine", nil).Rows[0]
	if first.Href != billing.OrderPath(order) || first.Fen != 300 {
		t.Errorf("the list begins with %+v, want the 3 yuan that are still owed", first)
	}
}
