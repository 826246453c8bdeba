package counter

import (
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// SalePage is one sale with its returns, and the form for the next.
type SalePage struct {
	forms.CounterFields
	ID, Order care.ID
	Facts     screen.Summary
	Patient   screen.Cell // for a cashier, who has no patient banner
	Lines     []SaleLine
	Returns   []billing.Sale
	Open      bool // something can still be returned
	Fields    []screen.Field
	More      []screen.Field // folded away
	Earlier   string         // the patient's other sales
	Visit     care.ID        // empty unless the viewer is a doctor at the visit's station

	Account    Account
	Doses      int // 剂 of a formula that can be returned
	HasFormula bool
	DoseFees   bool    // a fee was charged for doses whose medicine can still come back
	FeeSale    care.ID // the sale that has the fees of these prepaid medicines
	FormulaFen care.Fen
	Finance    bool     // the viewer refunds without goods, and reads no medicine's name
	Pending    care.Fen // refunded by finance, and not booked by the selling site yet

	Fees     []SaleLine // of FeeSale
	FeesSeen int
	Booked   []billing.Sale // the returns of both sales, one for each time that the form was sent
	Preview  *returnPreview
	All      *returnAll
	Till     string // the colleague who hands the money back; empty: the viewer does

	Later       string         // the page of a later sale, which has the unused doses
	Undispensed *screen.Button // refunds the medicines of an advance
}

// SaleLine is a line as it was sold, and what of it has not come back.
type SaleLine struct {
	Sold, Left billing.BillLine
	Herb       bool // it is returned with its formula
	Used       int  // pieces of Left that were injected
	Split      bool // a pack of it can come back in pieces

	Ungiven  int // units of a fee in Left whose doses were not given
	Proposed int // those of them whose medicine has come back; the form starts with them
	Declined int // units of a treatment that was not done; the form starts with them too
}

// SaleInput names one sale.
type SaleInput struct {
	Sale care.ID `json:"sale"`
}

type SalePageInput struct {
	Sale care.ID `json:"sale"`
	Form string  `json:"form,omitempty"` // the return form's fields to preview, URL-encoded
}

func saleView() care.View {
	v := care.View{Name: "prescription.sale", Reads: 4, Roles: billing.Cashiers, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in SalePageInput) (SalePage, error) {
		s, err := saleFor(l, l.Actor, in.Sale)
		if err != nil {
			return SalePage{}, err
		}
		p := SalePage{ID: s.ID, Order: s.Order, Finance: moneyOnly(l.Actor)}
		p.Fields = []screen.Field{{Name: "why", Label: "退药退费的原因", MaxLength: 200}}
		if l.Actor.Role == care.Cashier {
			if p.Patient, err = reception.Identify(l, s.Person); err != nil {
				return p, err
			}
			p.addAmount(&s, "amount", "实退（元）", "退给居民的现金（元）")
		}
		if s.Advance && s.Site == l.Site() {
			p.Undispensed = refundAdvanceButton(s.ID, paths.Sale(s.ID))
		}
		var fees *billing.NetSale
		if p.Finance {
			anonymise(&s, l.Actor)
		} else if fees, err = p.addCounter(l, &s); err != nil {
			return SalePage{}, err
		}
		l.Saw(s.Person, 1)
		p.Returns, p.Booked = s.Returns, s.Returns
		order, err := billing.InvoiceOf(care.Unmasked(l), l.Roster(), s.Order)
		if err != nil {
			return p, err
		}
		if l.Actor.Role == care.Doctor && order.About.Kind == billing.KindBill {
			p.Visit = order.Visit
		}
		if l.Actor.Role != care.Finance {
			p.Till = colleagueTill(l, l.Actor, order, 0)
		}
		if p.Till != "" { // who says how much goes back, and by which method
			p.Fields, p.More = p.Fields[:1], nil
		}
		p.Account = accountOf(l, &billing.VisitAccount{Orders: []*billing.Invoice{order}}, paths.Sale(s.ID))
		if p.Account.Refunders, err = refundersOf(l, order); err != nil {
			return p, err
		}
		total := s.Total()
		if fees != nil {
			total += fees.Total()
			if err := p.addFeeSale(l, order, &s, fees); err != nil {
				return p, err
			}
		}
		p.addFacts(&s, order, total.Yuan())
		if err := p.addLines(l, &s, fees); err != nil {
			return p, err
		}
		if err := markDeclined(l, &s, p.Lines); err != nil {
			return p, err
		}
		if err := markDeclined(l, fees, p.Fees); err != nil {
			return p, err
		}
		if in.Form != "" {
			p.Preview, err = previewReturn(l, s.ID, in.Form)
			return p, err
		}
		err = p.addReturnAll(l)
		return p, err
	})
}

