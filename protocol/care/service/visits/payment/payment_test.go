package payment

import (
	"os"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/visits/appointment"
)

const order care.ID = "appointment.a1"

var (
	anna      = caretest.Resident("anna")
	doctor    = caretest.Staff("vd01", care.Doctor)
	officer   = caretest.Staff("f01", care.Finance)
	connector = care.Machine("payment")
)

// fixture is a county in which Anna has booked a visit for 10 yuan.
type fixture struct {
	*caretest.World
	t           *testing.T
	county, v01 *caretest.Site
	books       Books
	visit       appointment.Appointment
}

func setUp(t *testing.T) *fixture {
	booking := appointment.Service()
	roster := []care.Service{caretest.People(care.KindItem), {Name: "booking", Kinds: booking.Kinds, Contributes: booking.Contributes}}
	w := caretest.New(t, append(roster, Service(roster))...)
	f := &fixture{World: w, t: t, county: w.County(), v01: w.Station("v01"), books: BooksOf(roster)}
	f.v01.Register(anna.ID, care.Person{Name: "石大妹"})
	f.county.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	f.county.Seed(care.UseKind.Ref(Insurer), "", &care.Use{Terms: []care.Term{{Since: w.Now(), Until: "2099-01-01"}}})
	f.county.Do(connector, ActOffer, Offer{Methods: []billing.PayMethod{billing.PayWeChat, billing.PayAlipay, billing.PayInsurance, billing.PayCredit}})
	f.visit = appointment.Appointment{Person: anna.ID, Start: w.Now().Add(24 * time.Hour)}
	f.setVisit(f.v01, appointment.Booked, 1000)
	return f
}

// setVisit writes the appointment as a station does that knows nothing of payment.
func (f *fixture) setVisit(at *caretest.Site, state appointment.State, fee care.Fen) {
	f.visit.State, f.visit.Fee = state, &fee
	at.Seed(appointment.AppointmentKind.Ref("a1"), anna.ID, &f.visit)
	f.Settle()
}

func (f *fixture) invoice(at *caretest.Site) (v *billing.Invoice) {
	at.Look(func(r protocol.Reader) (err error) {
		v, err = f.books.Invoice(r, order)
		return err
	})
	return v
}

// start begins an attempt and returns the result that would complete it.
func (f *fixture) start(at *caretest.Site, m billing.PayMethod) Result {
	f.t.Helper()
	f.Advance(time.Second)
	at.Do(anna, "payment.start", Start{Order: order, Shown: f.invoice(at).Due, Method: m})
	f.Settle()
	all := f.invoice(at).Payments
	p := all[len(all)-1]
	paid := Result{Number: p.Number, Method: m, State: billing.PaymentPaid, Fen: p.Fen}
	if m == billing.PayInsurance {
		paid.Fund, paid.Personal = p.Fen/2, p.Fen/5
	}
	return paid
}

func (f *fixture) report(r Result) {
	f.t.Helper()
	f.county.Do(connector, ActResult, r)
	f.Settle()
}

// endRefunds has the provider finish all pending refunds, whose amounts must be as given.
func (f *fixture) endRefunds(state billing.RefundState, want ...care.Fen) {
	f.t.Helper()
	f.Settle()
	var got []care.Fen
	for _, r := range f.invoice(f.county).Refunds {
		if r.Active {
			got = append(got, r.Fen)
			f.county.Do(connector, ActRefunded, RefundResult{Number: r.Number, Method: r.Method, State: state, Fen: r.Fen})
		}
	}
	if f.Settle(); !slices.Equal(got, want) {
		f.t.Fatalf("pending refunds %v, want %v", got, want)
	}
}

func (f *fixture) expect(state billing.OrderState, paid, refunded care.Fen) {
	f.t.Helper()
	f.Settle()
	for _, at := range []*caretest.Site{f.county, f.v01} {
		if v := f.invoice(at); v.State() != state || v.Paid != paid || v.Refunded != refunded {
			f.t.Fatalf("order is %s, paid %d, refunded %d; want %s, %d, %d", v.State(), v.Paid, v.Refunded, state, paid, refunded)
		}
	}
}

