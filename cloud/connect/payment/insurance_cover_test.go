package payment

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	service "xiangyi/protocol/care/service/visits/payment"
)

// correction is what the order's page sends for a cover.
func (c *clinic) correction(cover string) map[string]any {
	c.t.Helper()
	form := c.page(villageDoctor).Insurance.Correction
	if form == nil {
		c.t.Fatal("the page offers no correction")
	}
	return map[string]any{"order": c.sale.Sale.Order, "payment": form.Payment, "disease": cover}
}

func TestACorrectedCoverIsSettledAgainAndOnlyTheDifferenceMoves(t *testing.T) {
	const correct = "payment.correct-cover"
	c := newVisit(t)
	c.checkout(awaiting)
	c.run()
	c.station.Do(villageDoctor, "payment.cash", service.Cash{Order: c.sale.Sale.Order, Shown: 1460})
	if c.page(c.patient).Insurance.Correction != nil {
		t.Error("the patient is offered a correction")
	}
	c.station.Refused("cover-same", villageDoctor, correct, c.correction("general"))
	c.station.Refused("cover-unknown", villageDoctor, correct, c.correction("M05300")) // it has ended

	c.station.Cut()
	diabetes := c.correction("M01600")
	c.station.Do(villageDoctor, correct, diabetes)
	says(t, c.page(c.patient).Status.Title, "正在重新结算")
	c.station.Restore()
	c.run()
	c.station.Refused("claim-changed", villageDoctor, correct, diabetes)
	c.agrees(5800)
	says(t, rows(c.page(villageDoctor).Summary)+c.remarks(), "医保统筹（元）34.80", "待退（元）5.80", "糖尿病（两病）")
	says(t, c.tasks(), "现金要退还")

	refund := map[string]any{"order": c.sale.Sale.Order, "shown": 580, "paid": "cash", "refund": true, "amount": "5.80"}
	c.station.Do(villageDoctor, "payment.tender", refund)
	c.station.Do(villageDoctor, correct, c.correction("general"))
	c.run()
	c.agrees(5800)
	says(t, rows(c.page(villageDoctor).Summary), "医保统筹（元）29.00", "未缴（元）5.80")
	says(t, c.tasks(), "补收自付")
	if n := len(c.Books().Settlements); n != 5 {
		t.Errorf("the platform has %d entries, want three settlements and two cancellations", n)
	}
}

func TestTheCoverOfARefusedClaimCanBeCorrected(t *testing.T) {
	c := newVisit(t)
	c.checkout(awaiting)
	c.run()
	c.plan(map[string][]mishap{"2207": {busy}})
	c.station.Do(villageDoctor, "payment.correct-cover", c.correction("M01600"))
	c.run()
	c.agrees()
	says(t, c.tasks(), "医保没有结算成功")

	c.station.Do(villageDoctor, "payment.correct-cover", c.correction("general"))
	c.confirm(c.estimate())
	c.agrees(5800)
	says(t, rows(c.page(villageDoctor).Summary), "医保统筹（元）29.00")
}

func TestACorrectedCoverIsNoRefundButAReturnIs(t *testing.T) {
	c := newVisit(t)
	c.checkout(awaiting)
	c.run()
	for _, cover := range []string{"M01600", "general"} {
		c.station.Do(villageDoctor, "payment.correct-cover", c.correction(cover))
		c.run()
	}
	c.tender(service.TenderInput{Shown: 1460, Paid: billing.SoldCash})
	c.run()
	says(t, c.page(villageDoctor).Status.Title, "缴费成功")
	says(t, c.page(c.patient).Status.Title, "缴费成功")

	c.returnPack(billing.Tender{})
	c.run()
	c.tender(service.TenderInput{Shown: 420, Refund: true, Paid: billing.SoldCash})
	c.run()
	says(t, c.page(c.patient).Status.Title, "部分已退回")
}

func TestSlowCoverQueryLeavesTheCoverUnknown(t *testing.T) {
	const unknown = "慢特病备案情况未知"
	c := newVisit(t)
	c.gateway.config.QueryTimeoutSeconds = 0 // the default
	c.claims.National = c.client(t)
	c.plan(map[string][]mishap{"5301": {slow, slow}})
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	e := c.draftEstimate()
	if e.State != billing.EstimateReady || len(c.findings().Covers) > 0 {
		t.Fatalf("the estimate is %s, with the covers %v", e.State, c.findings().Covers)
	}
	answer, err := readRef[billing.ClaimAnswer](t.Context(), c.claims.Config, billing.ClaimAnswerKind.Ref(e.ID))
	must(t, err)
	says(t, fmt.Sprint(answer.Remarks(nil)), unknown)

	c.checkout(awaiting)
	c.run()
	c.agrees(5800)
	says(t, c.remarks(), unknown)
	if n := c.calls("5301"); n != 2 {
		t.Errorf("%d queries; want the claim to ask again, since no answer is not an empty list", n)
	}
}