func (p *SalePage) addFacts(s *billing.NetSale, order *billing.Invoice, total string) {
	p.Facts.Rows = []screen.SummaryRow{{Key: "时间", Value: screen.Stamp(s.At)}}
	if payers := p.Account.Payers; len(payers) != 1 || payers[0].Value != total { // or it is shown there
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: "金额（元）", Value: total})
	}
	if order.PatientName != "" { // there is no patient banner
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: "居民", Value: order.PatientName})
	}
}

// addCounter adds what only the place that takes goods back needs, and gives the sale of the fees, if there is one.
func (p *SalePage) addCounter(l *care.Look, s *billing.NetSale) (*billing.NetSale, error) {
	p.Earlier = "/prescription/sales/" + string(s.Person)
	p.addAmount(s, "amount", "实退（元）", "退给居民的现金（元）")
	rec, err := l.Get(billing.SaleKind.Ref(s.ID))
	if err != nil {
		return nil, err
	}
	if err := care.NeedOpening(l, l.Actor, rec.Head()); err != nil {
		return nil, err
	}
	return feeSaleOf(l, s)
}

func (p *SalePage) addAmount(s *billing.NetSale, name, label, terminalLabel string) {
	amount := screen.Field{Name: name, Label: label, Hint: "只先退一部分时填写", Type: "number", Width: 8, Optional: true}
	if s.Paid == billing.SoldTerminal {
		amount.Label, amount.Hint = terminalLabel, "退一部分时填写，按医保终端重新结算的结果"
		p.Fields = append(p.Fields, amount)
	} else {
		p.More = append(p.More, amount)
	}
}

// addFeeSale shows the money and the returns of both sales as one.
func (p *SalePage) addFeeSale(l *care.Look, order *billing.Invoice, s, fees *billing.NetSale) error {
	p.FeeSale, p.FeesSeen = fees.ID, len(fees.Returns)
	bill, err := billing.InvoiceOf(care.Unmasked(l), l.Roster(), fees.Order)
	if err != nil {
		return err
	}
	if till := colleagueTill(l, l.Actor, bill, 0); till != "" {
		p.Till = till
	} else {
		p.addAmount(fees, "feesAmount", "治疗等费用实退（元）", "治疗等费用退给居民的现金（元）")
	}
	both := accountOf(l, &billing.VisitAccount{Orders: []*billing.Invoice{order, bill}}, paths.Sale(s.ID))
	p.Account.Payers, p.Account.Open = both.Payers, both.Open
	byChange := map[protocol.HLC]billing.Sale{}
	for _, sale := range []*billing.NetSale{fees, s} {
		for n, back := range sale.Returns {
			rec, err := l.Get(billing.SaleKind.Ref(billing.ReturnID(sale.ID, n+1)))
			if err != nil {
				return err
			}
			with := byChange[rec.Head().HLC]
			back.Lines, back.Takings = slices.Concat(back.Lines, with.Lines), back.Takings.Plus(with.Takings)
			byChange[rec.Head().HLC] = back
		}
	}
	p.Booked = nil
	for _, at := range sorting.Sorted(maps.Keys(byChange)) {
		p.Booked = append(p.Booked, byChange[at])
	}
	return nil
}