func collect[T any](at *caretest.Site, kind protocol.Kind, index string, match ...string) (out []care.Found[T]) {
	at.Look(func(r protocol.Reader) (err error) {
		out, err = caretest.Collect[T](r, protocol.Query{Kind: kind, Index: index, Match: match})
		return err
	})
	return out
}

func (f *fixture) difference(want DifferenceType) care.ID {
	f.t.Helper()
	open := collect[Difference](f.county, KindDifference, "state", differenceOpen)
	if len(open) != 1 || open[0].Value.Type != want {
		f.t.Fatalf("%d open differences, want one %s", len(open), want)
	}
	return open[0].Ref.ID
}

func TestScreensAreTranslated(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "insurance_import_headings.go")
}

func TestPayOnceAndRefundOnCancellation(t *testing.T) {
	f := setUp(t)
	f.v01.Refused("amount-changed", anna, "payment.start", Start{Order: order, Shown: 1, Method: billing.PayWeChat})
	f.v01.Refused("method-off", anna, "payment.start", Start{Order: order, Shown: 1000, Method: billing.PayCash})
	f.v01.Refused("no-mandate", anna, "payment.start", Start{Order: order, Shown: 1000, Method: billing.PayCredit})
	paid := f.start(f.v01, billing.PayWeChat)
	cheap, foreign, closed := paid, paid, paid
	cheap.Fen, foreign.Method, closed.State = 1, billing.PayAlipay, billing.PaymentClosed
	f.county.Refused(CodeWrongAmount, connector, ActResult, cheap)
	f.county.Refused(CodeUnknownNumber, connector, ActResult, foreign)
	f.expect(billing.OrderUnpaid, 0, 0)
	for _, r := range []Result{paid, closed, paid} {
		f.report(r)
		f.expect(billing.OrderPaid, 1000, 0)
	}
	f.v01.Refused("already-paid", anna, "payment.start", Start{Order: order, Shown: 1000, Method: billing.PayAlipay})
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	f.expect(billing.OrderRefunding, 0, 0)
	f.endRefunds(billing.RefundDone, 1000)
	f.expect(billing.OrderRefunded, 0, 1000)
	if n := len(collect[care.Notice](f.v01, care.KindNotice, "person", string(anna.ID))); n != 2 {
		t.Errorf("%d notices, want one for the payment and one for the refund", n)
	}
}

func TestPaperReceiptNamesTheMethodOfARefundedPayment(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.v01, billing.PayAlipay))
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	f.endRefunds(billing.RefundDone, 1000)
	printed := f.v01.Do(anna, ActPrint, ByOrder{Order: order}).About.ID
	var slip parts.Slip
	f.v01.Look(func(r protocol.Reader) (err error) {
		slip, err = SlipOf(r, printed)
		return err
	})
	if !slices.Contains(slip.Facts, [2]string{"原支付方式", "支付宝"}) {
		t.Errorf("the receipt says %v", slip.Facts)
	}
}

func TestPartialThenRestRefund(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.county, billing.PayAlipay))
	for _, amount := range []string{"", "0", "-1", "1.234", "abc"} {
		f.county.Refused("bad-amount", officer, "payment.refund", Waiver{order, 1000, amount, "多收"})
	}
	f.county.Do(officer, "payment.refund", Waiver{order, 1000, "3.50", "多收"})
	f.county.Refused("amount-changed", officer, "payment.refund", Waiver{order, 1000, "3.50", "多收"})
	f.county.Refused("over-refund", officer, "payment.refund", Waiver{order, 650, "6.51", "多收"})
	f.endRefunds(billing.RefundDone, 350)
	f.expect(billing.OrderPartRefunded, 650, 350)
	f.county.Do(officer, "payment.refund", Waiver{order, 650, "6.50", "多收"})
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	f.endRefunds(billing.RefundDone, 650)
	f.expect(billing.OrderRefunded, 0, 1000)
}

