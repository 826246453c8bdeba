package payment

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	service "xiangyi/protocol/care/service/visits/payment"
)

type tendered struct {
	ID     string         `json:"id"`
	Sale   billing.Sale   `json:"sale"`
	Tender billing.Tender `json:"tender"`
}

// accountActions stand in for the checkout.
func accountActions() []care.Action {
	action := func(name protocol.ActionName) care.Action {
		return care.Action{Name: name, Roles: care.Roles(care.Doctor), Purpose: care.ForCare, Lane: protocol.Administrative}
	}
	return []care.Action{
		care.Do(action("counter.estimate"), func(d *care.Deed, in tendered) error { return billing.AskEstimateOf(d, &in.Sale, 0) }),
		care.Do(action("counter.checkout"), func(d *care.Deed, in tendered) error {
			return billing.Sell(d, care.ID(in.ID), &in.Sale, nil, in.Tender)
		}),
		care.Do(action("counter.return"), func(d *care.Deed, in tendered) error {
			s, err := billing.ReadSale(d, care.ID(in.ID))
			if err != nil {
				return err
			}
			return billing.Return(d, &s, in.Sale.Lines, "不用了", &in.Tender)
		}),
	}
}

// newVisit has a note for the clinic's sale of 61.00, of which the insurer pays 46.40.
func newVisit(t *testing.T) *clinic {
	c := newClinic(t)
	c.sale.ID, c.sale.Sale.Site, c.sale.Sale.At = "sale1", "v01", c.World.Now()
	c.diagnose("J06.9") // no chronic cover matches
	return c
}

func (c *clinic) diagnose(code string) {
	note := chart.Note{Person: c.patient.ID, Site: "v01", By: villageDoctor.ID, At: c.World.Now(), NoteText: chart.NoteText{Diagnosis: "2型糖尿病", Code: code}}
	c.station.Seed(chart.VisitNoteKind.Ref(c.sale.Sale.Visit), note.Person, &note)
}

func (c *clinic) with(t billing.Tender) tendered { return tendered{c.sale.ID, c.sale.Sale, t} }

func (c *clinic) checkout(t billing.Tender) {
	c.station.Do(villageDoctor, "counter.checkout", c.with(t))
}

func (c *clinic) returnPack(t billing.Tender) {
	c.station.Do(villageDoctor, "counter.return", tendered{c.sale.ID, returnOf(c.sale).Sale, t})
}

func (c *clinic) tender(in service.TenderInput) care.ID {
	in.Order = c.sale.Sale.Order
	return c.station.Do(villageDoctor, "payment.tender", in).About.ID
}

func (c *clinic) draftEstimate() (e *billing.Estimate) {
	c.station.Look(func(r protocol.Reader) (err error) {
		e, err = billing.ReadEstimate(r, c.sale.Sale.Visit)
		return err
	})
	return e
}

func (c *clinic) till() service.TillPage {
	return caretest.Show[service.TillPage](c.station, villageDoctor, "payment.till", nil)
}

// expectAccount also holds the closes and the open till against the account.
func (c *clinic) expectAccount(state billing.MoneyState, want billing.Balance) {
	c.t.Helper()
	reported := c.till().Payers
	var a *billing.VisitAccount
	c.station.Look(func(r protocol.Reader) error {
		closes, err := care.All(r, service.CloseKind, service.AllCloses)
		if err != nil {
			return err
		}
		for _, f := range closes {
			reported = reported.Plus(f.Value.Payers)
		}
		a, err = billing.ReadAccount(r, testRoster(), c.sale.Sale.Visit)
		return err
	})
	if a.Step().State != state || a.ByPayer() != want || reported != want {
		c.t.Fatalf("step %q, want %q\naccount %+v\ncloses  %+v\nwant    %+v", a.Step().State, state, a.ByPayer(), reported, want)
	}
}

var awaiting = billing.Tender{Paid: billing.SoldInsurance, Authorised: true, Later: true}