func (p *SalePage) addLines(r protocol.Reader, s, fees *billing.NetSale) error {
	supply := s.Sale
	id, feesOnly := strings.CutSuffix(string(s.ID), feeSaleSuffix)
	if feesOnly {
		supply.Handout = care.ID(id)
	}
	h, err := handoutOf(r, &supply)
	if err != nil {
		return err
	}
	b, err := rx.HandoutBalance(r, &h, supply.Handout)
	if err != nil {
		return err
	}
	doses, err := readDoseFees(r, b, &billing.Sale{Place: s.Place, Prescription: h.Prescription, Handout: supply.Handout})
	if err != nil {
		return err
	}
	if !feesOnly {
		p.Doses = keptDoses(b, s)
	}
	if fees != nil {
		for i := range fees.Lines {
			row := SaleLine{Sold: fees.Lines[i], Left: fees.Kept[i]}
			row.Ungiven, row.Proposed = doses.ungiven(&row.Sold, &row.Left)
			p.DoseFees = p.DoseFees || row.Ungiven > row.Proposed
			p.Fees, p.Open = append(p.Fees, row), p.Open || row.Left.Quantity > 0
		}
	}
	split, err := splittable(r, s.ID)
	if err != nil {
		return err
	}
	for i := range s.Lines {
		row := SaleLine{Sold: s.Lines[i], Left: Unreturned(s, i), Split: split[i]}
		if l := b.LineOf(s.Handout, &row.Sold); l != nil {
			if row.Herb = l.Herb; l.Given > 0 && !p.Finance {
				row.Used = max(l.PiecesOf(&row.Left)-l.InHand(), 0)
			}
			if later := l.ReturnFirst(s.Handout); later != "" && !p.Finance {
				row.Used, p.Later = l.PiecesOf(&row.Left), paths.Sale(later)
			}
		}
		if !p.Finance {
			row.Ungiven, row.Proposed = doses.ungiven(&row.Sold, &row.Left)
		}
		p.DoseFees = p.DoseFees || !feesOnly && row.Ungiven > row.Proposed
		if row.Herb {
			p.HasFormula, p.FormulaFen = true, p.FormulaFen+row.Sold.Fen
		}
		p.Lines, p.Open = append(p.Lines, row), p.Open || row.Left.Quantity+row.Left.Pieces > 0
	}
	pending, _, err := pendingRefund(r, s)
	p.Pending = (&billing.Sale{Lines: pending}).Total()
	p.Open = p.Open && (pending == nil || !p.Finance)
	return err
}

// markDeclined fills in Declined for staff who may read the visit's treatments. s may be nil.
func markDeclined(l *care.Look, s *billing.NetSale, rows []SaleLine) error {
	if s == nil || s.Visit == "" || l.Actor.Role == care.Finance {
		return nil
	}
	units, err := administration.DeclinedUnits(l, s)
	if err != nil {
		return forms.UnlessRefusal(err)
	}
	for i := range rows {
		row := &rows[i]
		row.Declined = min(units[row.Sold.Code], row.Left.Quantity-row.Proposed)
		units[row.Sold.Code] -= row.Declined
	}
	return nil
}

// Batches are those that can come back without a code.
func (l SaleLine) Batches() []string { return batchesOut(uncodedLots(&l.Left)) }

// Unused is what can come back to the shelf.
func (l SaleLine) Unused() billing.BillLine {
	out, per := l.Left, max(l.Left.PerPack, 1)
	pieces := out.Quantity*per + out.Pieces - l.Used
	out.Quantity = min(out.Quantity, pieces/per)
	if loose := pieces - out.Quantity*per; l.Split {
		out.Pieces = loose
	} else {
		out.Pieces = min(out.Pieces, loose)
	}
	if soldLoose := l.Sold.Quantity == 0 && l.Sold.Pieces > 0; soldLoose {
		out.Unit = out.Piece // none left reads 0 支, not 0 盒
	}
	return out
}

