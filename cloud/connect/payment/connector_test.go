package payment

import (
	"bytes"
	"context"
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/peer/pay/paytest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/visits/appointment"
	service "xiangyi/protocol/care/service/visits/payment"
)

var (
	anna    = caretest.Resident("anna")
	officer = caretest.Staff("f01", care.Finance)
	quiet   = slog.New(slog.DiscardHandler)
)

func testRoster() []care.Service {
	booking := appointment.Service()
	people := caretest.People(care.KindItem, chart.KindMedicine, billing.KindPrice)
	prices := &people.Kinds[len(people.Kinds)-1]
	prices.Indexes = append(prices.Indexes, protocol.Index{Name: "place", Fields: []string{"organisation"}})
	roster := []care.Service{
		people, counter(), problemList(), caretest.DisclosureKinds(),
		{Name: "booking", Kinds: booking.Kinds, Contributes: booking.Contributes},
	}
	return append(roster, service.Service(roster))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func collect[T any](t *testing.T, s protocol.Store, kind protocol.Kind, index string, match ...string) (out []care.Found[T]) {
	t.Helper()
	must(t, s.View(t.Context(), func(r protocol.Reader) (err error) {
		out, err = caretest.Collect[T](r, protocol.Query{Kind: kind, Index: index, Match: match, Limit: 1 << 20})
		return err
	}))
	return out
}

// fixture is a county whose connector the test steps by hand.
type fixture struct {
	*caretest.World
	*Connector
	t      *testing.T
	county *caretest.Site
}

func setUp(t *testing.T, providers func(origin string) []provider.Provider) *fixture {
	w := caretest.New(t, testRoster()...)
	w.At(time.Now())
	f := &fixture{World: w, t: t, county: w.County()}
	mux := http.NewServeMux()
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	f.Connector = New(Config{
		Providers: providers(server.URL), URL: server.URL,
		Engine: f.county.Engine, Store: f.county.Model, Roster: testRoster(), Now: w.Now, Log: quiet,
	})
	mux.Handle("/", f.Handler())
	f.county.Register(anna.ID, care.Person{Name: "石大妹", Document: care.Document{Type: "01", Number: "990101195001010029"}})
	splittest.Split(t, f.county.Model, anna.ID)
	f.county.Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	for _, partner := range []care.ID{service.Insurer, service.Lender} {
		f.county.Seed(care.UseKind.Ref(partner), "", &care.Use{Terms: []care.Term{{Since: w.Now(), Until: "2199-01-01"}}})
	}
	must(t, f.offer(t.Context()))
	return f
}

func withSimulator(t *testing.T) (f *fixture, sim *paytest.Server) {
	f = setUp(t, func(origin string) []provider.Provider {
		sim = paytest.Start(t, origin)
		return sim.Providers(t)
	})
	return f, sim
}

// step does what a new leader would.
func (f *fixture) step() {
	f.Settle()
	for _, c := range f.channels {
		c.jobs = nil
		if err := c.poll(f.t.Context()); err != nil {
			f.t.Logf("%s: %v", c.method, err)
		}
	}
}

func (f *fixture) book(id care.ID, state appointment.State) care.ID {
	fee, at := care.Fen(1850), appointment.AppointmentKind.Ref(id)
	f.county.Seed(at, anna.ID, &appointment.Appointment{Person: anna.ID, State: state, Fee: &fee, Start: f.Now().AddDate(0, 0, 9)})
	return care.OrderID(at)
}

func (f *fixture) invoice(order care.ID) (v *billing.Invoice) {
	f.county.Look(func(r protocol.Reader) (err error) {
		v, err = f.channels[0].books.Invoice(r, order)
		return err
	})
	return v
}

func (f *fixture) start(who care.Actor, order care.ID, m billing.PayMethod, mandate care.ID) billing.Payment {
	f.t.Helper()
	f.county.Do(who, "payment.start", service.Start{Order: order, Shown: f.invoice(order).Due, Method: m, Mandate: mandate})
	f.step()
	all := f.invoice(order).Payments
	return all[len(all)-1]
}

// await waits for a state, by queries or by notifications alone.
func (f *fixture) await(order care.ID, want billing.OrderState, query bool) {
	f.t.Helper()
	for deadline := time.Now().Add(20 * time.Second); f.invoice(order).State() != want; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			f.t.Fatalf("want %s, have %+v", want, f.invoice(order))
		}
		if query {
			f.step()
		}
	}
}

func (f *fixture) mandate(id care.ID, want service.MandateState) service.Mandate {
	f.t.Helper()
	f.step()
	m, err := readRef[service.Mandate](f.t.Context(), Config{Store: f.county.Model, Engine: f.county.Engine}, ref(service.KindMandate, id))
	if err != nil || m.State != want {
		f.t.Fatalf("want %s, have %+v, %v", want, m, err)
	}
	return m
}

