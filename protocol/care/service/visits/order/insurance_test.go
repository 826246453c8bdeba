package order_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
)

const claimAgain = "请重新办医保结算"

var connector = care.Machine("payment")

// payOnline starts a payment and has the provider complete it. The insurer pays 80 %.
func (f *fixture) payOnline(id care.ID, m billing.PayMethod) {
	f.t.Helper()
	f.Advance(time.Second)
	f.station.Do(anna, "payment.start", payment.Start{Order: bill(id), Shown: f.invoice(id).Due, Method: m})
	all := f.invoice(id).Payments
	p := all[len(all)-1]
	if p.State != billing.PaymentOpening {
		f.t.Fatalf("the attempt is %s (%s)", p.State, p.Cause)
	}
	paid := payment.Result{Number: p.Number, Method: m, State: billing.PaymentPaid, Fen: p.Fen}
	if m == billing.PayInsurance {
		paid.Fund = p.Fen * 8 / 10
	}
	f.county.Do(connector, payment.ActResult, paid)
	f.Settle()
}

func (f *fixture) completeRefunds(id care.ID, want ...care.Fen) {
	f.t.Helper()
	var got []care.Fen
	for _, r := range f.invoice(id).Refunds {
		if r.Active {
			got = append(got, r.Fen)
			done := payment.RefundResult{Number: r.Number, Method: r.Method, State: billing.RefundDone, Fen: r.Fen}
			f.county.Do(connector, payment.ActRefunded, done)
		}
	}
	f.Settle()
	if !slices.Equal(got, want) {
		f.t.Fatalf("refunds %v, want %v", got, want)
	}
}

// insuredPair books glucose and liver function, of which insurance pays 50.40 yuan and Anna 12.60.
func insuredPair(t *testing.T, ownShare billing.PayMethod) (f *fixture, first, second care.ID) {
	f = setUp(t)
	f.county.Seed(care.UseKind.Ref(payment.Insurer), "", &care.Use{Terms: []care.Term{{Since: f.Now(), Until: "2099-01-01"}}})
	f.county.Do(connector, payment.ActOffer, payment.Offer{Methods: []billing.PayMethod{billing.PayWeChat, billing.PayInsurance}})
	first, second = f.orderBoth(f.station, "no")
	f.payOnline(first, billing.PayInsurance)
	if ownShare == billing.PayCash {
		f.payCash(first, 1260)
	} else {
		f.payOnline(first, ownShare)
	}
	f.event(first, order.EventAccepted)
	f.event(second, order.EventAccepted)
	return f, first, second
}

func (f *fixture) orderPage(id care.ID) payment.OrderPage {
	return caretest.Show[payment.OrderPage](f.station, anna, "payment.order", form{"order": bill(id)})
}

func (f *fixture) expectClaimOffered(id care.ID, want bool) {
	f.t.Helper()
	page, prompt := f.orderPage(id), f.sheet(id).Pay
	for where, got := range map[string]bool{
		"to-do list":   slices.Contains(f.toDos(), claimAgain),
		"order's page": prompt.Note != "",
		"status":       page.Status.Title == claimAgain,
		"methods":      len(page.Methods(8).Items) == 1,
	} {
		if got != want {
			f.t.Errorf("%s offers a new claim: %t, want %t", where, got, want)
		}
	}
}

func TestInsuredRestIsClaimedAgain(t *testing.T) {
	for name, drop := range map[string]func(*fixture, care.ID){
		"cancelled": func(f *fixture, id care.ID) { f.station.Do(anna, "order.cancel", form{"id": id}) },
		"declined": func(f *fixture, id care.ID) {
			f.county.Do(doctor, "order.decline", form{"id": id, "text": "上周刚查过"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, first, second := insuredPair(t, billing.PayWeChat)
			f.expectClaimOffered(first, false)
			confirm := caretest.Show[order.Sheet](f.station, anna, "order.sheet", form{"id": first, "cancel": true})
			if !strings.Contains(confirm.Notice.Text, "医保") {
				t.Errorf("before cancelling she reads %q", confirm.Notice.Text)
			}
			drop(f, second)
			f.Settle()
			f.event(second, order.EventCancelled)
			f.completeRefunds(first, 5040, 460)
			f.expectClaimOffered(first, true)
			f.station.Refused("already-paid", anna, "payment.start", payment.Start{Order: bill(first), Method: billing.PayWeChat})

			f.payOnline(first, billing.PayInsurance)
			f.completeRefunds(first, 640)
			if got, want := f.invoice(first).ByPayer(), (billing.Balance{Charged: 800, Fund: 640, Online: 160}); got != want {
				t.Errorf("balance %+v, want %+v", got, want)
			}
			f.expect(first, servicerequest.Active)
			f.expectClaimOffered(first, false)
			f.station.Refused("already-paid", anna, "payment.start", payment.Start{Order: bill(first), Method: billing.PayInsurance})
		})
	}
}

func TestInsuredRestPaidInCashIsClaimedAfterTheDraw(t *testing.T) {
	f, first, second := insuredPair(t, billing.PayCash)
	f.station.Do(anna, "order.cancel", form{"id": second})
	f.Settle()
	f.event(second, order.EventCancelled)
	f.completeRefunds(first, 5040)
	f.event(first, order.EventCollected)
	f.wait(96 * time.Hour)
	f.expectClaimOffered(first, true)
	f.payOnline(first, billing.PayInsurance)
	if got, want := f.invoice(first).ByPayer(), (billing.Balance{Charged: 800, Fund: 640, Cash: 1260, ToRefund: 1100}); got != want {
		t.Errorf("balance %+v, want %+v", got, want)
	}
}

func TestInsuredOrderCancelledWholeOffersNoClaim(t *testing.T) {
	f, first, second := insuredPair(t, billing.PayWeChat)
	f.station.Do(anna, "order.cancel", form{"id": first, "also": []care.ID{second}})
	f.Settle()
	f.event(second, order.EventCancelled)
	f.expectClaimOffered(first, false)
	f.event(first, order.EventCancelled)
	f.expectMoney(first, 0, 0, 6300)
	f.expectClaimOffered(first, false)
}
