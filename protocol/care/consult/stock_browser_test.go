package consult_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func TestStockLedgerInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	const code = "(01)06999900001023(21)A7K2(17)320630(10)L5"
	r.station.Cut()
	r.do(r.county, dispenser, "prescription.stock-in", form{"place": "v01", "medicine": "amlodipine", "codes": code})
	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/prescription/stock")
	desk.submitWith("药品入库", "medicine", "amlodipine", "codes", code)
	desk.says("2032-06-30")
	desk.follow("amlodipine")
	desk.submitWith("停售这一批", "batch", "L5", "why-stop", "<b>Recall</b>")
	desk.says("批号 L5 已停售")
	desk.says("<b>Recall</b>")
	desk.judge("stopped")
	desk.submitWith("解除停售", "why-resume0", "Another batch")
	r.station.Restore()
	r.Settle()

	portal := r.serve(browser, r.county, care.Portal, dispenser)
	portal.open("/")
	portal.says("登记了相同的追溯码")
	portal.open(portal.run(`return document.querySelector('main a[href^="/prescription/receipt/"]').pathname`))
	portal.judge("receipt")
	portal.submitWith("冲销这次入库", "why", "Booked twice")
	portal.says("2032-06-30，1 盒")
	portal.judge("ledger")
}

func TestARepeatedRenewalInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalReviewed)
	r.do(r.county, doctor, "consult.close", form{"case": r.id})
	in := r.basedOn("consult-document/" + r.document)
	in["text"] = "Tablets run out"
	id := r.do(r.station, patient, "consult.renew", in)
	kiosk := r.serve(browser, r.station, care.Kiosk, patient)
	kiosk.open("/consult/sent/" + string(id))
	kiosk.says("可能重复了")
	kiosk.judge("repeat")
	kiosk.follow("看这次申请")
	kiosk.judge("repeat-case")
	portal := r.serve(browser, r.county, care.Portal, doctor)
	portal.open("/consult/case/" + string(r.pay(id)))
	portal.says("疑似重复续方")
	webtest.Clean(t, portal.tab)
}
