package prescription

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Tender is how a sale is settled at the counter.
type Tender struct {
	Paid       string `json:"paid"`
	Cash       string `json:"cash,omitempty"`       // yuan: a deposit, a part of a debt, or the patient's share
	Settlement string `json:"settlement,omitempty"` // the number from the insurer's terminal
	Authorised bool   `json:"authorised,omitzero"`  // the resident consents to what the insurer is told
	Later      bool   `json:"later,omitzero"`       // and to a settlement without an estimate
}

// unbooked is a payment by phone that may be this order's own, not yet known here, or one outside the system.
const unbooked = "telephone"

// payments are the values of Tender.Paid.
var payments = []care.Coded{
	{Code: care.SoldCash, Label: "现金"},
	{Code: care.SoldQR, Label: "收款码"},
	{Code: care.SoldInsurance, Label: "医保（待结算）"},
	{Code: care.SoldTerminal, Label: "医保终端已结算"},
	{Code: care.SoldOnAccount, Label: "记账"},
	{Code: care.SoldFree, Label: "免费"},
	{Code: unbooked, Label: "手机支付"},
	{Code: prepaid, Label: "已在系统缴费"},
}

func (t *Tender) check() error {
	if !slices.ContainsFunc(payments, func(c care.Coded) bool { return c.Code == t.Paid }) {
		return protocol.Refuse("paid-missing", "请写明怎么付的钱").OnField("paid")
	}
	if t.Paid == care.SoldInsurance && t.Later && !t.Authorised {
		return notAuthorised()
	}
	return nil
}

func notAuthorised() error {
	return protocol.Refuse("not-authorised", "请先取得居民同意，再办医保结算").OnField("authorised")
}

// split says how much of due each method settles.
func (t *Tender) split(due care.Fen) (out care.Takings, err error) {
	cash, ok := care.ParseYuan(t.Cash)
	partial := t.Paid == care.SoldInsurance || t.Paid == care.SoldTerminal || t.Paid == care.SoldOnAccount
	number := len([]rune(strings.TrimSpace(t.Settlement)))
	switch given := strings.TrimSpace(t.Cash) != ""; {
	case given && !partial:
		return out, protocol.Refuse("cash-unwanted", "只有医保和记账才填“其中现金”").OnField("cash")
	case given && (!ok || cash > due), !given && t.Paid == care.SoldTerminal:
		return out, protocol.Refuse("cash-wrong", "请写收到的现金，0 到 %s 元", due.Yuan()).OnField("cash")
	case t.Paid == care.SoldTerminal && (number < 4 || number > 40):
		return out, protocol.Refuse("settlement-missing", "请写医保终端上的结算单号，4 到 40 位").OnField("settlement")
	}
	out.Cash = cash
	switch t.Paid {
	case care.SoldCash:
		out.Cash = due
	case care.SoldQR, unbooked:
		out.QR = due
	case care.SoldInsurance:
		out.Insurance = due - cash
	case care.SoldTerminal:
		out.Terminal = due - cash
	case care.SoldOnAccount:
		out.Debt = due - cash
	}
	return out, nil
}

// keepsBooks reports whether the roster has the service that owns tills and payments.
func keepsBooks(d *care.Deed) bool {
	return slices.ContainsFunc(d.Roster(), func(s care.Service) bool { return s.Name == care.PaymentItem })
}

// sell writes a sale and takes its money. v is the order as it stands with the sale.
func sell(d *care.Deed, id care.ID, s *care.Sale, v *care.Invoice, t *Tender) (err error) {
	s.Order, s.Paid, s.Authorised = v.ID, t.Paid, t.Authorised && t.Later && t.Paid == care.SoldInsurance
	due := min(v.Due, s.Total())
	if s.Takings, err = t.split(due); err != nil {
		return err
	}
	if t.Paid == care.SoldFree {
		s.Takings.Free = s.Total()
	} else {
		s.Takings.Online = s.Total() - due
	}
	if keepsBooks(d) && t.Paid != unbooked {
		for _, part := range []struct {
			method    care.PayMethod
			fen       care.Fen
			reference string
		}{
			{care.PayTerminal, s.Takings.Terminal, strings.TrimSpace(t.Settlement)},
			{care.PayQR, s.Takings.QR, ""},
			{care.PayCash, s.Takings.Cash, ""},
		} {
			if part.fen == 0 {
				continue
			}
			if err := v.TakeAtCounter(d, part.method, part.fen, part.reference); err != nil {
				return err
			}
		}
	}
	return record(d, id, s, v)
}

// record writes a sale or return, with the visit's bill and the till.
func record(d *care.Deed, id care.ID, s *care.Sale, v *care.Invoice) error {
	draft := protocol.Draft{Ref: care.SaleRef(id), Subject: s.Person}
	if _, err := care.Write(d, draft, s); err != nil {
		return err
	}
	if err := addToBill(d, id, s); err != nil || !keepsBooks(d) {
		return err
	}
	if err := v.BookSale(d, id, s); err != nil {
		return err
	}
	for _, after := range care.Contributions[care.AfterSale](d.Roster()) {
		if err := after(d, id, s, v); err != nil {
			return err
		}
	}
	return nil
}