func TestCashOfflineAndPhoneOnlineRefundOnce(t *testing.T) {
	f := setUp(t)
	f.v01.Cut()
	paid := f.start(f.county, billing.PayWeChat)
	f.report(paid)
	cash := f.v01.Do(doctor, "payment.cash", Cash{order, 1000}).About.ID
	f.v01.Restore()
	f.report(paid)
	back := CashBack{Order: order, Payment: cash, Shown: 1000}
	f.v01.Refused("nothing-to-return", doctor, "payment.return-cash", back)
	f.endRefunds(billing.RefundDone, 1000)
	f.expect(billing.OrderPartRefunded, 1000, 1000)

	f.setVisit(f.county, appointment.Cancelled, 1000)
	tasks := func() int { return len(collect[care.Task](f.v01, care.KindTask, "for", "doctor", "open")) }
	if tasks() != 1 {
		t.Error("the station has no task to return the cash")
	}
	f.county.Refused("cash-elsewhere", officer, "payment.return-cash", back)
	f.v01.Cut()
	f.v01.Do(doctor, "payment.return-cash", back)
	f.v01.Refused("nothing-to-return", doctor, "payment.return-cash", back)
	f.v01.Restore()
	f.endRefunds(billing.RefundDone)
	if f.expect(billing.OrderRefunded, 0, 2000); tasks() != 0 {
		t.Error("the task stays open")
	}
}

func TestMoneyAfterClosingIsRefunded(t *testing.T) {
	for name, end := range map[string]func(*fixture){
		"cancelled":        func(f *fixture) { f.setVisit(f.v01, appointment.Cancelled, 1000) },
		"expired":          func(f *fixture) { f.Advance(72 * time.Hour) },
		"paid another way": func(f *fixture) { f.report(f.start(f.county, billing.PayAlipay)) },
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			paid := f.start(f.v01, billing.PayWeChat)
			end(f)
			f.report(paid)
			f.report(paid)
			f.endRefunds(billing.RefundDone, 1000)
		})
	}
}

func TestStaleRequestNeverReachesTheProvider(t *testing.T) {
	f := setUp(t)
	f.v01.Cut()
	f.start(f.v01, billing.PayWeChat)
	f.Advance(time.Hour)
	f.v01.Restore()
	f.Settle()
	if p := f.invoice(f.v01).Payments[0]; p.State != billing.PaymentClosed || p.Cause != CauseExpired {
		t.Errorf("the request is %s (%s)", p.State, p.Cause)
	}
}

func TestInsuranceSplitAndReversal(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.v01, billing.PayInsurance))
	f.expect(billing.OrderPartPaid, 700, 0)
	f.v01.Refused("insured", anna, "payment.start", Start{Order: order, Shown: 300, Method: billing.PayInsurance})
	f.report(f.start(f.v01, billing.PayWeChat))
	f.county.Refused("whole-only", officer, "payment.refund", Waiver{order, 1000, "1", "多收"})

	f.setVisit(f.v01, appointment.Booked, 800) // the settlement was for another total
	f.endRefunds(billing.RefundDone, 700)
	f.report(f.start(f.v01, billing.PayInsurance))
	f.endRefunds(billing.RefundDone, 60)
	f.expect(billing.OrderPartRefunded, 800, 760)
}

func TestPartPaidOrderAtItsDeadline(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.v01, billing.PayInsurance))
	f.Advance(72 * time.Hour)
	f.Chores()
	f.endRefunds(billing.RefundDone, 700)

	f = setUp(t) // but who was seen still owes the rest, and can pay it
	f.report(f.start(f.v01, billing.PayInsurance))
	f.setVisit(f.county, appointment.Seen, 1000)
	f.Advance(72 * time.Hour)
	f.Chores()
	f.difference(Underpaid)
	f.report(f.start(f.v01, billing.PayWeChat))
	f.expect(billing.OrderPaid, 1000, 0)
}

func TestInsurerNeedsAnAgreement(t *testing.T) {
	f := setUp(t)
	f.county.Seed(care.UseKind.Ref(Insurer), "", &care.Use{})
	f.start(f.v01, billing.PayInsurance)
	if p := f.invoice(f.v01).Payments[0]; p.Active || p.Cause != CauseUnavailable {
		t.Errorf("the request is %s (%s)", p.State, p.Cause)
	}
}

