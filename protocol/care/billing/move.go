package billing

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// SaleMove reverses a sale that was made on the wrong patient's account, and makes it again on the right one's.
type SaleMove struct {
	From     *NetSale
	Reversed []BillLine // all that From still charges, with lots and codes
	Why      string

	// To has the right patient's references, with the returns that really happened. Without Order it joins her visit's
	// bill. Without lines, From is only reversed.
	To NetSale
}

// Book runs at the sale's site. Money that crossed the counter goes with the sale, in the till that took it, so that no
// till changes. The county cancels a claim and refunds an online payment, which leaves that part for the right patient.
func (m *SaleMove) Book(d *care.Deed) error {
	v, err := m.reverse(d)
	if err != nil {
		return fmt.Errorf("reverse a sale: %w", err)
	}
	if len(m.To.Lines) == 0 {
		return v.Post(d, m.From.By)
	}
	carried, err := v.releaseSurplus(d)
	if err != nil {
		return fmt.Errorf("release a sale's payments: %w", err)
	}
	if err := v.Post(d, m.From.By); err != nil {
		return err
	}
	if err := m.sellAgain(d, carried); err != nil {
		return fmt.Errorf("sell again: %w", err)
	}
	return nil
}

// reverse gives the order with its lower price.
func (m *SaleMove) reverse(d *care.Deed) (*Invoice, error) {
	before, err := InvoiceOf(d, d.Roster(), m.From.Order)
	if err != nil {
		return nil, err
	}
	if len(m.Reversed) == 0 {
		return before, nil
	}
	if err := before.Track(d); err != nil {
		return nil, err
	}
	back := m.From.Sale
	back.Of, back.At, back.Lines, back.Why = m.From.ID, d.Now(), m.Reversed, m.Why
	back.Waived, back.Advance, back.NoGoods, back.Offset, back.Discount = nil, false, m.From.Advance, 0, 0
	back.Takings = m.From.netTakings().negated()
	if back.Paid != SoldFree {
		back.Offset = min(before.Waived(), back.Total())
	}
	if err := bookMoved(d, ReturnID(m.From.ID, len(m.From.Returns)+1), &back); err != nil {
		return nil, err
	}
	v, err := InvoiceOf(d, d.Roster(), m.From.Order)
	if err != nil {
		return nil, err
	}
	v.SoldAt = d.Site()
	return v, nil
}

func (s *NetSale) netTakings() Takings {
	sum := s.Takings
	for i := range s.Returns {
		sum = sum.Plus(s.Returns[i].Takings)
	}
	return sum
}

func (t Takings) negated() Takings {
	return Takings{-t.Cash, -t.QR, -t.Terminal, -t.Insurance, -t.Online, -t.Debt, -t.Free}
}

// releaseSurplus books this site's surplus payments as handed back, and lists them with the amounts.
func (v *Invoice) releaseSurplus(d *care.Deed) (released []Payment, _ error) {
	for _, p := range v.Payments {
		if p.Fen = v.Surplus[p.Number]; p.Fen > 0 && p.Method.AtCounter() && p.Site == d.Site() {
			released = append(released, p)
		}
	}
	for _, p := range released {
		if err := v.giveBack(d.As(p.By, time.Time{}), p.Number, p.Method, p.Fen); err != nil {
			return nil, err
		}
	}
	return released, nil
}

func (m *SaleMove) sellAgain(d *care.Deed, carried []Payment) error {
	s, seller := &m.To.Sale, m.From.By
	s.At, s.Authorised, s.Offset, s.Discount = rebooked(d, s.At), false, 0, 0
	if s.Order == "" {
		v, err := OpenOrder(d, s)
		if err != nil {
			return err
		}
		s.Order = v.ID
	}
	paidAtCounter := slices.ContainsFunc(carried, func(p Payment) bool { return p.Method != PayTerminal })
	if s.Takings.Online > 0 && !paidAtCounter { // the provider refunds the wrong patient
		s.Takings.Debt, s.Takings.Online = s.Takings.Debt+s.Takings.Online, 0
		if s.Paid == SoldPrepaid {
			s.Paid = SoldOnAccount
		}
	}
	if err := bookMoved(d, m.To.ID, s); err != nil {
		return err
	}
	for i, back := range m.To.Returns {
		back.Of, back.Order, back.At, back.By, back.Offset = m.To.ID, s.Order, rebooked(d, back.At), seller, 0
		if err := bookMoved(d, ReturnID(m.To.ID, i+1), &back); err != nil {
			return err
		}
	}
	v, err := InvoiceOf(d, d.Roster(), s.Order)
	if err != nil {
		return err
	}
	for _, p := range carried {
		if err := v.TakeAtCounter(d.As(p.By, time.Time{}), p.Method, p.Fen, p.Reference); err != nil {
			return err
		}
	}
	v.SoldAt = d.Site()
	return v.Post(d, seller)
}

// rebooked keeps a time of today, by which the checkout tells what was performed since. An earlier day's books stay as
// they were reported.
func rebooked(r protocol.Reader, at time.Time) time.Time {
	if at.Before(care.Midnight(r)) {
		return r.Now()
	}
	return at
}

// bookMoved leaves out AfterSale, which would start a claim that the right patient has not authorised.
func bookMoved(d *care.Deed, id care.ID, s *Sale) error {
	if err := care.Put(d, SaleKind, id, s); err != nil {
		return err
	}
	if err := addToBills(d, id, s); err != nil {
		return err
	}
	if !keepsBooks(d.Roster()) {
		return nil
	}
	return countSale(d, id, s)
}