var lineTypes = map[billing.LineType]string{
	billing.LineVisitFee: "一般诊疗费", billing.LineMedicine: "药品", billing.LineHerb: "中药饮片", billing.LineTreatment: "治疗费", billing.LineMaterial: "材料费",
}

// anonymise leaves of a sale what finance staff may read: kinds of line, quantities and amounts. A cashier reads the
// names of fees too.
func anonymise(s *billing.NetSale, who care.Actor) {
	all := [][]billing.BillLine{s.Lines, s.Kept}
	for i := range s.Returns {
		s.Returns[i].Why, all = "", append(all, s.Returns[i].Lines)
	}
	for _, lines := range all {
		for i := range lines {
			if l := &lines[i]; who.Role != care.Cashier || isMedicine(*l) {
				l.Name, l.Code, l.Lots, l.Codes = lineTypes[l.Type], "", nil, nil
			}
		}
	}
}

// HandedBack is the money that crossed the counter with a return. What is still open is in Account.
func (SalePage) HandedBack(t billing.Takings) (out []screen.SummaryRow) {
	for _, part := range []struct {
		label string
		fen   care.Fen
	}{
		{"退现金 %s 元", t.Cash}, {"用收款码退 %s 元", t.QR}, {"医保终端退 %s 元", t.Terminal},
	} {
		if part.fen < 0 {
			out = append(out, screen.SummaryRow{Key: part.label, Value: (-part.fen).Yuan()})
		}
	}
	return out
}

type salesInput struct {
	care.AboutPerson
	list.Query
}

// salesView lists a patient's sales at the user's own place, to find the one that they bring back.
func salesView() care.View {
	v := care.View{Name: "prescription.sales", Roles: rx.CounterRoles, Purpose: care.ForCare, Personal: true, Shared: true}
	return care.Show(v, func(l *care.Look, in salesInput) (p forms.ListPage, err error) {
		own, err := stock.Employer(l, l.Actor.ID)
		if err != nil {
			return p, err
		}
		q := billing.SalesByPerson.For(in.Person).NewestFirst()
		p.Table, err = list.List[saleRow]{
			Title: "收费发药记录", Empty: "这里暂无收费发药记录", Path: "/prescription/sales/" + string(in.Person), History: true,
			Rows: list.From(l, q, func(f care.Found[billing.Sale]) (saleRow, bool) {
				s := &f.Value
				here := s.Site == l.Site() && (s.Site != protocol.County || s.Place == own)
				return saleRow{Found: f}, here && s.Of == "" && len(s.Lines) > 0
			}),
			Fill: func(s *saleRow) error { return s.fill(l) },
			Columns: []list.Column[saleRow]{
				{Label: "时间", Value: func(s *saleRow) any { return s.Value.At }},
				{Label: "项目", Value: (*saleRow).items},
				{Label: "支付方式", Value: func(s *saleRow) any { return s.paid }},
				{Label: "金额（元）", Total: true, Value: func(s *saleRow) any { return s.Value.Total() }},
			},
		}.Show(l, in.Query)
		l.Saw(in.Person, max(len(p.Table.Rows), 1))
		return p, err
	})
}

// saleRow is a row of salesView.
type saleRow struct {
	care.Found[billing.Sale]
	paid screen.Cell
}

func (s *saleRow) fill(l *care.Look) error {
	sale, err := billing.ReadSale(care.Unmasked(l), s.Ref.ID)
	if err != nil {
		return err
	}
	s.paid, err = paidBy(l, &sale)
	return err
}

func (s *saleRow) items() any {
	names := []string{s.Value.Lines[0].Name}
	for _, line := range s.Value.Lines[1:] {
		if line.Type == billing.LineMedicine {
			names = append(names, line.Name)
		}
	}
	return screen.Cell{Text: strings.Join(names, " · "), Href: paths.Sale(s.Ref.ID)}
}