func TestFailedRefundWaitsForFinance(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.v01, billing.PayWeChat))
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	for i, failure := range []billing.RefundState{billing.RefundRefused, billing.RefundFailed} {
		f.endRefunds(failure, 1000)
		f.county.Do(connector, actSettle, ByOrder{order})
		f.endRefunds(billing.RefundDone)
		f.county.Do(officer, "payment.resolve", Resolution{f.difference(RefundFailed), "已充值", true})
		if n := len(f.invoice(f.county).Refunds); n != i+1 {
			t.Fatalf("%d refund numbers after %s, want %d", n, failure, i+1)
		}
	}
	f.endRefunds(billing.RefundAbnormal, 1000)
	f.county.Refused("no-retry", officer, "payment.resolve", Resolution{f.difference(RefundFailed), "再试", true})
	f.county.Do(officer, "payment.resolve", Resolution{f.difference(RefundFailed), "已转账", false})
	f.expect(billing.OrderRefunded, 0, 1000)
}

func TestDailyCloseOffline(t *testing.T) {
	f := setUp(t)
	f.county.Refused("no-tie", doctor, "payment.cash", Cash{order, 1000})
	f.v01.Cut()
	mistake := f.v01.Do(doctor, "payment.cash", Cash{order, 1000}).About.ID
	f.v01.Do(doctor, "payment.return-cash", CashBack{order, mistake, 1000, true})
	cash := f.v01.Do(doctor, "payment.cash", Cash{order, 1000}).About.ID
	f.v01.Refused("till-changed", doctor, "payment.close-till", Count{Entries: 2, Counted: "10"})
	f.v01.Refused("till-differs", doctor, "payment.close-till", Count{Entries: 3, Counted: "9"})
	f.v01.Do(doctor, "payment.close-till", Count{3, "9", "找错零钱"})
	f.v01.Refused("till-empty", doctor, "payment.close-till", Count{3, "9", "找错零钱"})
	f.v01.Refused("nothing-to-return", doctor, "payment.return-cash", CashBack{order, cash, 1000, true})
	f.v01.Restore()
	f.Settle()
	f.difference(CashCount)
	if c := collect[Close](f.county, KindClose, "all")[0].Value; c.In != 2000 || c.Out != 1000 || c.Counted != 900 {
		t.Errorf("the county has %+v", c)
	}
}

func TestOfflineItemStopsPaymentsButNotRefunds(t *testing.T) {
	f := setUp(t)
	paid := f.start(f.v01, billing.PayWeChat)
	f.county.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOffline})
	f.Settle()
	f.v01.Refused("item-offline", doctor, "payment.cash", Cash{order, 1000})
	f.report(paid)
	f.setVisit(f.v01, appointment.Displaced, 1000)
	f.endRefunds(billing.RefundDone, 1000)
}

func TestProxyPaysOnlyForTheirErrand(t *testing.T) {
	f := setUp(t)
	son := caretest.Resident("son")
	son.For = anna.ID
	entrust := func(e care.Errand) {
		f.v01.Seed(care.RelationRef(son.ID, anna.ID), anna.ID, &care.Relation{Errands: []care.Errand{e}})
	}
	start := Start{Order: order, Shown: 1000, Method: billing.PayWeChat}
	entrust(care.ErrandResults)
	f.v01.Refused("not-asked", son, "payment.start", start)
	if rows := caretest.Show[MinePage](f.v01, son, "payment.mine", nil).Rows; len(rows) != 0 {
		t.Errorf("he sees %v", rows)
	}
	entrust(care.ErrandBooking)
	f.v01.Do(son, "payment.start", start)
	start.Method, start.Mandate = billing.PayCredit, f.v01.Do(anna, "payment.bind", Bind{billing.PayCredit, 500_00}).About.ID
	f.v01.Refused("not-asked", son, "payment.start", start)
}

func TestRefundThroughARemovedProviderReachesFinance(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.v01, billing.PayWeChat))
	f.county.Do(connector, ActOffer, Offer{})
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	f.county.Refused("method-off", officer, "payment.resolve", Resolution{f.difference(RefundFailed), "再试", true})
}

func TestConflictingBookingHoldsTheRefund(t *testing.T) {
	f := setUp(t)
	f.report(f.start(f.v01, billing.PayWeChat))
	f.v01.Cut()
	f.setVisit(f.county, appointment.Seen, 1000)
	f.Advance(time.Minute)
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	f.v01.Restore()
	f.expect(billing.OrderPaid, 1000, 0)
	f.setVisit(f.county, appointment.Cancelled, 1000)
	f.endRefunds(billing.RefundDone, 1000)
}
