package payment

import (
	"fmt"
	"testing"

	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/peer/pay/paytest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	service "xiangyi/protocol/care/service/visits/payment"
)

// newRefill is an online refill of 61.00 that is not sold yet, and is to be collected at a site.
func newRefill(t *testing.T, code string, pickup protocol.Site) *clinic {
	c := newClinic(t)
	c.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Site: pickup})
	c.sale.Sale.At = c.World.Now()
	c.sale.Sale.Order = care.OrderID(ref(refillKind, "visit1"))
	c.county.Seed(billing.SaleKind.Ref("visit1"), c.patient.ID, &c.sale.Sale)
	c.county.Seed(ref(refillKind, "visit1"), c.patient.ID, &struct{}{})
	note := chart.Note{Person: c.patient.ID, Site: protocol.County, By: villageDoctor.ID, At: c.World.Now(), NoteText: chart.NoteText{Diagnosis: "高血压", Code: code}}
	c.county.Seed(chart.VisitNoteKind.Ref("visit1"), note.Person, &note)
	c.Settle()
	return c
}

func TestTheKioskClaimsUnderTheMatchingCover(t *testing.T) {
	for _, row := range []struct {
		code   string
		pickup protocol.Site
		fund   care.Fen
	}{{"I10", "v01", 3480}, {"J06.9", "v01", 2900}, {"I10", protocol.County, 2900}} {
		c := newRefill(t, row.code, row.pickup)
		shown := c.estimate()
		if row.fund == 3480 {
			says(t, rows(c.page(c.patient).Insurance.Estimate)+c.remarks(), "医保统筹（元）34.80", "高血压（两病）")
		}
		c.confirm(shown)
		c.agrees(5800)
		c.wantReview(false)
		if fund := c.bill().ByPayer().Fund; fund != row.fund {
			t.Errorf("%+v: the fund pays %d", row, fund)
		}
	}
}

func TestAVisitOnAccountIsClaimedUnderTheMatchingCover(t *testing.T) {
	c := newVisit(t)
	c.diagnose("E11.9")
	c.checkout(billing.Tender{Paid: billing.SoldOnAccount})
	c.confirm(c.estimate())
	c.expectAccount(billing.MoneyOwnShare, billing.Balance{Charged: 6100, Fund: 3480, Personal: 1740, Owed: 880})
	c.wantReview(false)
}

func TestTheDeskEstimatesARefillUnderTheMatchingCover(t *testing.T) {
	c := newRefill(t, "I10", protocol.County) // she comes to her station instead
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	c.station.Look(func(r protocol.Reader) error {
		e, err := billing.ReadEstimate(r, c.sale.Sale.Order)
		if e == nil || e.State != billing.EstimateReady || e.Fund != 3480 {
			t.Errorf("the estimate is %+v", e)
		}
		return err
	})
}

func TestADoctorDropsAChosenCoverThatTheInsurerRefuses(t *testing.T) {
	c := newRefill(t, "I10", "v01")
	c.plan(map[string][]mishap{"2206": {delivered, busy}})
	c.estimate()
	c.station.Do(villageDoctor, "payment.correct-cover", c.correction("general"))
	c.confirm(c.estimate())
	says(t, rows(c.page(c.patient).Summary), "医保统筹（元）29.00")
}

