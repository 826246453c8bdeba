package consult_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func TestStockLedgerInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	const code = "(01)06999900001023(21)A7K2(17)320630(10)L5"
	r.station.Cut()
	priced := form{"place": "v01", "medicine": "amlodipine", "codes": code, "cost": "3.50"} // a mere copy would be reversed unasked
	r.do(r.county, dispenser, "prescription.stock-in", priced)
	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/prescription/receiving")
	desk.submitWith("药品入库", "medicine", "amlodipine", "codes", code)
	desk.open("/prescription/stock")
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

func TestStoppedBatchListInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalReviewed)
	r.do(r.county, dispenser, "prescription.stock-in", form{
		"place": "v01", "medicine": "amlodipine", "batch": "L5", "expires": "2032-06", "packs": 20,
	})
	r.do(r.station, patient, "prescription.choose", form{"prescription": r.rx, "place": "v01"})
	slip := r.slip()
	slip["batch"] = []string{"L5"}
	r.do(r.station, villageDoctor, "prescription.hand-out", r.station.AtCounter(villageDoctor, slip))
	r.do(r.county, dispenser, "prescription.stop-batch", form{
		"place": "v01", "medicine": "amlodipine", "batch": "L5", "why": "Recall",
	})
	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/")
	desk.open(desk.run(`return document.querySelector('main a[href^="/prescription/recall/"]').pathname`))
	desk.says("批号 L5 已停售")
	desk.judge("recall")
	handout := desk.run(`return document.querySelector('select[name=handout]').options[1].value`)
	desk.submitWith("保存", "handout", handout, "outcome", "told")
	desk.says("没有待联系的患者")
}

// judgeAsItIs checks a page that loading it again would change.
func (s *userScreen) judgeAsItIs(name string) {
	s.f.t.Helper()
	if dir := os.Getenv("SHOTS"); dir != "" {
		webtest.Shot(s.f.t, s.tab, filepath.Join(dir, name+".png"))
	}
	webtest.Clean(s.f.t, s.tab)
}

func TestARepeatedDeliveryInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/prescription/receiving")
	for range 2 {
		desk.submitWith("药品入库", "medicine", "amlodipine", "batch", "L5", "expires", "2032-06", "packs", "10", "document", "XS1")
	}
	desk.says("已按单号 XS1 入库，数量 10")
	desk.judgeAsItIs("delivery-repeated")
	desk.run(`document.querySelector('[name=batchConfirmed]').click()`)
	desk.submitWith("药品入库", "cost", "几块") // the tick outlasts another error
	desk.submitWith("药品入库", "cost", "3.20")
	desk.open("/prescription/stock/amlodipine")
	desk.says("2032-06-30，20 盒")
}

func TestCountSheetInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	receive := func(batch string) {
		r.do(r.station, villageDoctor, "prescription.stock-in", form{
			"place": "v01", "medicine": "amlodipine", "batch": batch, "batchConfirmed": batch, "expires": "2032-06", "packs": 10,
		})
	}
	line := func(batch string, packs int) string {
		return fmt.Sprintf("lines.amlodipine~%s~2032-06-30~%d~0.packs", batch, packs)
	}
	receive("A")
	receive("B")
	r.station.Cut()
	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/prescription/stock")
	desk.follow("盘点")
	receive("B")
	desk.submitWith("保存", line("A", 10), "9", line("B", 10), "8")
	desk.says("刚有变动，请重新清点")
	desk.until(`[...document.querySelectorAll('[name$=".packs"]')].map((e) => e.value).join() == '9,'`)
	desk.judgeAsItIs("count-moved")
	desk.submitWith("保存", line("B", 20), "18")
	desk.until(`/\s9\s[^]*\s18\s/.test(document.querySelector('main tbody').innerText)`)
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
	portal := r.serve(browser, r.county, care.Portal, doctor)
	portal.open("/consult/case/" + string(r.pay(id)))
	portal.says("疑似重复续方")
	webtest.Clean(t, portal.tab)
}

func TestStockTransferInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	const code = "89910010000000010000"
	scan := func(s *userScreen) {
		s.fill("codes", code)
		s.run(`document.getElementById('f-codes').dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter', bubbles: true}))`)
		s.until(`document.querySelector('[data-scanned]').textContent.includes('1')`)
	}
	r.county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "County Hospital", Type: "county-hospital"})
	r.Settle()
	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/prescription/stock")
	desk.follow("药品调拨")
	desk.follow("订货")
	desk.judge("order-empty")
	desk.follow("发送订货单")
	desk.says("请至少给一种药填写订货数量")
	desk.run(`const e = document.getElementById('f-find'); e.focus(); e.value = '氨氯'; e.dispatchEvent(new Event('input', {bubbles: true}))`)
	desk.until(`document.querySelector('[role=option]')`)
	desk.run(`document.getElementById('f-find').dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter', bubbles: true}))`)
	desk.until(`document.activeElement.name === 'lines.amlodipine.packs'`)
	desk.judgeAsItIs("order-added")
	desk.submitWith("发送订货单", "lines.amlodipine.packs", "八")
	desk.until(`document.getElementById('f-lines.amlodipine.packs').value === '八'`)
	desk.judgeAsItIs("order-refused")
	desk.submitWith("发送订货单", "lines.amlodipine.packs", "8")
	desk.judge("ordered")
	desk.follow("订货")
	desk.judge("order")
	r.Settle()

	r.station.Cut()
	portal := r.serve(browser, r.county, care.Portal, dispenser)
	portal.open("/prescription/receiving")
	portal.submitWith("药品入库", "medicine", "amlodipine", "batch", "L5", "expires", "2032-06", "packs", "10", "cost", "3.20", "codes", code)
	portal.open("/prescription/stock")
	portal.follow("药品调拨")
	portal.follow("调拨出库")
	portal.until(`document.getElementById('f-lines.amlodipine.packs').value === '8'`)
	portal.judge("issue")
	scan(portal)
	portal.submitWith("调拨出库", "lines.amlodipine.packs", "6")
	portal.says("在途")
	portal.judge("in-transit")
	desk.open("/prescription/receiving")
	desk.submitWith("药品入库", "medicine", "amlodipine", "batch", "L5", "expires", "2032-06", "packs", "2")
	r.station.Restore()
	r.Settle()

	r.station.Cut()
	desk.open("/prescription/stock")
	desk.follow("待确认收货")
	desk.follow("-V01-1")
	desk.judge("arrival")
	scan(desk)
	same := desk.run(`return document.querySelector('main select').name`)
	desk.submitWith("确认收货", "lines.0.packs", "4", same, "yes", "why", "<b>Crushed</b>")
	desk.open("/prescription/stock/amlodipine")
	desk.says("2032-06-30，4 盒")
	r.station.Restore()
	r.Settle()

	portal.open("/prescription/transfers")
	portal.judge("transfers")
	portal.follow("-V01-1")
	portal.says("<b>Crushed</b>")
	portal.submitWith("其余记损耗", "lines.0.packs", "1", "why", "One is sound")
	portal.judge("settled")
	portal.open("/prescription/stock/amlodipine")
	portal.says("2032-06-30，5 盒")
	portal.judge("transfer-ledger")
}