// addToBill leaves out what another site sold, which is no part of the visit's own bill.
func addToBill(d *care.Deed, id care.ID, s *care.Sale) error {
	if s.Visit == "" {
		return nil
	}
	bill, err := care.ReadOrNone[care.Bill](d, care.BillRef(s.Visit))
	if err != nil {
		return err
	}
	if s.Of == "" {
		visit, err := care.ReadOrNone[care.Visit](d, care.VisitRef(s.Visit))
		if err != nil || visit.Site != d.Site() {
			return err
		}
		if bill.Sales = append(bill.Sales, id); bill.At.IsZero() {
			bill.Person, bill.Place, bill.Site, bill.At = s.Person, s.Place, s.Site, s.At
		}
	} else if !slices.Contains(bill.Sales, s.Of) {
		return nil
	}
	bill.Fen += s.Takings.Revenue()
	if _, err = care.Write(d, protocol.Draft{Ref: care.BillRef(s.Visit), Subject: s.Person}, &bill); err != nil || bill.Fen > 0 {
		return err
	}
	return care.CloseTask(d, withdrawnBillTask(s.Visit), "returned")
}

// visitBilling makes a visit's bill payable.
var visitBilling = care.Billing{Kind: care.KindBill, Charge: billCharge, Recent: billsOf}

func billCharge(r protocol.Reader, visit care.ID) (care.Charge, error) {
	bill, _, err := care.Read[care.Bill](r, care.BillRef(visit))
	if err != nil {
		return care.Charge{}, err
	}
	return chargeOf(r, visit, &bill)
}

func chargeOf(r protocol.Reader, visit care.ID, bill *care.Bill) (care.Charge, error) {
	c := care.Charge{
		About: care.BillRef(visit), Person: bill.Person, Payee: bill.Place, Title: "门诊费用", Errand: care.ErrandResults,
		At: bill.At, Sites: []protocol.Site{bill.Site}, Delivered: true, Sold: true, Visit: visit,
	}
	sales, err := care.SalesOf(r, visit)
	for i := range sales {
		if sales[i].Order == care.OrderID(c.About) {
			c.Items = append(c.Items, sales[i].Items()...)
		}
	}
	return c, err
}

// billsOf has no time limit, because a debt has none.
func billsOf(r protocol.Reader, person care.ID) ([]care.ID, error) {
	return care.IDs(r, protocol.Query{Kind: care.KindBill, Index: "person", Match: []string{string(person)}, Latest: true})
}

// sellOnBill puts a sale on its visit's order.
func sellOnBill(d *care.Deed, id care.ID, s *care.Sale, t *Tender) error {
	c, err := billCharge(d, s.Visit)
	if errors.Is(err, protocol.ErrNotFound) {
		c, err = chargeOf(d, s.Visit, &care.Bill{Person: s.Person, Place: s.Place, Site: s.Site, At: s.At})
	}
	if err != nil {
		return err
	}
	s.Paid = t.Paid
	c.Items = append(c.Items, (&care.NetSale{Sale: *s, Kept: s.Lines}).Items()...)
	v, err := care.ReadInvoice(d, c)
	if err != nil {
		return err
	}
	return sell(d, id, s, v, t)
}

// invoiceOf reads the order of a sale.
func invoiceOf(r protocol.Reader, s *care.Sale) (*care.Invoice, error) {
	about, price := care.OrderSource(s.Order), charge
	if about.Kind == care.KindBill {
		price = billCharge
	}
	c, err := price(r, about.ID)
	if err != nil {
		return nil, err
	}
	return care.ReadInvoice(r, c)
}

// debts tells finance staff of a bill that a patient who died or moved away has not paid.
var debts = care.Commitments{
	Kind: care.KindBill, Label: "门诊欠款", OfPatient: care.Indexed(care.KindBill, "person"),
	Open: func(r protocol.Reader, visit care.ID) (*care.Commitment, error) {
		c, err := billCharge(r, visit)
		if errors.Is(err, protocol.ErrNotFound) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		v, err := care.ReadInvoice(r, c)
		if err != nil || v.Due == 0 {
			return nil, err
		}
		return &care.Commitment{Person: c.Person, Path: care.OrderPath(v.ID), Settle: func(care.Ending) care.Settlement {
			return care.Settlement{To: care.Finance, Words: "居民已不在本站管理，还有门诊费用没有结清"}
		}}, nil
	},
}

func withdrawnBillTask(visit care.ID) care.ID { return "bill-withdrawn-" + visit }

// flagWithdrawnBill has the doctor settle a visit that was charged and then withdrawn. Money and medicine really
// changed hands, so nothing is reversed by itself.
func flagWithdrawnBill(d *care.Deed, t *care.Retraction) error {
	if t.About.Kind != care.KindVisitNote {
		return nil
	}
	bill, err := care.ReadOrNone[care.Bill](d, care.BillRef(t.About.ID))
	if err != nil || bill.Fen == 0 {
		return err
	}
	return care.Task{
		Reason: "bill-withdrawn", For: care.Doctor, Site: bill.Site, About: care.BillRef(t.About.ID), Person: bill.Person,
		Path: salePath(bill.Sales[0]), Words: "病历已作废，这次就诊的收费还在。请退药退费", Fen: bill.Fen,
	}.Open(d, withdrawnBillTask(t.About.ID))
}

func salePath(id care.ID) string { return "/prescription/sale/" + string(id) }