func TestEstimateThenOnePressThenALaterChargeAndAReturn(t *testing.T) {
	c := newVisit(t)
	c.diagnose("")
	c.station.Refused("claim-incomplete", villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.diagnose("E11.9")
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	e := c.draftEstimate()
	if c.agrees(); e.State != billing.EstimateReady || e.Due != 1460 || e.Unmapped != 300 || c.Books().Calls["2202"] != 1 {
		t.Fatalf("the estimate is %+v after %v", e, c.log)
	}
	fee := c.with(billing.Tender{Paid: billing.SoldQR, Estimate: e.ID})
	fee.ID, fee.Sale.Lines = "sale2", fee.Sale.Lines[:1]
	c.station.Refused("estimate-stale", villageDoctor, "counter.checkout", fee)
	c.checkout(fee.Tender)
	c.run()
	c.expectAccount("", billing.Balance{Charged: 6100, Fund: 2900, Personal: 1740, QR: 1460})

	fee.Tender = billing.Tender{Paid: billing.SoldCash}
	c.station.Do(villageDoctor, "counter.checkout", fee)
	c.run()
	c.agrees(5800)
	c.expectAccount("", billing.Balance{Charged: 7100, Fund: 2900, Personal: 1740, QR: 1460, Cash: 1000})

	c.returnPack(billing.Tender{})
	c.expectAccount(billing.MoneyResettling, billing.Balance{Charged: 5000, Awaiting: 2540, QR: 1460, Cash: 1000})
	c.run()
	c.expectAccount(billing.MoneyRefund, billing.Balance{Charged: 5000, Fund: 1850, Personal: 1110, QR: 1460, Cash: 1000, ToRefund: 420})
	c.tender(service.TenderInput{Shown: 420, Refund: true, Paid: billing.SoldCash})
	c.run()
	c.expectAccount("", billing.Balance{Charged: 5000, Fund: 1850, Personal: 1110, QR: 1460, Cash: 580})
	if c.agrees(3700); c.tasks() != "" || len(c.differences()) > 0 {
		t.Errorf("left open: %s %v", c.tasks(), c.differences())
	}
	says(t, fmt.Sprint(claims(t, c.county).Rows[0]), "青石村卫生站", "29.60")
}

func TestALaterChargeIsClaimedByItself(t *testing.T) {
	c := newVisit(t)
	c.checkout(awaiting)
	c.run()
	c.sale.ID, c.sale.Sale.Lines = "sale2", c.sale.Sale.Lines[:1]
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	c.checkout(billing.Tender{Paid: billing.SoldCash, Estimate: c.draftEstimate().ID})
	c.run()
	c.agrees(5800, 1000)
	c.expectAccount(billing.MoneyOwnShare, billing.Balance{Charged: 7100, Fund: 3400, Personal: 2040, Cash: 200, Owed: 1460})
}

func TestASettlementAfterACloseGoesIntoTheNext(t *testing.T) {
	c := newVisit(t)
	c.station.Cut()
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	for _, want := range []billing.EstimateState{billing.EstimateWaiting, billing.EstimateSlow} {
		if got := c.draftEstimate().State; got != want {
			t.Errorf("the estimate is %s, want %s", got, want)
		}
		c.Advance(10 * time.Second)
	}
	deposit := awaiting
	deposit.Amount = "20"
	c.checkout(deposit)
	c.station.Do(villageDoctor, "payment.close-till", service.Count{Entries: c.till().Count, Counted: "20"})
	c.expectAccount(billing.MoneyAwaiting, billing.Balance{Charged: 6100, Cash: 2000, Awaiting: 4100})
	c.station.Restore()
	c.run()
	c.expectAccount(billing.MoneyRefund, billing.Balance{Charged: 6100, Cash: 2000, Fund: 2900, Personal: 1740, ToRefund: 540})
	if c.Books().Calls["2201"] != 1 || c.till().Payers.Awaiting != -4100 {
		t.Errorf("the next close has %+v after %v", c.till().Payers, c.log)
	}
	c.station.Do(villageDoctor, "counter.return", c.with(billing.Tender{}))
	c.run()
	c.agrees()
	c.expectAccount("", billing.Balance{})
}

func TestARefusedClaimIsNoDebtUntilSomebodyDecides(t *testing.T) {
	c := newVisit(t)
	c.diagnose("")
	c.checkout(awaiting)
	c.run()
	c.expectAccount(billing.MoneyRefused, billing.Balance{Charged: 6100, Unclaimed: 6100})
	c.station.Cut()
	c.station.Do(villageDoctor, "payment.self-pay", service.Confirmation{Order: c.bill().ID, Payment: c.bill().LastClaim().Number})
	c.Settle()
	c.expectAccount(billing.MoneyOwed, billing.Balance{Charged: 6100, Owed: 6100})
}

func TestAWrongMethodIsVoidedAndADebtWrittenOff(t *testing.T) {
	c := newVisit(t)
	order := c.sale.Sale.Order
	c.station.Cut()
	c.checkout(billing.Tender{Paid: billing.SoldCash})
	void := service.CashBack{Order: order, Payment: c.page(villageDoctor).CashBack[0].Payment, Shown: 6100, Void: true}
	c.station.Do(villageDoctor, "payment.return-cash", void)
	c.tender(service.TenderInput{Shown: 6100, Paid: billing.SoldQR, Amount: "50"})
	c.station.Refused("bad-note", villageDoctor, "payment.tender", service.TenderInput{Order: order, Shown: 1100, Paid: "write-off"})
	void.Payment, void.Shown = c.tender(service.TenderInput{Shown: 1100, Paid: "write-off", Reason: "困难户"}), 1100
	c.expectAccount("", billing.Balance{Charged: 6100, QR: 5000, WrittenOff: 1100})
	c.station.Do(villageDoctor, "payment.return-cash", void)
	c.expectAccount(billing.MoneyOwed, billing.Balance{Charged: 6100, QR: 5000, Owed: 1100})

	c.station.Restore()
	c.Settle()
	c.county.Refused("by-line", officer, "payment.refund", service.Waiver{Order: order, Shown: 5000, Amount: "50", Reason: "多收"})
	c.county.Look(func(r protocol.Reader) error {
		n, err := care.Tally(r, service.DifferencesByState.Where("open"))
		if n != 0 {
			t.Errorf("a part-paid debt gave finance staff %d differences", n)
		}
		return err
	})
	c.county.Do(officer, "payment.tender", service.TenderInput{Order: order, Shown: 1100, Paid: "write-off", Reason: "困难户"})
	c.Settle()
	if rows := caretest.Show[service.Tables](c.station, villageDoctor, "payment.debts", nil)[0].Rows; len(rows) > 0 {
		t.Errorf("the desk still lists %v", rows)
	}
	c.returnPack(billing.Tender{Paid: billing.SoldCash}) // what was written off is not handed back
	c.expectAccount("", billing.Balance{Charged: 4000, QR: 5000, Cash: -1000})
}

func TestARefundOfAnEarlierReleaseIsListedAndNotRepeated(t *testing.T) {
	c := newVisit(t)
	c.checkout(billing.Tender{Paid: billing.SoldCash})
	c.Settle()
	old := c.bill().Order
	old.Waived = 2100
	c.county.Seed(ref(billing.KindOrder, c.bill().ID), old.Person, &old)
	c.Settle()
	c.tender(service.TenderInput{Shown: 2100, Refund: true, Paid: billing.SoldCash})
	c.Settle()
	var items []care.UpgradeItem
	c.county.Look(func(r protocol.Reader) (err error) {
		passes := care.Contributions[care.UpgradePass](testRoster())
		items, err = passes[len(passes)-1].Pending(r)
		return err
	})
	for _, item := range items {
		c.county.Do(item.Request.Actor, item.Request.Name, item.Request.Input)
	}
	if f := c.difference(service.RefundedWithoutReturn).Value; f.Ours != 6100 || f.Theirs != 4000 {
		t.Errorf("finance staff see %+v", f)
	}
	c.returnPack(billing.Tender{})
	c.Settle()
	if got := c.bill().ByPayer(); got != (billing.Balance{Charged: 4000, Cash: 4000}) {
		t.Errorf("the balance is %+v", got)
	}
}

// claims counts the county's feed, and gives the month's claims.
func claims(t *testing.T, county *caretest.Site) screen.Table {
	synced := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return nil, nil }
	if err := (&service.Aggregator{Store: county.Model, Synced: synced}).CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	return caretest.Show[service.ClaimsPage](county, officer, "payment.claims", nil).Table
}
