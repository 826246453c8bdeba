package visit_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/correction"
)

func (c *cashDesk) moveOn(to care.ID) {
	c.t.Helper()
	c.follow(to, c.moveTo(c.note, to, "holder=patient"))
}

func (c *cashDesk) wantBooks(want []string) {
	c.t.Helper()
	for _, row := range difference(want, c.books()) {
		c.t.Error(row)
	}
}

// moves take a visit from p1's chart to p2's.
var moves = map[string]func(c *cashDesk){
	"offline": func(c *cashDesk) {
		c.station.Cut()
		c.moveOn("p2")
	},
	"pressed twice": func(c *cashDesk) {
		again := values{"kind": chart.KindVisitNote, "id": c.note, "to": "p2", "holder": "patient"}
		c.moveOn("p2")
		c.station.Refused("entered-in-error", doctor, correction.Withdraw, again)
	},
	"pressed at two sites": func(c *cashDesk) {
		c.station.Cut()
		c.County().Do(inspector, correction.Withdraw, values{"kind": chart.KindVisitNote, "id": c.note, "to": "p2", "holder": "patient"})
		c.moveOn("p2")
		c.station.Restore()
		c.Settle()
	},
	"pressed at two sites, and signed offline": func(c *cashDesk) {
		c.station.Cut()
		c.County().Do(inspector, correction.Withdraw, values{"kind": chart.KindVisitNote, "id": c.note, "to": "p2", "holder": "patient"})
		c.Advance(time.Minute)
		c.moveOn("p2")
		c.signVisit(c.note)
		c.station.Restore()
		c.Settle()
	},
	"by way of a third patient": func(c *cashDesk) {
		c.moveOn("p3")
		c.moveOn("p2")
	},
	"by way of a third patient, signed": func(c *cashDesk) {
		c.moveOn("p3")
		c.finish(c.note)
		c.moveOn("p2")
	},
	"there, back and there again": func(c *cashDesk) {
		c.moveOn("p2")
		c.moveOn("p1")
		c.moveOn("p2")
	},
}

func TestAMovedVisitsBooksAreAsIfItHadBeenRight(t *testing.T) {
	for name, visit := range paidVisits {
		t.Run(name, func(t *testing.T) {
			right := newCashDesk(t)
			right.treat("p2")
			slices.Concat(visit.before, visit.after).play(right)
			want := right.books()
			for how, move := range moves {
				t.Run(how, func(t *testing.T) {
					c := newCashDesk(t)
					c.treat("p1")
					visit.before.play(c)
					move(c)
					c.finish(c.note)
					slices.Concat(visit.again, visit.after).play(c)
					c.wantBooks(want)
				})
			}
		})
	}
}

func TestMedicineThatCameBackIsPaidForOnceByTheRightPatient(t *testing.T) {
	checkOut := func(paid string) func(*cashDesk) { return func(c *cashDesk) { c.checkOut(paid, "") } }
	for name, visit := range map[string]struct{ pay, again deskSteps }{
		"cash":    {deskSteps{checkOut("cash")}, deskSteps{checkOut("prepaid")}},
		"online":  {deskSteps{atKiosk, payOnline, collect}, deskSteps{checkOut("account"), payOnline}},
		"insured": {deskSteps{atKiosk, payInsured, collect}, deskSteps{checkOut("account"), payInsured}},
	} {
		t.Run(name, func(t *testing.T) {
			right := newCashDesk(t)
			right.treat("p2")
			visit.pay.play(right)

			c := newCashDesk(t)
			c.treat("p1")
			visit.pay.play(c)
			c.follow("p2", c.move(c.note, "holder=nobody"))
			c.finish(c.note)
			visit.again.play(c)
			c.wantBooks(right.books())
		})
	}
}

// returnAll presses 全部退回 for each sale of the visit that still charges something, at the site that made it.
func (c *cashDesk) returnAll() {
	c.Chores()
	c.Settle()
	for _, s := range c.sales() {
		if s.Advance && len(s.Returns) == 0 {
			c.refundUndispensed(s.ID)
		}
	}
	for _, s := range c.sales() {
		if len(s.Items()) == 0 { // the void has reversed it
			c.refundAtCounter(s.Order)
			continue
		}
		back := prescription.SaleReturn{Sale: s.ID, Seen: len(s.Returns), All: true, Why: "写错了人"}
		if s.Site != "v01" {
			c.County().Do(countyDispenser, "prescription.return-sale", back)
			continue
		}
		c.station.Do(c.cashier, "prescription.return-sale", back)
		c.refundAtCounter(s.Order)
	}
	c.Settle()
}

func TestAVoidedVisitLeavesNothingOnceItsBillIsReturned(t *testing.T) {
	untouched := newCashDesk(t).books()
	for name, visit := range paidVisits {
		t.Run(name, func(t *testing.T) {
			c := newCashDesk(t)
			c.treat("p1")
			visit.before.play(c)
			holder := "nobody"
			if form := c.movePage(c.note, "").Holder; form != nil && form.Options[2].Closed != "" {
				holder = "chart"
			}
			c.void(c.note, holder)
			c.returnAll()
			c.wantBooks(slices.Concat(untouched, visit.leftByVoid))
		})
	}
}