// reviews lists the open tasks of the station's doctor to review a claim's terms.
func (c *clinic) reviews() (open []care.Found[care.Task]) {
	c.station.Look(func(r protocol.Reader) (err error) {
		open, err = care.TaskType{Reason: "insurance-terms", For: []care.Role{care.Doctor}}.List(r, "v01")
		return err
	})
	return open
}

// wantReview compares whether there is one such task.
func (c *clinic) wantReview(want bool) {
	c.t.Helper()
	tasks := c.reviews()
	if open := len(tasks) > 0; open != want || len(tasks) > 1 || open && !c.page(villageDoctor).Insurance.Correction.Open {
		c.t.Errorf("the tasks are %+v, want one open and its form unfolded: %t", tasks, want)
	}
}

func TestAnOfflineSaleIsSettledOnceUnderTheMatchingCover(t *testing.T) {
	for code, want := range map[string]billing.Balance{
		// The fund pays 60 % of 58.00, and the account 30 %. She owes 5.80 and the unmapped 3.00.
		"E11.9": {Charged: 6100, Fund: 3480, Personal: 1740, Owed: 880},
		"J06.9": {Charged: 6100, Fund: 2900, Personal: 1740, Owed: 1460},
	} {
		c := newVisit(t)
		c.diagnose(code)
		c.station.Cut()
		c.checkout(awaiting)
		c.wantDebtListed(false) // its amount is not known yet
		c.station.Restore()
		c.run()
		c.agrees(5800)
		c.expectAccount(billing.MoneyOwnShare, want)
		c.wantReview(false)
		says(t, c.tasks(), "补收自付")
		if n := len(c.Books().Settlements); n != 1 {
			t.Errorf("%s: the platform has %d entries, want one settlement", code, n)
		}
		c.wantDebtListed(true)
		if mine := caretest.Show[service.MinePage](c.station, c.patient, "payment.mine", nil); mine.Rows[0].Fen != want.Owed {
			t.Errorf("%s: the resident's list has %+v", code, mine.Rows)
		}
		c.tender(service.TenderInput{Shown: want.Owed, Paid: billing.SoldCash})
		c.wantDebtListed(false)
	}
}

func (c *clinic) wantDebtListed(want bool) {
	c.t.Helper()
	var all []care.ToDo
	c.station.Look(func(r protocol.Reader) error {
		for _, list := range care.Contributions[care.ToDoList](testRoster()) {
			toDos, err := list(r, c.patient.ID)
			if err != nil {
				return err
			}
			all = append(all, toDos...)
		}
		return nil
	})
	if listed := len(all) == 1; listed != want {
		c.t.Errorf("the to-dos are %+v, want the debt: %t", all, want)
	}
}

func TestEverySaleOfAnOutageGetsTheCover(t *testing.T) {
	c := newVisit(t)
	c.station.Cut()
	for visit := range 2 {
		c.sale.ID, c.sale.Sale.Visit = fmt.Sprint("sale", visit), care.ID(fmt.Sprint("chronic", visit))
		c.sale.Sale.Order = care.OrderID(billing.BillKind.Ref(c.sale.Sale.Visit))
		c.diagnose("E11.9")
		c.checkout(awaiting)
	}
	c.station.Restore()
	c.run()
	c.agrees(5800, 5800)
	for _, visit := range []care.ID{"chronic0", "chronic1"} {
		if fund := c.invoice(care.OrderID(billing.BillKind.Ref(visit))).ByPayer().Fund; fund != 3480 {
			t.Errorf("the fund pays %d of %s, want 3480", fund, visit)
		}
	}
}

func TestTheOwnShareIsAskedForOnlyAfterTheReview(t *testing.T) {
	c := newVisit(t)
	c.diagnose("E11.9")
	c.plan(map[string][]mishap{"5301": {requestLost}})
	c.checkout(awaiting)
	c.run()
	c.wantReview(true)
	if words := c.tasks(); words != "" {
		t.Errorf("during the review a task says %q", words)
	}
	review := c.reviews()[0]
	review.Value.State = "done"
	c.station.Seed(review.Ref, c.patient.ID, &review.Value)
	c.run()
	says(t, c.tasks(), "补收自付")
}

func TestCollectingTheOwnShareOfflineClosesItsTask(t *testing.T) {
	c := newVisit(t)
	c.checkout(awaiting)
	c.run()
	c.station.Cut()
	c.tender(service.TenderInput{Shown: 1460, Paid: billing.SoldCash, Amount: "10"})
	c.Settle()
	says(t, c.tasks(), "补收自付")
	c.tender(service.TenderInput{Shown: 460, Paid: billing.SoldCash})
	c.Settle()
	if words := c.tasks(); words != "" {
		t.Errorf("offline a task still says %q", words)
	}
	c.station.Restore()
	c.run()
	at := ref(care.KindTask, "insurance-"+c.bill().LastClaim().Number)
	c.county.Look(func(r protocol.Reader) error {
		task, rec, err := care.Read(r, care.TaskKind, at.ID)
		if task.State != "done" || rec.Conflicted() {
			t.Errorf("the task is %s, with %d heads", task.State, len(rec.Heads))
		}
		return err
	})
}

