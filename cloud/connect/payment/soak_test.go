package payment

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/visits/appointment"
	service "xiangyi/protocol/care/service/visits/payment"
)

// fate is what happens to a seeded order.
type fate int

const (
	paid fate = iota
	abandoned
	cancelled
	paidTwice
	alsoCash
	partRefunded
	paidAfterClosing
	fates
)

type seeded struct {
	about     protocol.Ref
	fate      fate
	fee, back care.Fen
	bank      int
}

func (o *seeded) id() care.ID { return care.OrderID(o.about) }

// want is what the providers must have taken and returned in the end.
func (o *seeded) want() (in, out care.Fen) {
	switch o.fate {
	case paid:
		return o.fee, 0
	case abandoned:
		return 0, 0
	case paidTwice:
		return 2 * o.fee, o.fee
	case partRefunded:
		return o.fee, o.back
	}
	return o.fee, o.fee
}

type soak struct {
	*cluster
	rand    *rand.Rand
	banks   [2]*fake
	orders  []*seeded
	polling *node

	calls, crashAt, crashes atomic.Int64
	lost, repeated, delayed int
}

// The seed fixes the orders and their fates. The interleaving is left to the scheduler.
func TestSeededOrdersMatchTheBill(t *testing.T) {
	waves, size := 10, 1000
	if testing.Short() {
		waves, size = 1, 100
	}
	s := &soak{cluster: &cluster{t: t}, rand: rand.New(rand.NewPCG(23, 1))}
	for i, m := range []provider.Method{provider.WeChat, provider.Alipay} {
		s.banks[i] = newFake(m, s.now)
		s.banks[i].acted = s.fault
		s.providers = append(s.providers, s.banks[i])
	}
	s.open()
	each(s.cluster, []int{0}, func(n *node, _ int) error {
		return errors.Join(n.connector.offer(n.ctx), n.seed(care.ResidentKind.Ref(anna.ID), anna.ID, &care.Person{}),
			n.seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline}))
	})
	for i := range waves {
		s.wave(size, i%2 == 1)
		s.advance(5 * time.Hour)
	}
	for range 2 { // the first round finds late payments whose notification was lost; the second has their refunds
		s.advance(24 * time.Hour)
		s.reconcile()
		s.drain(s.orders, settled)
	}
	s.checkBooks()
	s.checkPlanted()
	if s.crashes.Load() != int64(waves) {
		t.Errorf("%d leaders crashed, want %d", s.crashes.Load(), waves)
	}
	t.Logf("%d orders, %d leader crashes; notifications: %d lost, %d repeated, %d delayed",
		len(s.orders), s.crashes.Load(), s.lost, s.repeated, s.delayed)
}

// fault loses one response in 13, and crashes the leader between a provider's act and its record.
func (s *soak) fault() error {
	n := s.calls.Add(1)
	if n == s.crashAt.Load() {
		s.crashes.Add(1)
		s.crash(s.polling)
	}
	if n%13 == 0 {
		return errTimeout
	}
	return nil
}

func (s *soak) wave(size int, crashEarly bool) {
	for range size {
		o := &seeded{about: appointment.AppointmentKind.Ref(care.ID(fmt.Sprint(len(s.orders)))), fate: s.randomFate(), bank: s.rand.IntN(2)}
		o.fee = care.Fen(2 + s.rand.IntN(30000))
		o.back = care.Fen(1 + s.rand.Int64N(int64(o.fee-1)))
		s.orders = append(s.orders, o)
	}
	all := s.orders[len(s.orders)-size:]
	only := func(fates ...fate) []*seeded {
		return slices.DeleteFunc(slices.Clone(all), func(o *seeded) bool { return !slices.Contains(fates, o.fate) })
	}
	arm := func(now bool) {
		if now {
			s.crashAt.Store(s.calls.Load() + 1 + s.rand.Int64N(int64(size/5)))
		}
	}
	s.book(all, appointment.Booked)
	arm(crashEarly) // while trades are opened
	s.begin(all, 0)
	s.begin(only(paidTwice), 1)
	arm(!crashEarly) // while they are closed and refunded
	s.pay(only(paid, cancelled, paidTwice, alsoCash, partRefunded))
	each(s.cluster, only(alsoCash), func(n *node, o *seeded) error {
		return n.act(officer, "payment.cash", service.Cash{Order: o.id(), Shown: o.fee})
	})
	s.book(only(cancelled, paidAfterClosing), appointment.Cancelled)
	s.deliver()
	s.advance(20 * time.Minute)
	s.drain(all, settled)
	s.pay(only(paidAfterClosing))
	each(s.cluster, only(partRefunded), func(n *node, o *seeded) error {
		return n.act(officer, "payment.refund", service.Waiver{Order: o.id(), Shown: o.fee, Amount: o.back.Yuan(), Reason: "多收"})
	})
	s.drain(only(paidAfterClosing, partRefunded), settled)
}