func (f *fixture) differences() []care.Found[service.Difference] {
	return collect[service.Difference](f.t, f.county.Model, service.KindDifference, "state", "open")
}

// balanced reconciles today, and tomorrow for a run near midnight.
func (f *fixture) balanced(in, out care.Fen) {
	f.t.Helper()
	for _, c := range f.channels {
		for days := range 2 {
			must(f.t, c.reconcileDay(f.t.Context(), care.StartOfDay(f.Now()).AddDate(0, 0, days)))
		}
	}
	for _, s := range collect[service.Statement](f.t, f.county.Model, service.KindStatement, "all") {
		in, out = in-s.Value.Bill.In, out-s.Value.Bill.Out
	}
	if n := len(f.differences()); n > 0 || in != 0 || out != 0 {
		f.t.Errorf("%d differences; the bills lack %d in and %d out", n, in, out)
	}
}

func TestEveryAdapterPaysRefundsAndReconciles(t *testing.T) {
	f, sim := withSimulator(t)
	for _, m := range []billing.PayMethod{billing.PayWeChat, billing.PayAlipay, billing.PayUnionPay, billing.PayECNY} {
		// At the kiosk: with insurance, by repeated notifications alone.
		sim.SetFaults(pay.Faults{Repeat: 2, Probe: true})
		order := f.book(care.ID(m), appointment.Booked)
		must(t, pay.Confirm(t.Context(), f.start(anna, order, billing.PayInsurance, "").URL))
		f.await(order, billing.OrderPartPaid, false)
		must(t, pay.Confirm(t.Context(), f.start(anna, order, m, "").URL))
		f.await(order, billing.OrderPaid, false)
		f.book(care.ID(m), appointment.Cancelled)
		f.await(order, billing.OrderRefunded, true)

		// On the phone: by queries alone.
		sim.SetFaults(pay.Faults{Mute: true})
		onPhone := anna
		onPhone.Terminal, order = care.PhoneTerminal, f.book(care.ID(m)+"2", appointment.Booked)
		must(t, pay.Confirm(t.Context(), f.start(onPhone, order, m, "").URL))
		f.await(order, billing.OrderPaid, true)
		f.county.Do(officer, "payment.refund", service.Waiver{Order: order, Shown: 1850, Amount: "0.01", Reason: "多收"})
		f.await(order, billing.OrderPartRefunded, true)
	}
	f.balanced(8*1850, 4*1851)
}

func TestBindPayAndUnbindACard(t *testing.T) {
	f, _ := withSimulator(t)
	card := f.county.Do(anna, "payment.bind", service.Bind{Method: billing.PayUnionPay}).About.ID
	resp, err := http.Get(f.mandate(card, service.MandatePending).URL)
	must(t, err)
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	must(t, err)
	fields := url.Values{}
	for _, m := range regexp.MustCompile(`name="([^"]*)" value="([^"]*)"`).FindAllStringSubmatch(string(page), -1) {
		fields.Set(m[1], html.UnescapeString(m[2]))
	}
	resp, err = http.PostForm(string(regexp.MustCompile(`action="([^"]*)"`).FindSubmatch(page)[1]), fields)
	must(t, err)
	defer resp.Body.Close()
	must(t, pay.Confirm(t.Context(), resp.Request.URL.String()))
	if tail := f.mandate(card, service.MandateActive).Tail; len(tail) != 4 {
		t.Errorf("kept %q of the card", tail)
	}
	order := f.book("a", appointment.Booked)
	for _, code := range []string{"000999", pay.SMSCode} {
		f.start(anna, order, billing.PayUnionPay, card)
		f.county.Do(anna, "payment.code", service.Code{Order: order, Code: code})
		f.step()
	}
	f.await(order, billing.OrderPaid, true)
	f.county.Do(anna, "payment.end-mandate", service.Numbered{Number: card})
	f.county.Refused("no-mandate", anna, "payment.start",
		service.Start{Order: f.book("b", appointment.Booked), Shown: 1850, Method: billing.PayUnionPay, Mandate: card})
	f.mandate(card, service.MandateEnded)
	f.balanced(1850, 0)
}

