package payment

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
)

const (
	january  = "2030-01"
	february = "2030-02"
)

// monthFixture is a county in January whose records are written as any release writes them, without postings.
type monthFixture struct {
	*caretest.World
	t           *testing.T
	county, v01 *caretest.Site
	synced      map[protocol.Site]time.Time
	entries     int
}

func setUpMonth(t *testing.T) *monthFixture {
	sale := protocol.KindSpec{Kind: billing.KindSale, Class: protocol.ClassHealth, Retention: protocol.RetainClinical}
	s := Service(nil)
	s.Reactions = nil
	others := caretest.People(care.KindAdmission, billing.KindPrice)
	others.Kinds = append(others.Kinds, care.Kind{KindSpec: sale, Record: billing.Sale{}})
	w := caretest.New(t, others, s)
	f := &monthFixture{World: w, t: t, county: w.County(), v01: w.Station("v01"), synced: map[protocol.Site]time.Time{}}
	f.v01.Register(anna.ID, care.Person{Name: "石大妹"})
	f.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "=East", Site: "v01"})
	f.on(time.January, 20)
	return f
}

func (f *monthFixture) on(month time.Month, day int) {
	f.At(time.Date(2030, month, day, 0, 0, 0, 0, care.Zone))
}

func (f *monthFixture) sell(id care.ID, fen care.Fen) {
	s := billing.Sale{Order: "bill." + id, Site: "v01", At: f.Now(), Lines: []billing.BillLine{{Name: "齐多夫定", Fen: fen}}}
	if sale, _, isReturn := strings.Cut(string(id), "."); isReturn {
		s.Order, s.Of = care.ID("bill."+sale), care.ID(sale)
	}
	f.v01.Seed(billing.SaleKind.Ref(id), anna.ID, &s)
}

func (f *monthFixture) pay(sale care.ID, m billing.PayMethod, fen care.Fen) billing.Payment {
	f.entries++
	p := billing.Payment{
		Number:  care.ID(fmt.Sprint("P", f.entries)),
		Order:   "bill." + sale,
		Method:  m,
		Fen:     fen,
		State:   billing.PaymentPaid,
		Site:    "v01",
		At:      f.Now(),
		Settled: f.Now(),
	}
	if m == billing.PayInsurance {
		p.Fund, p.Personal = fen/2, fen/5
	}
	f.v01.Seed(billing.PaymentKind.Ref(p.Number), anna.ID, &p)
	return p
}

func (f *monthFixture) refund(p billing.Payment, state billing.RefundState, fen care.Fen) {
	r := billing.Refund{Number: "R" + p.Number, Order: p.Order, Payment: p.Number, Method: p.Method, Fen: fen, State: state}
	if r.At = f.Now(); state == billing.RefundDone {
		r.Settled = f.Now()
	}
	f.v01.Seed(billing.RefundKind.Ref(r.Number), anna.ID, &r)
}

func (f *monthFixture) catchUp(store protocol.Store) error {
	f.Settle()
	synced := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return f.synced, nil }
	return (&Aggregator{Store: store, Synced: synced}).CatchUp(f.t.Context())
}

func (f *monthFixture) count() {
	f.t.Helper()
	if err := f.catchUp(f.county.Model); err != nil {
		f.t.Fatal(err)
	}
}

// open follows a link to the table or to its rows.
func (f *monthFixture) open(href string) monthPage {
	f.t.Helper()
	at, _ := url.Parse(href)
	q, view := at.Query(), map[string]protocol.ActionName{monthPath: "payment.month", monthRowsPath: "payment.month-rows"}
	var in monthInput
	in.Page, _ = strconv.Atoi(q.Get("page"))
	in.monthFigure = monthFigure{
		q.Get("month"), protocol.Site(q.Get("site")), billing.PayMethod(q.Get("method")), measure(q.Get("measure")),
		q.Has("late") && q.Get("late") != "false",
	}
	return caretest.Show[monthPage](f.county, officer, view[at.Path], in)
}

