package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// SalePage is one sale with its returns, and the form for the next.
type SalePage struct {
	counterFields
	ID, Order care.ID
	Facts     screen.Summary
	Lines     []SaleLine
	Returns   []care.Sale
	Open      bool // something can still be returned
	Fields    []screen.Field
	Earlier   string // the patient's other sales
}

// SaleLine is a line as it was sold, and what of it has not come back.
type SaleLine struct {
	Sold, Left care.BillLine
}

type saleInput struct {
	Sale care.ID `json:"sale"`
}

func saleView() care.View {
	v := care.View{Name: "prescription.sale", Roles: counters, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in saleInput) (SalePage, error) {
		s, err := saleHere(l, l.Actor, in.Sale)
		if err != nil {
			return SalePage{}, err
		}
		rec, err := l.Get(care.SaleRef(s.ID))
		if err == nil {
			err = care.NeedOpening(l, l.Actor, rec.Head())
		}
		if err != nil {
			return SalePage{}, err
		}
		l.Saw(s.Person, 1)
		p := SalePage{ID: s.ID, Order: s.Order, Returns: s.Returns, Earlier: "/prescription/sales/" + string(s.Person)}
		p.Facts.Rows = []screen.SummaryRow{
			{Key: "时间", Value: screen.Stamp(s.At)},
			{Key: "支付方式", Value: care.WordOf(payments, s.Paid)},
			{Key: "金额（元）", Value: s.Total().Yuan()},
		}
		for i := range s.Lines {
			p.Lines = append(p.Lines, SaleLine{s.Lines[i], unreturned(&s, i)})
		}
		p.Open = slices.ContainsFunc(s.Kept, func(k care.BillLine) bool { return k.Quantity+k.Pieces > 0 })
		p.Fields = []screen.Field{{Name: "why", Label: "退药退费的原因", MaxLength: 200}}
		if s.Paid == care.SoldTerminal {
			p.Fields = append(p.Fields, screen.Field{
				Name: "cash", Label: "退给居民的现金（元）", Hint: "退一部分时填写，按医保终端重新结算的结果", Type: "number", Width: 8, Optional: true,
			})
		}
		return p, nil
	})
}

// HandedBack is what the cashier gives back for a return, in cash or by the method that it came.
func (SalePage) HandedBack(t care.Takings) (out []screen.SummaryRow) {
	for _, part := range []struct {
		label string
		fen   care.Fen
	}{
		{"退现金 %s 元", t.Cash}, {"用收款码退 %s 元", t.QR}, {"医保终端退 %s 元", t.Terminal},
		{"医保少结算 %s 元", t.Insurance}, {"欠款减少 %s 元", t.Debt}, {"已缴的 %s 元在缴费记录里处理", t.Online},
	} {
		if part.fen < 0 {
			out = append(out, screen.SummaryRow{Key: part.label, Value: (-part.fen).Yuan()})
		}
	}
	return out
}

type salesInput struct {
	care.AboutPerson
	After string `json:"after,omitempty"`
}

type salesPage struct {
	Table screen.Table
	Older string
}

// salesView lists a patient's sales at the user's own place, to find the one that they bring back.
func salesView() care.View {
	v := care.View{Name: "prescription.sales", Roles: counters, Purpose: care.ForCare, Personal: true, Shared: true}
	return care.Show(v, func(l *care.Look, in salesInput) (p salesPage, err error) {
		p.Table = screen.Table{
			Caption: "收费发药记录", Columns: columns("时间", "项目", "支付方式", "金额（元）"),
			Empty: &screen.Empty{Icon: "receipt", Title: "这里还没有收费发药记录"},
		}
		own, err := employer(l, l.Actor.ID)
		if err != nil {
			return p, err
		}
		q := protocol.Query{Kind: care.KindSale, Index: "person", Match: []string{string(in.Person)}, Latest: true}
		found, next, err := care.ListWhere(l, q, rowsShown, in.After, func(s *care.Sale) bool {
			return s.Site == l.Site() && (s.Site != protocol.County || s.Place == own) && s.Of == "" && len(s.Lines) > 0
		})
		for i := range found {
			s := &found[i].Value
			p.Table.Rows = append(p.Table.Rows, screen.Row{Cells: []screen.Cell{
				{Text: screen.Stamp(s.At)}, {Text: s.Lines[0].Name, Href: salePath(found[i].Ref.ID)},
				{Text: care.WordOf(payments, s.Paid)}, {Text: s.Total().Yuan()},
			}})
		}
		if l.Saw(in.Person, max(len(found), 1)); next != "" {
			p.Older = "/prescription/sales/" + string(in.Person) + "?after=" + next
		}
		return p, err
	})
}