func TestThePhoneClaimsUnderAKnownCover(t *testing.T) {
	f, _ := withSimulator(t)
	c := &clinic{fixture: f, sale: newSale(1, 2100), station: f.Station("v01")}
	c.patient = c.station.Register(personOf(1), residentOf(1), care.ConsentBasic, care.ConsentHealth)
	c.sale.ID, c.sale.Sale.Site, c.sale.Sale.At = "sale1", "v01", c.World.Now()
	c.diagnose("I10")
	c.checkout(billing.Tender{Paid: billing.SoldOnAccount})
	c.county.Seed(billing.ClaimAnswerKind.Ref("earlier"), c.patient.ID, &billing.ClaimAnswer{
		Person: c.patient.ID, Queried: c.World.Now(), Covers: []billing.ChronicCover{{Code: "M03900", Name: "高血压（两病）"}},
	})
	c.Settle()
	phone := c.patient
	phone.Terminal = care.PhoneTerminal
	attempt := f.start(phone, c.sale.Sale.Order, billing.PayInsurance, "")
	c.Settle()
	says(t, fmt.Sprint(attempt.Fund.Yuan(), c.page(c.patient).Insurance.Remarks), "36.60", "高血压（两病）")
	must(t, pay.Confirm(t.Context(), attempt.URL))
	f.await(c.sale.Sale.Order, billing.OrderPartPaid, true)
	c.Settle()
	says(t, rows(c.page(c.patient).Summary)+c.remarks(), "医保统筹（元）36.60", "高血压（两病）")
}

func TestAFirstClaimOnThePhoneAsksForTheCovers(t *testing.T) {
	for _, row := range []struct {
		code    string
		mishaps map[string][]mishap
		want    []string
	}{
		{"I10", nil, []string{"36.60", "高血压（两病）"}},
		{"J06.9", nil, []string{"30.50"}},
		{"I10", map[string][]mishap{"5301": {busy}}, []string{"30.50", "备案情况未知"}},
	} {
		c := newVisit(t)
		c.addBridge()
		c.diagnose(row.code)
		c.checkout(billing.Tender{Paid: billing.SoldOnAccount})
		c.plan(row.mishaps)
		c.Settle()
		phone := c.patient
		phone.Terminal = care.PhoneTerminal
		attempt := c.start(phone, c.sale.Sale.Order, billing.PayInsurance, "")
		c.Settle()
		says(t, attempt.Fund.Yuan()+c.remarks(), row.want...)
	}
}

// addBridge gives a county that has the national interface the simulated providers too.
func (c *clinic) addBridge() {
	config := c.Connector.config
	config.Providers = paytest.Start(c.t, config.URL).Providers(c.t)
	c.Connector = New(config)
	must(c.t, c.offer(c.t.Context()))
}

// The county registers the visit again under the cover that it has chosen, and that second answer lists no covers.
func TestTheCoversStayKnownAfterTheCountyHasChosenOne(t *testing.T) {
	c := newVisit(t)
	c.diagnose("E11.9")
	c.checkout(awaiting)
	c.run()
	c.agrees(5800)
	form := c.page(villageDoctor).Insurance.Correction
	if form.Unknown {
		t.Error("the correction says that the covers are unknown")
	}
	says(t, fmt.Sprint(form.Cover.Options), "糖尿病（两病）", "高血压（两病）")
}

func TestAnAuthorisedClaimDoesNotChooseFromAnOldList(t *testing.T) {
	for name, old := range map[string][]billing.ChronicCover{
		"registered since": nil,
		"ended since":      {{Code: "M01699", Name: "糖尿病"}},
	} {
		c := newVisit(t)
		c.county.Seed(billing.ClaimAnswerKind.Ref("earlier"), c.patient.ID, &billing.ClaimAnswer{
			Person: c.patient.ID, Queried: c.World.Now().AddDate(-1, 0, 0), Covers: old,
		})
		c.diagnose("E11.9")
		c.checkout(awaiting)
		c.run()
		if fund := c.bill().ByPayer().Fund; fund != 3480 {
			t.Errorf("%s: the fund pays %d, want 3480", name, fund)
		}
	}
}

