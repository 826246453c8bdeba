package payment

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/dayclose"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// Tables is a staff page that holds only lists.
type Tables []screen.Table

type personInput struct {
	care.AboutPerson
	list.Query
}

// personPage declares no Person: the page is one patient's, and the audit names them.
func (b Books) personPage(l *care.Look, in personInput) (Tables, error) {
	all, err := b.invoicesOf(l, in.Person, math.MaxInt, anyInvoice)
	if err != nil {
		return nil, err
	}
	l.Saw(in.Person, max(len(all), 1))
	var rows []list.Values
	for _, v := range all {
		if nothingToPay(v) && len(v.Items) == 0 { // a free sale stays, since it can be returned
			continue
		}
		title := screen.Cell{Text: v.Title, Href: billing.OrderPath(v.ID)}
		rows = append(rows, list.Values{Cells: []any{title, v.At, v.Total(), orderMark(v)}})
	}
	t, err := list.List[list.Values]{
		Title: "缴费订单", Empty: "还没有要缴的费用", Path: "/payment/person/" + string(in.Person), Rows: list.Of(rows),
		Columns: list.Positional([]string{"缴费项目", "就诊时间", "金额（元）", "状态"}),
	}.Show(l, in.Query)
	return Tables{t}, err
}

const (
	tillPath    = "/payment/till"
	historyPath = "/payment/till/history"
)

// TillPage is a cashier's drawer and revenue since their last close.
type TillPage struct {
	Count   int
	Payers  billing.Balance // Cash is the drawer, and Charged the revenue
	Summary screen.Summary
	Takings screen.Table // Payers
	Fields  []screen.Field
	Entries screen.Table

	Collects  bool // the viewer is a cashier here, and so may list the debts
	Uncharged int  // today's visits at this station, for its doctors

	Everybody Tables // for finance staff in the county: the open tills and the closes
}

func tillPage(l *care.Look, in closesInput) (p TillPage, err error) {
	if l.Actor.Role != care.Finance || l.Site() != protocol.County {
		return ownTill(l, in.Query)
	}
	if in.Close == "" {
		if p, err = ownTill(l, in.Query); err != nil {
			return p, err
		}
	}
	p.Collects = true
	p.Everybody, err = allTills(l, in)
	return p, err
}

func ownTill(l *care.Look, in list.Query) (TillPage, error) {
	t, err := care.ReadOrNone(l, billing.TillKind, billing.TillRef(l.Site(), l.Actor.ID).ID)
	if err != nil {
		return TillPage{}, err
	}
	payers, entries, err := readShift(l, &t)
	if err != nil {
		return TillPage{}, err
	}
	p := TillPage{
		Count:  t.Entries,
		Payers: payers,
		Summary: screen.Summary{Rows: []screen.SummaryRow{
			{Key: "首笔时间", Value: screen.Stamp(t.Since)},
			{Key: "收费笔数", Value: strconv.Itoa(t.Sales)},
			{Key: "退款笔数", Value: strconv.Itoa(countRefunds(entries))},
		}},
		Fields: []screen.Field{
			{Name: "counted", Label: "实点（元）", Hint: "不含备用金；退的比收的多时写负数", Width: 10},
			{Name: "note", Label: "长短款原因", MaxLength: maxNote, Optional: true},
		},
		Takings: revenueTable(&Close{Entries: t.Entries, Takings: t.Takings, Payers: payers, ByPayer: true}),
	}
	p.Collects = billing.IsCashier(l.Actor, l.Site())
	visits := care.Contributions[dayclose.Uncharged](l.Roster())
	if len(visits) > 0 && l.Actor.Role == care.Doctor && l.Site() != protocol.County {
		if p.Uncharged, err = visits[0].Count(l); err != nil {
			return p, err
		}
	}
	names := map[care.ID]string{}
	p.Entries, err = list.List[tillEntry]{
		Title: "收退款明细", Empty: "上次日结以后没有现金收支", Path: tillPath, Rows: list.Of(entries),
		Fill: func(e *tillEntry) (err error) {
			names[e.Order], err = payerName(l, e.Person, e.Order)
			return err
		},
		Person: func(e *tillEntry) care.ID { return e.Person },
		Columns: []list.Column[tillEntry]{
			{Label: "时间", Value: func(e *tillEntry) any { return e.At }},
			{Label: "居民", Value: func(e *tillEntry) any { return orderLink(names[e.Order], e.Order) }},
			{Label: "金额（元）", Total: true, Value: func(e *tillEntry) any { return e.Fen }},
			{Label: "支付方式", Value: func(e *tillEntry) any { return list.Word(methodNames[e.Method]) }},
		},
	}.Show(l, in)
	return p, err
}

