package billing

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// VisitAccount is the money of one visit. Its entries are the sales, returns, payments and refunds, which only
// accumulate. It has several orders if medicines were prepaid, or if a charge followed an insurance claim: a claim
// holds for one total, so the later charge gets an order of its own.
type VisitAccount struct {
	Sales  []NetSale
	Orders []*Invoice
}

// ReadAccount reads the account of a visit, which is empty before its first sale.
func ReadAccount(r protocol.Reader, roster []care.Service, visit care.ID) (*VisitAccount, error) {
	sales, err := SalesOf(r, visit)
	if err != nil {
		return nil, err
	}
	a := &VisitAccount{Sales: sales}
	for i := range sales {
		if slices.ContainsFunc(a.Orders, func(v *Invoice) bool { return v.ID == sales[i].Order }) {
			continue
		}
		v, err := InvoiceOf(r, roster, sales[i].Order)
		if errors.Is(err, protocol.ErrNotFound) {
			continue // its prescription was withdrawn
		}
		if err != nil {
			return nil, err
		}
		if v.Sold || v.Received > 0 { // an unpaid prescription that was taken back is no debt
			a.Orders = append(a.Orders, v)
		}
	}
	return a, nil
}

// ByPayer adds up the orders.
func (a *VisitAccount) ByPayer() (sum Balance) {
	for _, v := range a.Orders {
		sum = sum.Plus(v.ByPayer())
	}
	return sum
}

// RevenueAt is what a site has sold, net of returns. A prepaid prescription that was taken back is no revenue.
func (a *VisitAccount) RevenueAt(site protocol.Site) (sum care.Fen) {
	for _, v := range a.Orders {
		if v.Sold && v.SoldAt == site {
			sum += v.ByPayer().Charged
		}
	}
	return sum
}

// Step is the most pressing of the orders' steps.
func (a *VisitAccount) Step() (first MoneyStep) {
	for _, v := range a.Orders {
		if step := v.Step(); step.State.rank() < first.State.rank() {
			first = step
		}
	}
	return first
}

// InvoiceOf reads an order with the price that its service gives. The error is protocol.ErrNotFound without one.
func InvoiceOf(r protocol.Reader, roster []care.Service, order care.ID) (*Invoice, error) {
	about := care.OrderSource(order)
	for _, billing := range care.Contributions[Billable](roster) {
		if billing.Kind != about.Kind {
			continue
		}
		c, err := billing.Charge(r, about.ID)
		if err != nil {
			return nil, err
		}
		return ReadInvoice(r, c)
	}
	return nil, protocol.ErrNotFound
}

// OnBill reports whether a visit's bill takes the sale's money, and not a prescription's own order.
func (s *Sale) OnBill() bool { return care.OrderSource(s.Order).Kind == KindBill }

// AddSale adds what is still charged of a sale.
func (c *Charge) AddSale(s *NetSale) {
	c.Items, c.Sales = append(c.Items, s.Items()...), append(c.Sales, s.ID)
	c.Sold, c.SoldAt = true, s.Site
	c.ForInsurer = c.ForInsurer || s.Paid == SoldInsurance
	c.Offset += s.Offset
	c.Discount += share(s.Discount, (&Charge{Items: s.Items()}).Total(), s.Total())
	c.Prepaid += s.Takings.Online
	c.WhyLowered = ""
	for i := range s.Returns {
		c.Offset += s.Returns[i].Offset
		c.WhyLowered = cmp.Or(droppedWords[s.Returns[i].Why], c.WhyLowered)
	}
}

// The values of Sale.Why with which a station takes the medicines off an advance by itself.
const (
	WhyMedicineChanged   = "未发药：医生停用或调整了用药"
	WhyPrescriptionEnded = "未发药：处方已结束或改在别处取"
)

// droppedWords tell the payer of them.
var droppedWords = map[string]string{
	WhyMedicineChanged:   "医生停用或调整了处方上的药，药费已从这里去掉。还要取药，请到卫生站核对后再缴。",
	WhyPrescriptionEnded: "处方已作废、过期，或改在别处取药，药费已从这里去掉。",
}