func TestCreditIsSettledOnce(t *testing.T) {
	f, sim := withSimulator(t)
	ask := service.Bind{Method: billing.PayCredit, Limit: 500_00}
	line := f.county.Do(anna, "payment.bind", ask).About.ID
	must(t, pay.Confirm(t.Context(), f.mandate(line, service.MandatePending).URL))
	f.mandate(line, service.MandateActive)
	for _, id := range []care.ID{"a", "b", "c"} {
		f.await(f.start(anna, f.book(id, appointment.Booked), billing.PayCredit, line).Order, billing.OrderPaid, true)
	}
	f.await(f.book("c", appointment.Cancelled), billing.OrderRefunded, true)
	f.balanced(3*1850, 1850)
	f.county.Do(anna, "payment.end-mandate", service.Numbered{Number: line})
	if spent := f.mandate(line, service.MandateDue).Spent; spent != 2*1850 {
		t.Errorf("%d to repay", spent)
	}
	sim.SetFaults(pay.Faults{Ahead: 90 * 24 * time.Hour})
	overdue := f.mandate(line, service.MandateOverdue)
	f.county.Refused("credit-open", anna, "payment.bind", ask)
	must(t, pay.Confirm(t.Context(), overdue.URL))
	f.mandate(line, service.MandateEnded)
}

func withFake(t *testing.T) (f *fixture, bank *fake) {
	bank = newFake(provider.WeChat, func() time.Time { return f.Now() })
	f = setUp(t, func(string) []provider.Provider { return []provider.Provider{bank} })
	f.At(care.StartOfDay(f.Now()).Add(36 * time.Hour)) // tomorrow noon
	return f, bank
}

func post(h http.Handler, m provider.Method, body []byte) int {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest(http.MethodPost, provider.NotifyPath+string(m), bytes.NewReader(body)))
	return w.Code
}

func TestBadNotificationsAreRefusedAndAudited(t *testing.T) {
	f, bank := withFake(t)
	p := f.start(anna, f.book("a", appointment.Booked), billing.PayWeChat, "")
	bank.pay(string(p.Number))
	genuine, before := bank.outbox[0], f.county.Last()
	for _, body := range [][]byte{nil, []byte("forged"), make([]byte, 1<<20), bytes.Replace(genuine, []byte(":1850"), []byte(":1"), 1)} {
		if post(f.Handler(), bank.method, body) == http.StatusOK || f.invoice(p.Order).Received != 0 {
			t.Errorf("accepted %.40q", body)
		}
	}
	for i := range 5 {
		if i == 3 {
			f.Advance(time.Minute)
		}
		if status := post(f.Handler(), bank.method, genuine); status != http.StatusOK {
			t.Errorf("a genuine notification got %d", status)
		}
	}
	items, err := f.county.Next(t.Context(), before, 100, nil)
	must(t, err)
	var journal []string
	for _, it := range items {
		journal = append(journal, string(it.Change.Action)+":"+string(it.Change.Code))
	}
	const want = "payment.reject:unverified payment.result:wrong-amount payment.flag: payment.result: " +
		"payment.reject:repeated payment.reject:repeated" // four repeats in two minutes
	if got := strings.Join(journal, " "); got != want {
		t.Errorf("the journal has %s", got)
	}
}

func TestUnreachableProviderMeansUnknown(t *testing.T) {
	f, bank := withFake(t)
	p := f.start(anna, f.book("a", appointment.Booked), billing.PayWeChat, "")
	bank.pay(string(p.Number))
	bank.down = true
	f.Advance(stalledAfter)
	f.step()
	if err := f.channels[0].reconcile(t.Context()); err == nil || f.invoice(p.Order).Payments[0].State != billing.PaymentClosing {
		t.Fatalf("reconciling: %v; %+v", err, f.invoice(p.Order).Payments)
	}
	if n := len(f.differences()); n != 3 {
		t.Errorf("%d differences, want the stalled payment and two missing bills", n)
	}
	bank.down = false
	f.Advance(billInterval)
	f.await(p.Order, billing.OrderPaid, true)
	if must(t, f.channels[0].reconcile(t.Context())); len(f.differences()) != 0 {
		t.Error("differences stay open")
	}
}

func TestLineOnTheNextDaysBillClearsItself(t *testing.T) {
	f, bank := withFake(t)
	p := f.start(anna, f.book("a", appointment.Booked), billing.PayWeChat, "")
	bank.pay(string(p.Number))
	f.step()
	bank.lines[0].At = bank.lines[0].At.AddDate(0, 0, 1)
	for _, want := range []int{1, 0} {
		f.Advance(24 * time.Hour)
		if must(t, f.channels[0].reconcile(t.Context())); len(f.differences()) != want {
			t.Fatalf("%d differences, want %d", len(f.differences()), want)
		}
	}
}

func readRef[T any](ctx context.Context, c Config, at protocol.Ref) (T, error) {
	return read(ctx, c, care.As[T](at.Kind), at.ID)
}