func TestADiagnosisInErrorSupportsNoCover(t *testing.T) {
	diabetes := billing.ChronicCover{Code: "M01600", Name: "糖尿病（两病）"}
	for _, row := range []struct {
		stated  billing.ChronicCover // at the checkout
		inError string
		fund    care.Fen
	}{
		{inError: "2型糖尿病", fund: 2900},
		{diabetes, "2型糖尿病", 2900},
		{diabetes, "急性上呼吸道感染", 3480},
	} {
		c := newVisit(t)
		note := chart.Note{
			Person: c.patient.ID, Site: "v01", By: villageDoctor.ID, At: c.World.Now(),
			NoteText: chart.NoteText{Diagnosis: "2型糖尿病；急性上呼吸道感染", Code: "E11.9,J06.9"},
		}
		c.station.Cut()
		c.station.Seed(chart.VisitNoteKind.Ref(c.sale.Sale.Visit), note.Person, &note)
		if row.stated.Code != "" {
			terms := billing.ClaimTerms{Person: note.Person, Cover: row.stated, By: note.By, At: note.At}
			c.station.Seed(billing.ClaimTermsKind.Ref(c.sale.Sale.Order), note.Person, &terms)
		}
		c.checkout(awaiting)
		mark := map[string]any{"note": c.sale.Sale.Visit, "diagnosis": row.inError, "status": "entered-in-error"}
		c.station.Do(villageDoctor, "record.mark-problem", mark)
		page := caretest.Show[service.OrderPage](c.station, villageDoctor, "payment.order", service.ByOrder{Order: c.sale.Sale.Order})
		if named := len(page.Insurance.Remarks) > 0; named != (row.fund == 3480) {
			t.Errorf("%+v: the waiting order says %+v", row, page.Insurance.Remarks)
		}
		c.station.Restore()
		c.run()
		c.agrees(5800)
		c.wantReview(false)
		if fund := c.bill().ByPayer().Fund; fund != row.fund {
			t.Errorf("%+v: the fund pays %d", row, fund)
		}
	}
}

func TestAStoredCoverFollowsTheNoteUntilTheClaim(t *testing.T) {
	for name, row := range map[string]struct {
		terms billing.ClaimTerms
		codes []string // of the note's revisions
		fund  care.Fen
	}{
		"corrected away":   {billing.ClaimTerms{Cover: billing.ChronicCover{Code: "M01600", Name: "糖尿病"}}, []string{"E11.9", "J06.9"}, 2900},
		"chosen by hand":   {billing.ClaimTerms{Cover: billing.ChronicCover{Code: "M01600", Name: "糖尿病"}}, []string{"R73.9"}, 3480},
		"dropped, undone":  {billing.ClaimTerms{Dropped: true}, []string{"E11.9"}, 3480},
		"dropped for good": {billing.ClaimTerms{Dropped: true}, []string{"E11.9", "J06.9"}, 2900},
	} {
		c := newVisit(t)
		for _, code := range row.codes {
			c.diagnose(code)
		}
		row.terms.Person, row.terms.By, row.terms.At = c.patient.ID, villageDoctor.ID, c.World.Now()
		c.station.Seed(billing.ClaimTermsKind.Ref(c.sale.Sale.Order), c.patient.ID, &row.terms)
		c.checkout(awaiting)
		c.run()
		c.agrees(5800)
		if fund := c.bill().ByPayer().Fund; fund != row.fund {
			t.Errorf("%s: the fund pays %d, want %d", name, fund, row.fund)
		}
	}
}

func TestADroppedCoverReturnsAlthoughTheSharesWereShown(t *testing.T) {
	c := newVisit(t)
	c.diagnose("E11.9")
	order := c.sale.Sale.Order
	terms := billing.ClaimTerms{Person: c.patient.ID, Dropped: true, By: villageDoctor.ID, At: c.World.Now()}
	c.station.Seed(billing.ClaimTermsKind.Ref(order), c.patient.ID, &terms)
	c.county.Seed(ref(billing.KindPayment, "estimate"), c.patient.ID, &billing.Payment{
		Number:     "estimate",
		Order:      order,
		Person:     c.patient.ID,
		Method:     billing.PayInsurance,
		Direct:     true,
		EstimateOf: c.sale.Sale.Visit,
		State:      billing.PaymentClosed,
		Cause:      billing.CauseEstimated,
		Site:       "v01",
		At:         c.World.Now(),
	})
	c.checkout(awaiting)
	c.run()
	c.agrees(5800)
	c.wantReview(false)
	if fund := c.bill().ByPayer().Fund; fund != 3480 {
		t.Errorf("the fund pays %d, want 3480", fund)
	}
}