// expect compares the figures of places by method, or without one where they have none. Every figure's rows must add up.
func (f *monthFixture) expect(query, want string) {
	f.t.Helper()
	var got []string
	page, measures := f.open(monthPath+"?month="+query), slices.Clone(measures)
	if page.Daily() {
		measures = slices.DeleteFunc(measures, measure.monthly)
	}
	for _, row := range page.Table.Rows {
		place := row.Cells[0].Text + row.Cells[0].Note
		for i, c := range row.Cells[2:] {
			if c.Href == "" {
				continue
			}
			if sum := f.sumRows(c.Href); yuan(sum) != c.Text {
				f.t.Errorf("%s is %s, and its rows add up to %s", c.Href, c.Text, yuan(sum))
			}
			hasMethod := !slices.Contains([]measure{debtAdded, debtCleared, writtenOff}, measures[i])
			if place != "全县合计" && hasMethod == (row.Cells[1].Text != "合计") && measures[i] != netTaken {
				got = append(got, fmt.Sprint(place, " ", row.Cells[1].Text, " ", measures[i], " ", c.Text))
			}
		}
	}
	if got := strings.ReplaceAll(strings.ReplaceAll(strings.Join(got, "; "), "=East ", ""), "合计 ", ""); got != want {
		f.t.Errorf("%s:\n got %s\nwant %s", query, got, want)
	}
}

func (f *monthFixture) sumRows(href string) (sum care.Fen) {
	p := f.open(href)
	if text := fmt.Sprint(p); strings.Contains(text, "齐多夫定") || strings.Contains(text, "石大妹") || len(p.Table.Rows) > 2*pageRows {
		f.t.Errorf("the rows show too much: %s", text)
	}
	for _, row := range p.Table.Rows {
		digits, negative := strings.CutPrefix(row.Cells[5].Text, "-")
		fen, _ := care.ParseYuan(digits)
		if negative {
			fen = -fen
		}
		sum += fen
	}
	if next := p.Table.Pager.Next; next != "" {
		sum += f.sumRows(next)
	}
	return sum
}

func (f *monthFixture) warnings(month string) (text string) {
	for _, w := range f.open(monthPath + "?month=" + month).Warnings {
		text += w.Title + w.Text + ";"
	}
	return text
}