func (s *soak) randomFate() fate { return max(fate(s.rand.IntN(int(fates)+3)-3), paid) }

func (s *soak) book(orders []*seeded, state appointment.State) {
	each(s.cluster, orders, func(n *node, o *seeded) error {
		return n.seed(o.about, anna.ID, &appointment.Appointment{Person: anna.ID, State: state, Fee: &o.fee, Start: s.now().AddDate(0, 0, 9)})
	})
}

func (s *soak) begin(orders []*seeded, attempt int) {
	each(s.cluster, orders, func(n *node, o *seeded) error {
		method := billing.PayMethod(s.banks[(o.bank+attempt)%2].method)
		return n.act(anna, "payment.start", service.Start{Order: o.id(), Shown: o.fee, Method: method})
	})
	s.drain(orders, func(v *billing.Invoice) bool { return v.Payments[attempt].URL != "" })
}

func (s *soak) pay(orders []*seeded) {
	n := s.leader()
	for _, o := range orders {
		for attempt, p := range s.invoice(n, o).Payments {
			s.banks[(o.bank+attempt)%2].pay(string(p.Number))
		}
	}
}

func (s *soak) invoice(n *node, o *seeded) (v *billing.Invoice) {
	must(s.t, n.View(n.ctx, func(r protocol.Reader) (err error) {
		v, err = n.connector.channels[0].books.Invoice(r, o.id())
		return err
	}))
	return v
}

func settled(v *billing.Invoice) bool {
	return v.Refunding == 0 && !slices.ContainsFunc(v.Payments, func(p billing.Payment) bool { return p.Active })
}

// drain lets the connector work until every order is done.
func (s *soak) drain(orders []*seeded, done func(*billing.Invoice) bool) {
	orders = slices.Clone(orders)
	for deadline := time.Now().Add(5 * time.Minute); len(orders) > 0; s.advance(minInterval) {
		s.polling = s.leader()
		for _, c := range s.polling.connector.channels {
			_ = c.poll(s.polling.ctx) // fails with each lost response
		}
		s.deliver()
		n := s.leader()
		orders = slices.DeleteFunc(orders, func(o *seeded) bool { return done(s.invoice(n, o)) })
		if len(orders) > 0 && time.Now().After(deadline) {
			s.t.Fatalf("%d orders are stuck, such as %+v", len(orders), s.invoice(n, orders[0]))
		}
	}
}

// deliver posts notifications concurrently and shuffled. A quarter each is lost, repeated or held back.
func (s *soak) deliver() {
	for _, bank := range s.banks {
		var now, later [][]byte
		for _, body := range bank.outbox {
			switch s.rand.IntN(4) {
			case 0:
				s.lost++
			case 1:
				s.repeated++
				now, later = append(now, body, body), append(later, body)
			case 2:
				s.delayed++
				later = append(later, body)
			default:
				now = append(now, body)
			}
		}
		bank.outbox = later
		s.rand.Shuffle(len(now), func(i, j int) { now[i], now[j] = now[j], now[i] })
		handler := s.leader().connector.Handler()
		each(s.cluster, now, func(_ *node, body []byte) error {
			post(handler, bank.method, body) // a failure is one more loss
			return nil
		})
	}
}

