package counter_test

import (
	"net/url"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

// The buttons of a checkout, with what the cashier types for them.
const (
	leavePending = "insure=order"
	terminalCash = "paid=terminal&settlement=JS0001&copay=1"
	terminalQR   = terminalCash + "&copayQR=true"
)

func pressed(v *Village, note care.ID, button string) url.Values {
	v.T.Helper()
	entries, err := url.ParseQuery(button)
	if err != nil {
		v.T.Fatal(err)
	}
	form := v.FormOf(note)
	form.Del("paid")
	for name := range entries {
		form[name] = entries[name]
	}
	return form
}

// expectBalance compares a visit's account at the station and at the county.
func expectBalance(v *Village, note care.ID, want billing.Balance) {
	v.T.Helper()
	v.Settle()
	want.Charged = want.Sum()
	roster := []care.Service{prescription.Service(nil, nil)}
	for _, site := range []*caretest.Site{v.V01, v.County} {
		site.Look(func(r protocol.Reader) error {
			account, err := billing.ReadAccount(r, roster, note)
			if err != nil {
				return err
			}
			if got := account.ByPayer(); got != want {
				v.T.Errorf("the balance is %+v, want %+v", got, want)
			}
			return nil
		})
	}
}

// The first day costs 14.00, and the second 4.00.
func TestAnotherSaleLeavesAPendingClaimPending(t *testing.T) {
	for _, tc := range []struct {
		first, second string
		want          billing.Balance
	}{
		{leavePending, "paid=cash", billing.Balance{Unclaimed: 1400, Cash: 400}},
		{leavePending, "paid=qr", billing.Balance{Unclaimed: 1400, QR: 400}},
		{leavePending, "paid=account", billing.Balance{Unclaimed: 1800}},
		{leavePending, "paid=free", billing.Balance{Unclaimed: 1400}},
		{leavePending, leavePending, billing.Balance{Unclaimed: 1800}},
		{leavePending, terminalCash, billing.Balance{Unclaimed: 1400, Terminal: 300, Cash: 100}},
		{leavePending, terminalQR, billing.Balance{Unclaimed: 1400, Terminal: 300, QR: 100}},
		{leavePending + "&amount=5", terminalCash, billing.Balance{Unclaimed: 900, Terminal: 300, Cash: 600}},
		{"paid=cash", leavePending, billing.Balance{Unclaimed: 400, Cash: 1400}},
		{"paid=qr", leavePending, billing.Balance{Unclaimed: 400, QR: 1400}},
		{"paid=account", leavePending, billing.Balance{Unclaimed: 1800}},
		{"paid=free", leavePending, billing.Balance{Unclaimed: 400}},
		{terminalCash, leavePending, billing.Balance{Unclaimed: 400, Terminal: 1300, Cash: 100}},
		{terminalQR, leavePending, billing.Balance{Unclaimed: 400, Terminal: 1300, QR: 100}},
	} {
		t.Run(tc.first+" then "+tc.second, func(t *testing.T) {
			v := Clinic(t)
			note := sellTwoDays(v, tc.first, tc.second)
			expectBalance(v, note, tc.want)
			till := caretest.Show[payment.TillPage](v.V01, Doctor, "payment.till", nil).Payers
			if tc.want.Charged = tc.want.Sum(); till != tc.want {
				t.Errorf("the close has %+v", till)
			}
		})
	}
}

func sellTwoDays(v *Village, first, second string) (note care.ID) {
	v.T.Helper()
	note, id := v.Injections(2)
	v.MustSubmit(ActCheckout, pressed(v, note, first))
	v.GiveDose(id, "ampoule", 1)
	v.Advance(Day)
	v.MustSubmit(ActCheckout, pressed(v, note, second))
	return note
}

func TestATerminalSaleLeavesANationalClaimOpen(t *testing.T) {
	v := InsuredClinic(t)
	note := sellTwoDays(v, "insure=later", terminalCash)
	till := caretest.Show[payment.TillPage](v.V01, Doctor, "payment.till", nil).Payers
	if till != (billing.Balance{Charged: 1800, Awaiting: 1400, Terminal: 300, Cash: 100}) {
		t.Errorf("the close has %+v", till)
	}
	// This county cannot send a claim, and says so after the sync.
	expectBalance(v, note, billing.Balance{Unclaimed: 1400, Terminal: 300, Cash: 100})
}

func TestALaterSaleKeepsARefusedClaim(t *testing.T) {
	for _, second := range []string{terminalCash, "insure=ask"} {
		t.Run(second, func(t *testing.T) {
			v := InsuredClinic(t)
			note, id := v.Injections(2)
			v.MustSubmit(ActCheckout, pressed(v, note, "insure=later"))
			expectBalance(v, note, billing.Balance{Unclaimed: 1400})
			v.GiveDose(id, "ampoule", 1)
			v.Advance(Day)
			v.MustSubmit(ActCheckout, pressed(v, note, second))
			if second == terminalCash {
				expectBalance(v, note, billing.Balance{Unclaimed: 1400, Terminal: 300, Cash: 100})
				return
			}
			if total := v.Bill(note).Estimate.Total; total != 1800 {
				t.Errorf("the estimate is for %d, and not for both days", total)
			}
			expectBalance(v, note, billing.Balance{Unclaimed: 1400})
		})
	}
}

func TestNothingIsLeftPendingOnAnOrderWithTheTerminalsMoney(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Injections(2)
	wrong := v.MustSubmit(ActCheckout, pressed(v, note, "paid=terminal&settlement=JS0001&copay=0"))
	v.V01.Do(Doctor, "prescription.take-back", Mistake{wrong, "拿错了"})
	both := leavePending + "&packs=0&pieces=2"
	_, err := v.Submit(ActCheckout, pressed(v, note, both))
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "terminal-surplus" {
		t.Fatalf("the sale gives %v", err)
	}
	back := payment.TenderInput{Order: BillOrder(note), Shown: 150, Refund: true, Paid: billing.SoldTerminal}
	v.V01.Do(Doctor, "payment.tender", back)
	v.MustSubmit(ActCheckout, pressed(v, note, both))
	expectBalance(v, note, billing.Balance{Terminal: 1250, Unclaimed: 300})
}

func TestAReversedEntryIsNoRefund(t *testing.T) {
	v := Clinic(t)
	note := v.Note()
	v.MustSubmit(ActCheckout, pressed(v, note, "paid=account&only=true"))
	all := payment.Cash{Order: BillOrder(note), Shown: 1000}
	mistake := v.V01.Do(Doctor, "payment.cash", all).About.ID
	v.V01.Do(Doctor, "payment.return-cash", payment.CashBack{Order: all.Order, Payment: mistake, Shown: 1000, Void: true})
	v.V01.Do(Doctor, "payment.cash", all)
	page := caretest.Show[payment.OrderPage](v.V01, Doctor, "payment.order", payment.ByOrder{Order: all.Order})
	if got := page.Status.Title; got != "缴费成功" {
		t.Errorf("the bill says %s", got)
	}
}

func TestADeferredTerminalSettlementTakesTheCopayAsTheCheckoutDoes(t *testing.T) {
	for _, tc := range []struct {
		typed string
		wrong string // the refused field
		want  billing.Balance
	}{
		{terminalCash + "&amount=14.00", "", billing.Balance{Terminal: 1300, Cash: 100}},
		{terminalQR, "", billing.Balance{Terminal: 1300, QR: 100}},
		{"paid=terminal&settlement=JS0001&copay=0", "", billing.Balance{Terminal: 1400}},
		{"paid=terminal&settlement=JS0001&amount=14.00", "copay", billing.Balance{Unclaimed: 1400}},
		{terminalCash + "&amount=13", "amount", billing.Balance{Unclaimed: 1400}},
		{"paid=terminal&settlement=JS0001&copay=15", "copay", billing.Balance{Unclaimed: 1400}},
		{"paid=terminal&settlement=JS0001&copayQR=true", "copay", billing.Balance{Unclaimed: 1400}},
		{"paid=cash&copay=1", "copay", billing.Balance{Unclaimed: 1400}},
	} {
		t.Run(tc.typed, func(t *testing.T) {
			v := Clinic(t)
			note, _ := v.Injections(2)
			v.MustSubmit(ActCheckout, pressed(v, note, leavePending))
			form, err := url.ParseQuery(tc.typed + "&shown=1400")
			if err != nil {
				t.Fatal(err)
			}
			form.Set("order", string(care.OrderID(protocol.Ref{Kind: billing.KindBill, ID: note})))
			_, err = v.Submit("payment.tender", form)
			if no, refused := protocol.AsRefusal(err); refused != (tc.wrong != "") || refused && no.Field != tc.wrong {
				t.Errorf("the answer is %v", err)
			}
			expectBalance(v, note, tc.want)
		})
	}
}

func TestTheOrdersFormNeedsTheCopayOfATerminalSettlement(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Injections(2)
	v.MustSubmit(ActCheckout, pressed(v, note, leavePending))
	page := caretest.Show[payment.OrderPage](v.V01, Doctor, "payment.order", payment.ByOrder{Order: BillOrder(note)})
	form := url.Values{"paid": {"terminal"}, "settlement": {"JS0001"}, "amount": {"14.00"}, "copay": {""}}
	for _, h := range page.Tender.Hidden {
		if h.Name != "next" {
			form.Set(h.Name, h.Value)
		}
	}
	_, err := v.Submit("payment.tender", form)
	if no, refused := protocol.AsRefusal(err); !refused || no.Field != "copay" {
		t.Fatalf("an empty co-payment gets %v", err)
	}
	expectBalance(v, note, billing.Balance{Unclaimed: 1400})
	form.Set("copay", "0")
	v.MustSubmit("payment.tender", form)
	expectBalance(v, note, billing.Balance{Terminal: 1400})
}