// countRefunds counts money that was handed back. A return that paid for another medicine is no refund.
func countRefunds(entries []tillEntry) (n int) {
	for i := range entries {
		if entries[i].Fen < 0 && entries[i].Method.AtCounter() {
			n++
		}
	}
	return n
}

const adjustmentLabel = "代收、预缴等调整（元）"

// clearedShares relabel an open share that has shrunk in a shift. Its row then offsets an earlier close, and is not open.
var clearedShares = map[string]struct {
	label    string
	negative bool // the sign of the row when the share shrinks
}{
	"待退（元）":        {"冲减以前的待退（元）", false},
	"未缴（元）":        {"冲减以前的未缴（元）", true},
	"待医保结算（元）":     {"冲减以前的待医保结算（元）", true},
	"医保未确认或未通过（元）": {"冲减以前的医保未确认或未通过（元）", true},
}

// payerRows add up to a shift's revenue. So they subtract what is still to be handed back, and the money that paid for
// no sale of this site, such as a booking fee.
func payerRows(b billing.Balance) []screen.SummaryRow {
	other := b.Charged - b.Sum()
	b.ToRefund = -b.ToRefund
	rows := b.Rows()
	for i, row := range rows {
		if s, open := clearedShares[row.Key]; open && strings.HasPrefix(row.Value, "-") == s.negative {
			rows[i].Key = s.label
		}
	}
	if other != 0 {
		rows = append(rows, screen.SummaryRow{Key: adjustmentLabel, Value: yuan(other)})
	}
	return rows
}

// signedRows gives a close as its cashier saw it. One without Payers goes by the method chosen at each sale.
func signedRows(c *Close) (rows []screen.SummaryRow) {
	if c.ByPayer {
		return payerRows(c.Payers)
	}
	add := func(label string, fen care.Fen) {
		if fen != 0 {
			rows = append(rows, screen.SummaryRow{Key: label, Value: yuan(fen)})
		}
	}
	add("现金", c.Takings.Cash)
	add("收款码", c.Takings.QR)
	add("医保（待结算）", c.Takings.Insurance)
	add("医保终端", c.Takings.Terminal)
	add("预缴和线上", c.Takings.Online)
	add("记账", c.Takings.Debt)
	return rows
}

// revenueTable is the same before a close and after it.
func revenueTable(c *Close) screen.Table {
	t := table("收入（按付款方）", "", "付款方", "金额（元）")
	if !c.ByPayer {
		t = table("收入（按支付方式）", "", "支付方式", "金额（元）")
	}
	for _, row := range signedRows(c) {
		cells := addRow(&t, row.Key, row.Value)
		if row.Key == adjustmentLabel {
			cells[0].Note = "代收的挂号费、问诊费、检查费和预缴款等，不计入本站收入"
		}
	}
	if len(t.Rows) > 0 || c.Entries > 0 {
		addRow(&t, "收入合计", yuan(c.Takings.Revenue()))
	}
	if c.Takings.Free != 0 {
		addRow(&t, "免费", yuan(c.Takings.Free))
	}
	return t
}

type closesInput struct {
	list.Query
	Close care.ID `json:"close,omitempty"` // shows it alone
}