func TestMonthColumns(t *testing.T) {
	for name, c := range map[string]struct {
		play              func(f *monthFixture, nextMonth func())
		january, february string
	}{
		"a return in a later month": {func(f *monthFixture, nextMonth func()) {
			f.sell("a", 1000)
			p := f.pay("a", billing.PayCash, 1000)
			nextMonth()
			f.sell("a.r1", 300)
			f.refund(p, billing.RefundDone, 300)
		}, "现金 taken 10.00", "现金 refunded 3.00"},
		"a debt repaid and written off in a later month": {func(f *monthFixture, nextMonth func()) {
			f.sell("a", 1000)
			f.pay("a", billing.PayCash, 100)
			nextMonth()
			f.pay("a", billing.PayWeChat, 500)
			f.pay("a", billing.PayWriteOff, 300)
		}, "debt 9.00; 现金 taken 1.00", "debt-cleared 8.00; written-off 3.00; 微信支付 taken 5.00"},
		"a debt repaid within the month": {func(f *monthFixture, _ func()) {
			f.sell("a", 1000)
			f.count()
			f.Advance(time.Hour)
			f.pay("a", billing.PayQR, 1000)
		}, "收款码 taken 10.00", ""},
		"a settlement cancelled in a later month": {func(f *monthFixture, nextMonth func()) {
			f.sell("a", 1000)
			p := f.pay("a", billing.PayInsurance, 1000)
			f.pay("a", billing.PayCash, 300)
			nextMonth()
			f.refund(p, billing.RefundDone, 700)
		}, "现金 taken 3.00; 医保统筹 claimed 5.00; 医保个人账户 claimed 2.00",
			"debt 7.00; 医保统筹 claimed -5.00; 医保个人账户 claimed -2.00"},
		"a prepayment collected in a later month": {func(f *monthFixture, nextMonth func()) {
			f.pay("a", billing.PayAlipay, 600)
			nextMonth()
			f.sell("a", 1000)
			f.pay("a", billing.PayTerminal, 400)
		}, "县级收款 支付宝 taken 6.00", "医保终端 claimed 4.00"},
		"refunds that are pending or repaid by finance": {func(f *monthFixture, _ func()) {
			f.refund(f.pay("a", billing.PayAlipay, 600), billing.RefundPending, 600)
			f.refund(f.pay("b", billing.PayAlipay, 200), billing.RefundManual, 200)
		}, "县级收款 支付宝 taken 8.00; 县级收款 财务已另行退还 refunded 2.00", ""},
		"a waiver in a later month": {func(f *monthFixture, nextMonth func()) {
			f.sell("a", 1000)
			nextMonth()
			f.county.Seed(billing.OrderKind.Ref("bill.a"), anna.ID, &billing.Order{Waived: 400})
		}, "debt 10.00", "debt-cleared 4.00"},
		"a close that is short": {func(f *monthFixture, _ func()) {
			f.v01.Seed(CloseKind.Ref("S1"), "", &Close{Site: "v01", At: f.Now(), In: 900, Out: 200, Counted: 650})
		}, "现金 over-short -0.50", ""},
	} {
		for _, upgraded := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", counted afterwards: ", upgraded), func(t *testing.T) {
				f := setUpMonth(t)
				c.play(f, func() {
					if f.Settle(); !upgraded {
						f.count()
					}
					f.on(time.February, 1) // midnight in China is still January in UTC
				})
				f.Settle()
				f.on(time.March, 1)
				f.count()
				f.expect(january, c.january)
				f.expect(february, c.february)
				f.expect(january+"&late", "")
			})
		}
	}
}

func TestAStationThatSyncsLateIsNamedAndThenReconciled(t *testing.T) {
	f := setUpMonth(t)
	f.synced = map[protocol.Site]time.Time{"v01": f.Now(), "never": {}, "retired": {}}
	f.county.Seed(care.AdmissionRef("retired"), "", &care.Admission{Standing: care.Retired, At: f.Now().AddDate(-1, 0, 0)})
	f.sell("a", 1000)
	f.pay("a", billing.PayCash, 400)
	f.count()
	f.v01.Cut()
	f.pay("a", billing.PayCash, 600)
	f.on(time.February, 1)
	if got := f.warnings(january); !strings.Contains(got, "数字还不完整") {
		t.Errorf("before the month's end is counted: %s", got)
	}
	f.count()
	if got, want := f.warnings(january), "以下卫生站月末以后尚未同步，数字可能不全never、=East;"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	f.expect(january, "debt 6.00; 现金 taken 4.00")
	book := f.export(january)
	if notes, _ := book.GetRows(book.GetSheetName(0)); !strings.Contains(fmt.Sprint(notes), "尚未同步，数字可能不全：never、=East") {
		t.Errorf("the workbook opens on %v", notes)
	}

	f.on(time.February, 8)
	f.v01.Restore()
	f.synced = map[protocol.Site]time.Time{"v01": f.Now(), "never": f.Now()}
	f.count()
	f.synced["v01"] = time.Time{} // a new leader that has no report yet
	f.count()
	if got, want := f.warnings(january), "表中含有月末以后才到达的记录;"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	f.expect(january, "现金 taken 10.00")
	f.expect(january+"&late", "debt -6.00; 现金 taken 6.00")
	book = f.export(january)
	for name, want := range map[string]string{"收费月报": "[=East 合计 10 0 10 0 0 0 0 0]", "月末以后到达": "[=East 合计 6 0 6 0 -6 0 0 0]"} {
		rows, _ := book.GetRows(name)
		formula, _ := book.GetCellFormula(name, "A4")
		amount, _ := book.GetCellType(name, "C4")
		if fmt.Sprint(rows[3]) != want || formula != "" || amount != excelize.CellTypeUnset { // a number has no type
			t.Errorf("%s has %v, formula %q and an amount of type %v", name, rows, formula, amount)
		}
	}
}