func (s *soak) reconcile() {
	each(s.cluster, []int{0, 1}, func(n *node, i int) error {
		clear(n.connector.channels[i].billRetry)
		return n.connector.channels[i].reconcile(n.ctx)
	})
}

func (s *soak) checkBooks() {
	n, billed := s.leader(), map[care.ID][2]care.Fen{}
	for _, line := range slices.Concat(s.banks[0].lines, s.banks[1].lines) {
		sums := billed[care.ID(line.Trade)]
		sums[min(len(line.Refund), 1)] += care.Fen(line.Fen)
		billed[care.ID(line.Trade)] = sums
	}
	var want, stated service.Totals
	for _, o := range s.orders {
		v := s.invoice(n, o)
		var books, bill [2]care.Fen
		for _, p := range v.Payments {
			if p.Method != billing.PayCash {
				books = [2]care.Fen{books[0] + p.Received(), v.Refunded}
				bill = [2]care.Fen{bill[0] + billed[p.Number][0], bill[1] + billed[p.Number][1]}
			}
		}
		in, out := o.want()
		if want.In, want.Out = want.In+in, want.Out+out; books != bill || bill != [2]care.Fen{in, out} {
			s.t.Fatalf("%+v: books %v, bill %v, want [%d %d]", o, books, bill, in, out)
		}
	}
	for _, f := range collect[service.Statement](s.t, n.Ledger, service.KindStatement, "all") {
		if stated.In, stated.Out = stated.In+f.Value.Books.In, stated.Out+f.Value.Books.Out; f.Value.Books != f.Value.Bill {
			s.t.Errorf("unbalanced: %+v", f.Value)
		}
	}
	if listed := s.listed(); stated != want || len(listed) > 0 {
		s.t.Fatalf("statements total %+v, want %+v; differences %v", stated, want, listed)
	}
	s.t.Logf("books and bills agree: %s yuan in, %s yuan out", want.In.Yuan(), want.Out.Yuan())
}

func (s *soak) listed() (out []string) {
	for _, f := range collect[service.Difference](s.t, s.leader().Ledger, service.KindDifference, "state", "open") {
		out = append(out, fmt.Sprintln(f.Value.Type, f.Value.Number, f.Value.Ours, f.Value.Theirs))
	}
	return slices.Sorted(slices.Values(out))
}

// checkPlanted falsifies 40 lines of the bills, and has finance staff reconcile every day again.
func (s *soak) checkPlanted() {
	var want []string
	for _, bank := range s.banks {
		for k, i := range s.rand.Perm(len(bank.lines))[:20] {
			line := bank.lines[i]
			number := max(line.Trade, line.Refund) // R… sorts after P…
			switch k % 4 {
			case 0:
				bank.lines[i].At = time.Time{}
				want = append(want, fmt.Sprintln(service.BooksOnly, number, line.Fen, 0))
			case 1:
				bank.lines[i].Fen++
				want = append(want, fmt.Sprintln(service.WrongAmount, number, line.Fen, line.Fen+1))
			case 2:
				bank.lines = append(bank.lines, line)
				want = append(want, fmt.Sprintln(service.Duplicate, number, line.Fen, 2*line.Fen))
			default:
				bank.lines = append(bank.lines, provider.BillLine{Trade: "窗口/" + number, Fen: 77, At: line.At})
				want = append(want, fmt.Sprintln(service.BillOnly, "窗口/"+number, 0, 77))
			}
		}
	}
	statements := collect[service.Statement](s.t, s.leader().Ledger, service.KindStatement, "all")
	each(s.cluster, statements, func(n *node, f care.Found[service.Statement]) error {
		return n.act(officer, "payment.reconcile", service.BillDay{Day: f.Value.Day})
	})
	s.reconcile()
	if slices.Sort(want); !slices.Equal(s.listed(), want) {
		s.t.Errorf("listed\n%v\nplanted\n%v", s.listed(), want)
	}
}
