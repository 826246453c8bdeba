package payment

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/feetype"
)

func (f *monthFixture) expectRevenue(month, revenue, debts string) {
	f.t.Helper()
	page := caretest.Show[Tables](f.county, officer, "payment.revenue", periodInput{Month: month})
	if a, b := tableText(page[0]), tableText(page[1]); a != revenue || b != debts {
		f.t.Errorf("%s:\n got %s %s\nwant %s %s", month, a, b, revenue, debts)
	}
}

func TestTheDirectorsRevenueOpensOnThisMonth(t *testing.T) {
	f := setUpMonth(t)
	f.At(time.Date(2030, 2, 4, 9, 0, 0, 0, care.Zone))
	for who, want := range map[care.Actor]string{officer: "2030-01", caretest.Staff("head", care.Director): "2030-02"} {
		page := caretest.Show[Tables](f.county, who, "payment.revenue", periodInput{})
		if got := page[0].Controls.Fields[0].Value; got != want {
			t.Errorf("%s is shown %s, want %s", who.Role, got, want)
		}
	}
}

func TestRevenueByCategoryAndDebtsCarriedForward(t *testing.T) {
	f := setUpMonth(t)
	f.county.Seed(billing.PriceRef("v01", "x1"), "", &billing.Price{Code: "X1", Type: feetype.Test})
	s := billing.Sale{Order: "bill.a", Site: "v01", Place: "v01", At: f.Now(), Lines: []billing.BillLine{
		{Type: billing.LineVisitFee, Fen: 100},
		{Type: billing.LineMedicine, Fen: 200},
		{Type: billing.LineHerb, Fen: 300},
		{Type: billing.LineTreatment, Name: "肌肉注射", Fen: 400},
		{Type: billing.LineTreatment, Name: "血氧", Code: "X1", Fen: 500},
		{Type: billing.LineMaterial, Fen: 600},
		{Type: billing.LineTreatment, Name: "出诊费", Fen: 700},
	}}
	f.v01.Seed(billing.SaleKind.Ref("a"), anna.ID, &s)
	free := s
	free.Paid = billing.SoldFree
	f.v01.Seed(billing.SaleKind.Ref("free"), anna.ID, &free)
	f.pay("a", billing.PayCash, 800)
	f.count()
	f.on(time.February, 1)
	s.Of, s.At, s.Lines = "a", f.Now(), s.Lines[1:2]
	f.v01.Seed(billing.SaleKind.Ref("a.r1"), anna.ID, &s)
	f.pay("a", billing.PayCash, 300)
	f.count()
	f.expectRevenue("2029-12", "", "")
	f.expectRevenue(january, "=East 1 2 3 4 5 6 7 28;", "=East 0 20 0 20;")
	f.expectRevenue(february, "=East 0 -2 0 0 0 0 0 -2;", "=East 20 0 5 15;")
	for _, march := range []string{"2030-03", "2030-3", "203003", "2030年3月"} {
		f.expectRevenue(march, "", "=East 15 0 0 15;")
	}
	f.expect(february, "debt-cleared 5.00; 现金 taken 3.00")
	f.county.ShowRefused("bad-month", officer, "payment.revenue", periodInput{Month: "2030-01-20"})
}

func TestAHospitalPharmacyHasItsOwnRow(t *testing.T) {
	f := setUpMonth(t)
	f.county.Seed(care.OrganisationKind.Ref("h01"), "", &care.Organisation{Name: "县医院"})
	lines := []billing.BillLine{{Type: billing.LineMedicine, Fen: 1000}}
	f.county.Seed(billing.SaleKind.Ref("a"), anna.ID, &billing.Sale{Order: "bill.a", Site: protocol.County, Place: "h01", At: f.Now(), Lines: lines})
	for _, p := range []billing.Payment{f.pay("a", billing.PayCash, 300), f.pay("a", billing.PayTerminal, 600), f.pay("booking", billing.PayCash, 50)} {
		p.Site = protocol.County
		f.v01.Seed(billing.PaymentKind.Ref(p.Number), anna.ID, &p)
	}
	f.sell("b", 200)
	f.count()
	f.expect(january, "县级收款 现金 taken 0.50; 县医院 debt 1.00; 县医院 现金 taken 3.00; 县医院 医保终端 claimed 6.00; debt 2.00")
	f.expectRevenue(january, "县医院 0 10 0 0 0 0 0 10; =East 0 0 0 0 0 0 2 2;", "县医院 0 1 0 1; =East 0 2 0 2;")
	if got := tableText(f.claims()); got != "县医院 0 0 0 0 6 6;" {
		t.Errorf("the claims are %s", got)
	}
}

func TestADiscountDoesNotStopTheCount(t *testing.T) {
	f := setUpMonth(t)
	f.sell("a", 1000)
	discount := f.pay("a", billing.PayWriteOff, 300)
	discount.Discount = true
	f.v01.Seed(billing.PaymentKind.Ref(discount.Number), anna.ID, &discount)
	f.pay("a", billing.PayCash, 700)
	f.count()
	f.expect("2030-01", "written-off 3.00; 现金 taken 7.00")
}
