package payment

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestFinancesHomeSumsTakingsAndCash(t *testing.T) {
	f := setUp(t)
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Paid: "qr", Amount: "3"})
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 700, Paid: "cash"})
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Refund: true, Paid: "cash", Amount: "1"})
	f.Settle()
	noStations := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return nil, nil }
	if err := (&Aggregator{Store: f.county.Model, Synced: noStations}).CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	got := ""
	f.county.Look(func(r protocol.Reader) error {
		figures, err := keyFigures(care.NewLook(r, care.Actor{}))
		for _, item := range figures.Items {
			got += fmt.Sprintf("%s %s; ", item.Label, item.Value)
		}
		return err
	})
	if want := "今日净收款 9.00; 各站未日结现金 6.00; 今日医保应收 0.00; 本月医保应收 0.00; "; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func (f *monthFixture) home() (items []parts.KeyFigure) {
	f.county.Look(func(r protocol.Reader) error {
		figures, err := keyFigures(care.NewLook(r, care.Actor{}))
		items = figures.Items
		return err
	})
	return items
}

func TestFinancesHomeShowsNoPartialSum(t *testing.T) {
	f := setUpMonth(t)
	f.pay("a", billing.PayTerminal, 400)
	f.Settle()
	if item := f.home()[2]; item.Value != "" || item.Note != stillCounting {
		t.Errorf("before the first count the figure is %+v", item)
	}
}

func TestHomeReportsAndClaimsPageShowTheSameAmounts(t *testing.T) {
	f := setUpMonth(t)
	reversed := f.pay("a", billing.PayInsurance, 2000) // through the bridge; the insurer's share is 70%
	f.pay("b", billing.PayTerminal, 4000)
	f.on(time.January, 21)
	f.refund(reversed, billing.RefundDone, 1400)
	f.pay("c", billing.PayInsurance, 3000)
	f.pay("c", billing.PayCash, 900)
	direct := f.pay("d", billing.PayInsurance, 1000)
	direct.Direct = true
	f.v01.Seed(billing.PaymentKind.Ref(direct.Number), anna.ID, &direct)
	f.county.Seed(ClaimRef(direct.Number), anna.ID, &Claim{Settlement: Settlement{Fund: 500, Account: 200}, Settled: f.Now()})
	f.count()

	home := f.home()
	for i, want := range map[int]struct{ column, amount string }{
		0: {"净收款", "9.00"}, 2: {"医保应收", "14.00"}, 3: {"医保应收", "68.00"},
	} {
		table := f.open(home[i].Path).Table
		column := slices.IndexFunc(table.Columns, func(c screen.Column) bool { return c.Label == want.column })
		if total := table.Rows[0].Cells[column].Text; home[i].Value != want.amount || total != want.amount {
			t.Errorf("%s is %s and opens a total of %s, want %s", home[i].Label, home[i].Value, total, want.amount)
		}
	}
	totals := caretest.Show[ClaimsPage](f.county, officer, "payment.claims", periodInput{Month: january}).Table.Controls.Totals
	if total := totals[len(totals)-1].Value; total != home[3].Value {
		t.Errorf("the claims page totals %s, and the home page %s", total, home[3].Value)
	}
}

func TestStaffDoNotReadAdviceForThePayer(t *testing.T) {
	paid := &billing.Invoice{}
	paid.Refunding = 800
	if resident, finance := status(paid, care.Resident), status(paid, care.Finance); resident.Text == "" || finance.Text != "" {
		t.Errorf("the resident reads %q, and finance %q", resident.Text, finance.Text)
	}
}

func TestTheTillCountsAsWorkOnlyFromTheNextDay(t *testing.T) {
	f := setUp(t)
	expect := func(want int) {
		t.Helper()
		f.v01.Look(func(r protocol.Reader) error {
			counts, err := workCounts(care.NewLook(r, doctor))
			if len(counts) != want || want > 0 && counts[0].Count != 1 {
				t.Errorf("got %+v, want %d", counts, want)
			}
			return err
		})
	}
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Paid: "cash", Amount: "3"})
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 700, Paid: "cash"})
	expect(0)
	f.Advance(24 * time.Hour)
	expect(1)
	f.v01.Do(doctor, "payment.close-till", Count{Entries: 2, Counted: "10"})
	expect(0)
}

func TestFinancesTillShowsAColleaguesRevenueOnlyWhenItsCloseIsOpened(t *testing.T) {
	f := setUp(t)
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Paid: "cash"})
	closed := f.v01.Do(doctor, "payment.close-till", Count{Entries: 1, Counted: "10"}).About.ID
	f.Settle()
	for id, want := range map[care.ID]string{"": "日结记录", closed: "收入（按付款方）"} {
		tables := caretest.Show[TillPage](f.county, officer, "payment.till", closesInput{Close: id}).Everybody
		if got := tables[len(tables)-1].Caption; got != want {
			t.Errorf("the page of close %q ends with %s, want %s", id, got, want)
		}
	}
}
