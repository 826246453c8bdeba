package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

func TestOneReturnCoversPrepaidMedicinesAndTheirFeesInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.County().Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	d.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic, care.ConsentHealth)
	note, rx := d.approvedBag("&person=p2", chart.SkinNegative)
	d.station.Do(doctor, "prescription.choose", map[string]any{"prescription": rx, "place": "v01"})
	d.Settle()
	d.station.Do(doctor, "payment.cash", map[string]any{"order": care.OrderID(chart.PrescriptionKind.Ref(rx)), "shown": 2360})
	d.station.Cut()
	d.open("/visit/note/" + string(note))
	d.follow(payButton)
	d.follow(`.checkout [href^="/prescription/sale/"]`)
	for _, lang := range []string{"-en", ""} {
		d.follow(`[name=lang]`)
		if lang != "" { // the second page restores the draft
			d.set("[data-medicine=saline] [name=packs]", "2")
			d.set("[data-medicine=penicillin] [name=packs]", "4")
		}
		d.untilText("#refund", "26.80") // a dose is 5.90 in medicines and 7.50 in fees
		d.click("#f-why")
		d.inspectNarrowToo("return-preview" + lang)
	}
	for _, total := range []string{"11.80", "26.80"} {
		d.click("[name=doseFees]")
		d.untilText("#refund", "退现金 "+total)
	}
	d.typeIn("#f-why", "no need")
	d.follow(`[action="/do/prescription.return-sale"] .danger`)
	shows(t, d.text("main"), "费用减少 26.80 元 · 退现金 26.80 元", "!尚未退")
	d.inspect("return-booked")
}