func (f *monthFixture) export(month string) *excelize.File {
	file := caretest.Show[care.File](f.county, officer, "payment.month-export", periodInput{Month: month})
	book, err := excelize.OpenReader(bytes.NewReader(file.Data))
	if err != nil {
		f.t.Fatal(err)
	}
	return book
}

// failingStore loses its leadership after some Changes.
type failingStore struct {
	protocol.Store
	left int
}

func (s *failingStore) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	if s.left--; s.left < 0 {
		return protocol.Change{}, protocol.ErrNotLeader
	}
	return s.Store.Do(ctx, o, act)
}

func TestAnInterruptedAggregatorCountsEachOrderOnce(t *testing.T) {
	f := setUpMonth(t)
	for n := range 100 {
		f.pay(care.ID(fmt.Sprint("s", n)), billing.PayCash, 101)
	}
	if err := f.catchUp(&failingStore{f.county.Model, 2}); !errors.Is(err, protocol.ErrNotLeader) {
		t.Fatalf("got %v, want an interruption", err)
	}
	if got := f.warnings(january); !strings.Contains(got, "数字还不完整") {
		t.Errorf("a partial count warns only: %s", got)
	}
	f.count()
	f.expect(january, "现金 taken 101.00")
	before := f.county.Model.Last()
	if f.count(); f.county.Model.Last() != before {
		t.Error("a pass with nothing to count wrote a Change")
	}
}

func TestTheTableOpensOnTheMonthBeingClosed(t *testing.T) {
	f := setUpMonth(t)
	for _, c := range []struct {
		day  int
		want string
	}{{1, january}, {15, january}, {16, february}} {
		if f.on(time.February, c.day); f.open(monthPath).Month != c.want {
			t.Errorf("on day %d it opens on %s, want %s", c.day, f.open(monthPath).Month, c.want)
		}
	}
	f.county.ShowRefused("bad-month", officer, "payment.month", periodInput{Month: "2030-13"})
	f.county.ShowRefused("not-found", officer, "payment.month-rows", periodInput{Month: january})
}

func TestTheRunningMonthNamesStationsOutOfContact(t *testing.T) {
	f := setUpMonth(t)
	const running, named = "这个月尚未结束，数字还会变化;", "以下卫生站目前没有同步，数字可能不全=East;"
	for _, c := range []struct {
		through time.Time
		want    string
	}{
		{f.Now().Add(-time.Minute), running},
		{f.Now().Add(-time.Hour), running + named},
		{f.Now(), running},
		{time.Time{}, running + named},
	} {
		f.synced["v01"] = c.through
		f.count()
		if got := f.warnings(january); got != c.want {
			t.Errorf("synced through %v: got %s, want %s", c.through, got, c.want)
		}
	}
}

func TestRowsNameTheKindOfOrder(t *testing.T) {
	f := setUpMonth(t)
	f.sell("a", 1000)
	p := f.pay("a", billing.PayCash, 1000)
	p.Number, p.Order, p.Settled = "P9", "service-request.b", p.Settled.Add(time.Second)
	f.county.Seed(billing.OrderKind.Ref(p.Order), anna.ID, &billing.Order{Person: anna.ID, Title: "体检费", At: f.Now()})
	f.county.Seed(billing.PaymentKind.Ref(p.Number), anna.ID, &p)
	f.count()
	var got []string
	for _, row := range f.open(monthFigure{Month: january, Measure: taken}.link(monthRowsPath)).Table.Rows {
		got = append(got, row.Cells[2].Text)
	}
	if slices.Sort(got); !slices.Equal(got, []string{"体检费", "门诊费用"}) {
		t.Errorf("got %q", got)
	}
}