// BillCharge prices the order of a Bill.
func BillCharge(r protocol.Reader, id care.ID) (Charge, error) {
	bill, _, err := care.Read(r, BillKind, id)
	if err != nil {
		return Charge{}, err
	}
	sales, err := SalesOf(r, id)
	if err != nil {
		return Charge{}, err
	}
	if bill.Place, err = care.StoredPlace(r, bill.Place, bill.Site); err != nil {
		return Charge{}, err
	}
	c := bill.emptyCharge(id)
	for i := range sales {
		if sales[i].Order == care.OrderID(c.About) {
			c.AddSale(&sales[i])
		}
	}
	return c, nil
}

func (b *Bill) emptyCharge(id care.ID) Charge {
	c := Charge{
		About:     BillKind.Ref(id),
		Person:    b.Person,
		Payee:     b.Place,
		Title:     "门诊费用",
		Errand:    care.ErrandResults,
		At:        b.At,
		Sites:     []protocol.Site{b.Site},
		Delivered: true,
		Sold:      true,
		Visit:     id,
	}
	if b.Visit != "" {
		c.Visit = b.Visit
	}
	return c
}

// OpenOrder is the order that a sale on its visit's bill would join, as it would stand with the sale's lines.
func OpenOrder(r protocol.Reader, s *Sale) (*Invoice, error) {
	v, err := orderToJoin(r, s)
	if err != nil {
		return nil, err
	}
	v.AddSale(&NetSale{Sale: *s, Kept: s.Lines})
	v.balance(care.Reached(r, v.Until))
	return v, nil
}

func orderToJoin(r protocol.Reader, s *Sale) (*Invoice, error) {
	sales, err := SalesOf(r, s.Visit)
	if err != nil {
		return nil, err
	}
	sales = slices.DeleteFunc(sales, func(s NetSale) bool { return !s.OnBill() })
	next := Bill{Person: s.Person, Place: s.Place, Site: s.Site, At: s.At, Visit: s.Visit}
	if len(sales) == 0 {
		return ReadInvoice(r, next.emptyCharge(s.Visit))
	}
	c, err := BillCharge(r, care.OrderSource(sales[len(sales)-1].Order).ID)
	if err != nil {
		return nil, err
	}
	last, err := ReadInvoice(r, c)
	if err != nil {
		return nil, err
	}
	// An order with money from the insurer's terminal cannot be claimed, so its pending part would become a debt.
	endsClaim := s.Paid == SoldTerminal && last.ByPayer().Unclaimed > 0
	if !last.totalIsFixed() && !endsClaim {
		return last, nil
	}
	return ReadInvoice(r, next.emptyCharge(s.Visit+".b"+care.ID(strconv.Itoa(len(sales)+1))))
}

// totalIsFixed reports that a claim or a waiver rests on the order's total, so that no further sale may raise it.
func (v *Invoice) totalIsFixed() bool {
	b := v.ByPayer()
	atTerminal := b.Terminal > 0 && b.ToRefund == 0 // a surplus pays for the hand-out that replaces a wrong one
	return v.Insured || v.AwaitsInsurance() || atTerminal || v.Order.Waived > 0 ||
		slices.ContainsFunc(v.Payments, func(p Payment) bool {
			return p.Method == PayWriteOff || p.Method == PayInsurance && p.Open()
		})
}

// DebtsOf lists a person's orders that this site sold and has still to collect.
func DebtsOf(r protocol.Reader, roster []care.Service, person care.ID) (out []MoneyStep, err error) {
	if !keepsBooks(roster) {
		return nil, nil
	}
	names, err := care.Names(r, person)
	if err != nil {
		return nil, err
	}
	debts, err := care.All(r, DebtKind, OpenDebts(r.Site()))
	if err != nil {
		return nil, err
	}
	for i := range debts {
		if !slices.Contains(names, debts[i].Value.Person) {
			continue
		}
		v, err := InvoiceOf(care.Unmasked(r), roster, debts[i].Ref.ID) // only amounts are shown
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if step := v.Step(); v.Payable() && !step.Waits {
			out = append(out, step)
		}
	}
	return out, nil
}

// keepsBooks reports whether the roster has the service that owns tills and payments.
func keepsBooks(roster []care.Service) bool {
	return slices.ContainsFunc(roster, func(s care.Service) bool { return s.Name == PaymentItem })
}
