package visit_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

func TestTheOrderOfAStoppedMedicineSaysWhyItCannotBePaid(t *testing.T) {
	c := newSelfPayer(t, "")
	c.checkOut("cash", "") // the medicine is now in use
	c.reviewed(twoPacks)
	order := billing.OrderPath("prescription." + c.latest())
	const why = "医生停用或调整了这张处方上的药"
	shows(t, c.get(care.Kiosk, c.who, order), "!"+why)
	c.Advance(time.Minute)
	c.stateInCounty(c.entry("苯磺酸氨氯地平片").Decide(summary.Stopped, "水肿"))
	shows(t, c.get(care.Kiosk, c.who, order), why, "!水肿")
	shows(t, c.get(care.Desk, doctor, order), why)
}

func TestAnUnpaidJointBillDropsTheMedicinesAfterAStop(t *testing.T) {
	const medicine = "苯磺酸氨氯地平片"
	stops := map[string]func(c selfPayer){
		"from the medication list": func(c selfPayer) {
			var inUse []care.ID
			c.station.Look(func(r protocol.Reader) (err error) {
				inUse, err = care.IDs(r, chart.MedicationStatementsByPerson.Where("p1"))
				return err
			})
			c.station.Do(doctor, "taking.stop", values{"taking": inUse[0], "why": "水肿"})
		},
		"from the summary": func(c selfPayer) {
			entry := c.entry(medicine)
			c.station.Do(doctor, "taking.decide", values{"person": "p1", "entry": entry.Handle(), "decision": "stop", "why": "水肿"})
		},
		"in the county": func(c selfPayer) { c.stateInCounty(c.entry(medicine).Decide(summary.Stopped, "水肿")) },
	}
	for name, stop := range stops {
		for _, paid := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", paid ", paid), func(t *testing.T) {
				c := newSelfPayer(t, "")
				c.checkOut("cash", "") // the medicine is now in use
				c.Advance(24 * time.Hour)
				c.note = c.reviewed(twoPacks)
				c.rx, c.bill = c.latest(), care.OrderID(billing.BillKind.Ref(c.note))
				c.ask(c.station)
				want := billing.Balance{Owed: 1000}
				if paid { // the counter then asks, and returns what stays behind
					c.pay(c.station, c.bill, billing.PayWeChat, 2040)
					want = billing.Balance{Online: 2040}
				}
				c.Advance(time.Minute)
				stop(c)
				c.Settle()
				c.wantAccount(c.note, want)
				if !paid {
					shows(t, c.get(care.Kiosk, c.who, billing.OrderPath("prescription."+c.rx)), "医生停用或调整了这张处方上的药")
					shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(c.note)), "核实情况", "费用减为 10.00", "!退费后")
					bill := func() string { return c.get(care.Kiosk, c.who, billing.OrderPath(c.bill)) }
					shows(t, bill(), "医生停用或调整了处方上的药，药费已从这里去掉", "!水肿")
					c.checkOut("cash&verified=已电话核实", "")
					shows(t, bill(), "!药费已从这里去掉")
				}
			})
		}
	}
}

func TestAJointBillSaysThatItsPrescriptionWasCancelled(t *testing.T) {
	c := newSelfPayer(t, "")
	c.ask(c.station)
	c.station.Do(doctor, "prescription.cancel", values{"prescription": c.rx, "why": "不用了"})
	c.Settle()
	shows(t, c.get(care.Kiosk, c.who, billing.OrderPath(c.bill)), "处方已作废、过期，或改在别处取药")
}

func TestTheCounterAsksOnlyAboutWhatItHandsOut(t *testing.T) {
	for name, object := range map[string]func(*clinic){
		"a stop": func(c *clinic) { c.stateInCounty(c.entry(enalapril).Decide(summary.Stopped, "血钾高")) },
		"an allergy": func(c *clinic) {
			c.station.Do(doctor, "record.state-allergy", values{"person": "p1", "allergen": "依那普利"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := heartClinic(t)
			c.dispense(line(1, enalapril, 10, 7))
			note := c.reviewed(line(1, enalapril, 10, 7) + line(2, amlodipine, 5, 7))
			object(c)
			_, err := c.submit("prescription.checkout", "paid=cash&packs=1&packs=0&why=不用了&note="+string(note))
			shows(t, fmt.Sprint(err), "alert-new")
			c.payCash(note, "&packs=0&packs=1&why=不用了")
		})
	}
}