// closeTables lists one page of closes, of a cashier at this site or, for "", of everybody. A close that stands alone
// has its revenue below it.
func closeTables(l *care.Look, cashier care.ID, in closesInput, path string) (Tables, error) {
	type row = care.Found[Close]
	q := AllCloses.NewestFirst()
	if cashier != "" {
		q = ClosesByCashier.Where(string(l.Site()), string(cashier)).NewestFirst()
	}
	closes := list.List[row]{
		Title: "日结记录", Empty: "还没有日结记录", Path: path, History: true, Rows: care.Each(l, CloseKind, q),
		Filters: []screen.Field{{Name: "close", Value: string(in.Close)}},
		Columns: []list.Column[row]{
			{Label: "时间", Value: func(c *row) any {
				return screen.Cell{Text: screen.Stamp(c.Value.At), Href: path + "?close=" + string(cmp.Or(in.Close, c.Ref.ID))}
			}},
			{Label: "收款人", Value: func(c *row) any { return cashierName(l, c.Value.Site, c.Value.By) }},
			{Label: "笔数", Total: true, Value: func(c *row) any { return c.Value.Entries }},
			{Label: "账面（元）", Total: true, Value: func(c *row) any { return c.Value.In - c.Value.Out }},
			{Label: "实点（元）", Total: true, Value: func(c *row) any { return c.Value.Counted }},
			{Label: "状态", Value: func(c *row) any {
				return screen.Cell{Mark: balanceMark(c.Value.Counted == c.Value.In-c.Value.Out), Note: c.Value.Note, NoteRecorded: true}
			}},
			{Label: "收入合计", Total: true, Value: func(c *row) any { return c.Value.Takings.Revenue() }},
		},
	}
	if cashier == "" { // the page's main list is the viewer's own entries
		closes.Name = "closes"
	}
	newest, more, err := care.First(l, CloseKind, q, 1)
	if err != nil {
		return nil, err
	}
	if in.Close != "" {
		c, err := find(l, CloseKind, in.Close)
		if err != nil {
			return nil, err
		}
		if cashier != "" && c.By != cashier {
			return nil, notFound()
		}
		newest, more = []row{{Value: c}}, false
		closes.Rows = list.Of(newest)
	}
	t, err := closes.Show(l, in.Query)
	if besideOwnTill := cashier == "" && in.Close == ""; len(newest) == 1 && !more && !besideOwnTill {
		return Tables{t, revenueTable(&newest[0].Value)}, err
	}
	return Tables{t}, err
}

func historyPage(l *care.Look, in closesInput) (Tables, error) {
	return closeTables(l, l.Actor.ID, in, historyPath)
}

func balanceMark(balanced bool) *screen.Mark {
	if balanced {
		return &screen.Mark{Kind: screen.Good, Text: "账实相符"}
	}
	return &screen.Mark{Kind: screen.Warn, Text: "有差异"}
}

func allTills(l *care.Look, in closesInput) (Tables, error) {
	closed, err := closeTables(l, "", in, tillPath)
	if err != nil {
		return nil, err
	}
	if in.Close != "" {
		return closed, nil
	}
	type row = care.Found[billing.Till]
	open, err := list.List[row]{
		Name: "open", Title: "待日结现金", Empty: "暂无待日结现金", Path: tillPath, Rows: care.Each(l, billing.TillKind, openTills),
		Columns: []list.Column[row]{
			{Label: "首笔时间", Value: func(t *row) any { return t.Value.Since }},
			{Label: "收款人", Value: func(t *row) any { return cashierName(l, t.Value.Site, t.Value.By) }},
			{Label: "笔数", Total: true, Value: func(t *row) any { return t.Value.Entries }},
			{Label: "账面（元）", Total: true, Value: func(t *row) any { return t.Value.In - t.Value.Out }},
		},
	}.Show(l, in.Query)
	return append(Tables{open}, closed...), err
}

// workCounts counts a till only once it is left open from an earlier day.
func workCounts(l *care.Look) (out []care.Count, _ error) {
	if !billing.IsCashier(l.Actor, l.Site()) {
		return nil, nil
	}
	till, err := care.ReadOrNone(l, billing.TillKind, billing.TillRef(l.Site(), l.Actor.ID).ID)
	if err != nil {
		return nil, err
	}
	if till.Entries > 0 && till.Since.Before(care.Midnight(l)) {
		out = append(out, care.Count{Label: "以前的现金未日结", Icon: "wallet", Path: tillPath, Count: 1})
	}
	if l.Actor.Role != care.Finance {
		return out, nil
	}
	n, err := care.Tally(l, differencesIn(differenceOpen))
	return append(out, care.Count{Label: "对账差异", Icon: "triangle-alert", Path: statementsPath, Count: n}), err
}