func TestABillPaidInCashIsClaimedAfterwards(t *testing.T) {
	c := newVisit(t)
	c.checkout(billing.Tender{Paid: billing.SoldCash})
	if form := c.page(villageDoctor).Insurance.Deferral; form == nil || !form.Paid {
		t.Fatalf("the page has the form %+v, want that of a late claim", form)
	}
	c.station.Do(villageDoctor, "payment.await-insurance", service.Deferral{Order: c.sale.Sale.Order, Shown: 6100, Authorised: true})
	c.run()
	c.expectAccount(billing.MoneyRefund, billing.Balance{Charged: 6100, Fund: 2900, Personal: 1740, Cash: 6100, ToRefund: 4640})
	says(t, c.tasks(), "现金要退还")

	c.station.Cut()
	c.tender(service.TenderInput{Shown: 4640, Refund: true, Paid: billing.SoldCash})
	c.Settle()
	if words := c.tasks(); words != "" {
		t.Errorf("after an offline refund a task still says %q", words)
	}
}

func TestGeneralCoverThatTheDoctorChoseNeedsNoReview(t *testing.T) {
	c := newVisit(t)
	c.diagnose("E11.9")
	c.station.Do(villageDoctor, "counter.estimate", c.with(billing.Tender{}))
	c.run()
	c.Advance(time.Minute)
	terms := billing.ClaimTerms{Person: c.patient.ID, By: villageDoctor.ID, At: c.World.Now()}
	c.station.Seed(billing.ClaimTermsKind.Ref(c.sale.Sale.Order), terms.Person, &terms)
	c.checkout(awaiting)
	c.run()
	c.agrees(5800)
	c.wantReview(false)
}

func TestAnUnansweredCoverQueryCanBeRepeatedFromTheOrder(t *testing.T) {
	c := newVisit(t)
	c.diagnose("E11.9")
	c.plan(map[string][]mishap{"5301": {requestLost}})
	c.checkout(awaiting)
	c.run()
	c.wantReview(true)
	c.station.Refused("cover-unknown", villageDoctor, "payment.correct-cover", c.correction("M01600"))
	for _, cover := range []string{"", "M01600"} {
		c.station.Do(villageDoctor, "payment.correct-cover", c.correction(cover))
		c.run()
		c.agrees(5800)
		c.wantReview(cover == "")
	}
	c.expectAccount(billing.MoneyOwnShare, billing.Balance{Charged: 6100, Fund: 3480, Personal: 1740, Owed: 880})
}

func TestAnInsurerThatNeverListsCoversCausesOneTaskAPatient(t *testing.T) {
	c := newVisit(t)
	c.plan(map[string][]mishap{"5301": {requestLost, requestLost, requestLost}})
	for visit := range 3 {
		c.sale.ID, c.sale.Sale.Visit = fmt.Sprint("sale", visit), care.ID(fmt.Sprint("chronic", visit))
		c.sale.Sale.Order = care.OrderID(billing.BillKind.Ref(c.sale.Sale.Visit))
		c.diagnose("E11.9")
		c.checkout(awaiting)
		c.run()
		if n := len(c.reviews()); n != 1 {
			t.Errorf("%d tasks after visit %d, want 1", n, visit+1)
		}
		if form := c.page(villageDoctor).Insurance.Correction; !form.Unknown || form.Open != (visit == 0) {
			t.Errorf("visit %d has the form %+v", visit+1, form)
		}
	}
	c.agrees(5800, 5800, 5800)
}

func TestADoctorConfirmsARestrictionAfterTheResidentHasSettled(t *testing.T) {
	c := newVisit(t)
	c.mapMedicine("metformin", restrictedCode)
	c.checkout(billing.Tender{Paid: billing.SoldOnAccount})
	c.confirm(c.estimate())
	// The fund pays half of the fee, and the account 30 %. Nothing else is covered.
	c.expectAccount(billing.MoneyOwnShare, billing.Balance{Charged: 6100, Fund: 500, Personal: 300, Owed: 5300})
	c.tender(service.TenderInput{Shown: 5300, Paid: billing.SoldCash})
	c.run()
	c.wantReview(true)
	says(t, fmt.Sprint(c.page(villageDoctor).Insurance.Correction.Restricted), "盐酸二甲双胍片")

	in := c.correction("")
	in["restricted"], in["indicated"] = []string{"metformin", "FEE"}, []string{"FEE"}
	c.station.Refused("cover-same", villageDoctor, "payment.correct-cover", in)
	in["indicated"] = []string{"metformin"}
	c.station.Do(villageDoctor, "payment.correct-cover", in)
	c.run()
	c.agrees(5800)
	c.wantReview(false)
	c.expectAccount(billing.MoneyRefund, billing.Balance{Charged: 6100, Fund: 2900, Personal: 1740, Cash: 5300, ToRefund: 3840})
}
