package payment

import (
	"cmp"
	"context"
	"errors"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// bill is a provider's bill, by the record that each line names.
type bill struct {
	from, to time.Time
	lines    map[protocol.Ref][]care.Fen
}

// entry is a payment or refund as the books have it. Until the money has moved, fen and settled are zero.
type entry struct {
	order            care.ID
	fen              care.Fen
	created, settled time.Time
	query            func(context.Context) error // nil: the books do not know the number
}

// matcher reconciles one day. It matches by number, since a provider may date a transaction differently.
type matcher struct {
	*channel
	day       time.Time
	bills     map[int64]*bill
	statement service.Statement
}

func (m *matcher) bill(ctx context.Context, day time.Time) (*bill, error) {
	if b := m.bills[day.Unix()]; b != nil {
		return b, nil
	}
	ctx, cancel := context.WithTimeout(ctx, billTimeout)
	defer cancel()
	raw, err := m.provider.Bill(ctx, day)
	if err != nil {
		return nil, err
	}
	b := &bill{raw.From, raw.To, map[protocol.Ref][]care.Fen{}}
	for _, line := range raw.Lines {
		at := ref(billing.KindPayment, care.ID(clip(cmp.Or(line.Refund, line.Trade, line.Reference), 64)))
		if line.Refund != "" {
			at.Kind = billing.KindRefund
		}
		b.lines[at] = append(b.lines[at], care.Fen(line.Fen))
	}
	m.bills[day.Unix()] = b
	return b, nil
}

func (m *matcher) entry(ctx context.Context, at protocol.Ref) (entry, error) {
	if at.Kind == billing.KindPayment {
		p, err := read(ctx, m.Config, billing.PaymentKind, at.ID)
		if p.Method != m.method || p.Direct {
			return entry{}, err
		}
		return entry{p.Order, p.Received(), p.At, p.Settled, func(ctx context.Context) error { return m.queryTrade(ctx, &p) }}, err
	}
	r, err := read(ctx, m.Config, billing.RefundKind, at.ID)
	if err != nil {
		return entry{}, err
	}
	if r.Number == "" { // a reversal is billed under its trade's number, and a query of the trade confirms it
		trade, err := m.entry(ctx, ref(billing.KindPayment, at.ID))
		return entry{order: trade.order, query: trade.query}, err
	}
	if r.Method != m.method {
		return entry{}, nil
	}
	if p, err := read(ctx, m.Config, billing.PaymentKind, r.Payment); err != nil || p.Direct {
		return entry{}, err
	}
	e := entry{r.Order, 0, r.At, r.Settled, func(ctx context.Context) error { return m.syncRefund(ctx, &r) }}
	if r.State == billing.RefundDone {
		e.fen = r.Fen
	}
	return e, err
}

// confirmed reads a billed entry, after a query if the books missed it: a bill alone changes no state.
func (m *matcher) confirmed(ctx context.Context, at protocol.Ref) (entry, error) {
	e, err := m.entry(ctx, at)
	if err != nil || e.query == nil || !e.settled.IsZero() {
		return e, err
	}
	call, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	err = e.query(call)
	if _, refused := protocol.AsRefusal(err); !refused && provider.IsUnknown(err) {
		return e, err
	}
	return m.entry(ctx, at)
}

func (m *matcher) matchLine(ctx context.Context, b *bill, at protocol.Ref, amounts []care.Fen) error {
	e, err := m.confirmed(ctx, at)
	if err != nil {
		return err
	}
	d := service.Difference{Number: at.ID, Order: e.order, Ours: e.fen}
	for _, fen := range amounts {
		d.Theirs += fen
		count(&m.statement.Bill, at.Kind, fen)
	}
	if e.settled.IsZero() {
		return m.differs(ctx, service.BillOnly, d)
	}
	if e.settled.Before(b.from) {
		switch before, err := m.billedBefore(ctx, at, e); {
		case err != nil:
			return err
		case before:
			return m.differs(ctx, service.Duplicate, d)
		}
	}
	count(&m.statement.Books, at.Kind, e.fen)
	if err := m.clear(ctx, service.BooksOnly, at.ID); err != nil {
		return err
	}
	switch {
	case len(amounts) > 1:
		return m.differs(ctx, service.Duplicate, d)
	case d.Ours != d.Theirs:
		return m.differs(ctx, service.WrongAmount, d)
	}
	return nil
}

// billedBefore looks through earlier bills. WeChat, for one, bills a refund on the day that it accepts it.
func (m *matcher) billedBefore(ctx context.Context, at protocol.Ref, e entry) (bool, error) {
	for day := care.StartOfDay(e.created); day.Before(m.day); day = day.AddDate(0, 0, 1) {
		b, err := m.bill(ctx, day)
		if errors.Is(err, provider.ErrBillNotReady) || declined(err) {
			continue
		}
		if err != nil || b.lines[at] != nil {
			return err == nil, err
		}
	}
	return false, nil
}

// matchBooks finds what the books have for the bill's period and the bill lacks.
func (m *matcher) matchBooks(ctx context.Context, b *bill) error {
	var missing []protocol.Ref
	err := connect.View(ctx, m.Store, m.Engine, func(r protocol.Reader) error {
		for _, settled := range []protocol.Query{billing.PaymentsBySettled, billing.RefundsBySettled} {
			q := settled.Where(string(m.method)).Since(b.from).Before(b.to).Unopened()
			for rec, err := range care.Every(r, q) {
				if err != nil {
					return err
				}
				if b.lines[rec.Ref] == nil {
					missing = append(missing, rec.Ref)
				}
			}
		}
		return nil
	})
	for _, at := range missing {
		e, err := m.entry(ctx, at)
		if err != nil {
			return err
		}
		if e.query == nil { // settled through the national interface, which has totals of its own
			continue
		}
		before, err := m.billedBefore(ctx, at, e)
		if err == nil && !before && e.fen > 0 {
			count(&m.statement.Books, at.Kind, e.fen)
			err = m.differs(ctx, service.BooksOnly, service.Difference{Number: at.ID, Order: e.order, Ours: e.fen})
		}
		if err != nil {
			return err
		}
	}
	return err
}

func (m *matcher) differs(ctx context.Context, t service.DifferenceType, d service.Difference) error {
	m.statement.Differences++
	d.Type, d.Day = t, m.statement.Day
	return m.flag(ctx, d)
}

func count(t *service.Totals, kind protocol.Kind, fen care.Fen) {
	if t.Count++; kind == billing.KindRefund {
		t.Out += fen
	} else {
		t.In += fen
	}
}
