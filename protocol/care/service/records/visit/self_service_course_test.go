package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

const (
	dayOfDrips  = 4*120 + 2*350 + 2*(600+150) // vials, bags, and two drips with their giving sets
	feeAndTest  = 1000 + 200                  // the visit fee and the skin test
	wholeCourse = feeAndTest + 2*dayOfDrips
)

// paidCourse has two days of penicillin drips, which the patient pays together with the fees after her skin test.
func paidCourse(t *testing.T, onPhone bool) selfPayer {
	c := reviewedCourse(t)
	c.readTest(chart.SkinNegative)
	c.payCourse(onPhone)
	return c
}

func reviewedCourse(t *testing.T) selfPayer {
	c := newSelfPayer(t, "")
	c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": c.rx, "why": "改输液"})
	c.note = c.reviewed(noAllergy + penicillinBag)
	c.rx, c.bill = c.latest(), care.OrderID(billing.BillKind.Ref(c.note))
	return c
}

func (c selfPayer) readTest(result string) {
	c.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{Prescription: c.rx, Medicine: "penicillin", Result: result})
	c.Settle()
}

func (c selfPayer) payCourse(onPhone bool) {
	c.t.Helper()
	at := c.station
	if onPhone {
		at = c.County()
	}
	request := map[string]any{"prescription": c.rx, "place": "v01", "total": wholeCourse}
	if page := c.page(at); page.Joint == nil || page.Joint.Total != wholeCourse || page.VisitFee != feeAndTest+4*750 {
		c.t.Fatalf("the offer is %+v, with fees of %d", page.Joint, page.VisitFee)
	}
	at.Do(c.who, prescription.Choose, request)
	c.Settle()
	c.pay(at, c.bill, billing.PayWeChat, wholeCourse)
}

func (c selfPayer) checkout() *prescription.Checkout {
	return c.visitPage(c.note).Sections.Checkout.(*prescription.Checkout)
}

func TestSelfServicePaysAWholeCourseOnce(t *testing.T) {
	for _, onPhone := range []bool{false, true} {
		c := paidCourse(t, onPhone)
		form := c.checkout()
		if bags, vials := form.Medicines[0].Quantity, form.Medicines[1].Quantity; bags != 4 || vials != 8 || !form.AllPrepaid() {
			t.Errorf("the checkout proposes %d bags and %d vials for %d", bags, vials, form.Due())
		}
		c.checkOut("cash&packs=4&packs=8", "already-paid")
		c.checkOut("prepaid&packs=4&packs=8", "")
		c.giveFirstDay(c.rx)
		if c.checkout().Open() {
			t.Errorf("the second day asks for %d", c.checkout().Due())
		}
		c.wantAccount(c.note, billing.Balance{Online: wholeCourse})
	}
}

func TestSelfServiceRefundsWhatStaysBehindOfACourse(t *testing.T) {
	t.Run("cancelled", func(t *testing.T) {
		c := paidCourse(t, false)
		c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": c.rx, "why": "不打了"})
		c.wantAccount(c.note, billing.Balance{Online: feeAndTest})
		c.wantRefund(c.bill, 2*dayOfDrips)
	})
	t.Run("a late reaction to the skin test", func(t *testing.T) {
		c := paidCourse(t, false)
		c.station.Do(doctor, "prescription.skin-test", prescription.SkinReading{Prescription: c.rx, Medicine: "penicillin", Result: "positive"})
		c.Settle()
		c.Chores()
		c.wantAccount(c.note, billing.Balance{Online: feeAndTest})
		c.wantRefund(c.bill, 2*dayOfDrips)
	})
	t.Run("one day goes out", func(t *testing.T) {
		c := paidCourse(t, false)
		c.checkOut("prepaid&why=按天发"+dayOfBags, "")
		c.wantAccount(c.note, billing.Balance{Online: feeAndTest + dayOfDrips})
		c.wantRefund(c.bill, dayOfDrips)
		c.giveFirstDay(c.rx)
		c.expectProposed(c.note, "IV×2 SET×2 "+care.Fen(dayOfDrips).Yuan())
	})
	t.Run("the second day is returned", func(t *testing.T) {
		c := paidCourse(t, false)
		c.checkOut("prepaid&packs=4&packs=8", "")
		c.giveFirstDay(c.rx)
		sale := c.wantAccount(c.note, billing.Balance{Online: wholeCourse})
		packs := make([]string, len(sale.Lines))
		packs[0], packs[1] = "2", "4"
		c.station.Do(doctor, "prescription.return-sale", map[string]any{"sale": sale.ID, "packs": packs, "doseFees": true, "why": "好了"})
		c.wantAccount(c.note, billing.Balance{Online: feeAndTest + dayOfDrips})
		c.wantRefund(c.bill, dayOfDrips)
	})
}

func TestSelfServicePaysBeforeTheSkinTest(t *testing.T) {
	for name, tt := range map[string]struct {
		then func(c selfPayer)
		kept care.Fen
	}{
		"negative": {func(c selfPayer) {
			c.readTest(chart.SkinNegative)
			c.expectProposed(c.note, "0.00")
			c.checkOut("prepaid&packs=4&packs=8", "")
		}, wholeCourse},
		"doubtful, and done again": {func(c selfPayer) {
			c.readTest(chart.SkinDoubtful)
			c.Advance(time.Minute)
			c.readTest(chart.SkinNegative)
			c.checkOut("prepaid&packs=4&packs=8", "")
			c.expectProposed(c.note, "PS×1 2.00")
		}, wholeCourse},
		"positive": {func(c selfPayer) { c.readTest(chart.SkinPositive) }, feeAndTest},
		"cancelled": {func(c selfPayer) {
			c.station.Do(doctor, "prescription.cancel", map[string]any{"prescription": c.rx, "why": "不打了"})
		}, 1000},
		"never tested": {func(c selfPayer) { c.Advance(2 * day) }, 1000},
	} {
		for _, onPhone := range []bool{false, true} {
			t.Run(name, func(t *testing.T) {
				c := reviewedCourse(t)
				c.payCourse(onPhone)
				c.checkOut("prepaid&packs=4&packs=8", "skin-test-pending")
				shows(t, c.shown("/visit/note/"+string(c.note)), "录皮试结果", "!请退费")
				tt.then(c)
				c.Settle()
				c.Chores()
				c.wantAccount(c.note, billing.Balance{Online: tt.kept})
				if tt.kept < wholeCourse {
					c.wantRefund(c.bill, wholeCourse-tt.kept)
				}
			})
		}
	}
}
