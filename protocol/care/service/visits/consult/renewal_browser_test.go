package consult_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/host/web/webtest"
)

func renewalInBrowser(t *testing.T, stage int) (*renewal, webtest.Tab) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	return newRenewal(t, stage), webtest.Browser(t, 800, 600, webtest.Seeing)
}

// submitWith fills in pairs of field and value, and presses a button.
func (s *userScreen) submitWith(button string, pairs ...string) {
	s.f.t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		s.fill(pairs[i], pairs[i+1])
	}
	s.follow(button)
}

func TestRenewalInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	kiosk := r.serve(browser, r.station, care.Kiosk, patient)
	r.station.Cut()
	kiosk.open("/consult/renewal")
	kiosk.judge("renew")
	kiosk.fill("text", "Tablets run out")
	kiosk.fill("allergies", "none")
	kiosk.press("下一步")
	kiosk.says("以后再选")
	kiosk.run("document.querySelector('.answers [data-step=documents]').click()")
	kiosk.press("Hypertension")
	kiosk.press("下一步")
	kiosk.follow("申请续方")
	kiosk.says("请选一份以前的病历")
	kiosk.press("Hypertension")
	kiosk.press("下一步")
	kiosk.follow("申请续方")
	kiosk.says("申请已存好")
	kiosk.judge("sent")
	r.id = kiosk.caseID()
	kiosk.follow("看这笔费用的详情")
	kiosk.says("已存在本站")
	kiosk.follow("首诊资料")
	kiosk.judge("evidence")
	kiosk.press("打开摄像头")
	kiosk.press("拍照")
	kiosk.says("拍好了")
	kiosk.submitWith("发送", "photoType", "certificate")
	r.station.Restore()
	for _, e := range r.page(r.county, doctor, r.accept(r.pay(r.id))).Items {
		if e.Media != "" {
			r.do(r.county, care.Machine("blobs"), "media.hold", form{"media": e.Media})
		}
	}

	portal := r.serve(browser, r.county, care.Portal, doctor)
	portal.open("/consult/case/" + string(r.id))
	portal.follow("判断是否符合复诊条件")
	portal.until("document.querySelector('main img').naturalWidth > 0")
	portal.judge("evidence")
	for _, choice := range []string{"2. 诊断证明", "原发性高血压"} {
		portal.press(choice)
	}
	portal.submitWith("符合复诊条件，去开处方", "text", "Stable")
	portal.submitWith("保存并核对", "plan", "As before")
	portal.says("I10")

	phone := r.serve(browser, r.county, care.Phone, patient)
	phone.open("/consult/renew/d2")
	phone.judge("renew")
}

func TestDeliveryInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalReviewed)
	portal := r.serve(browser, r.county, care.Portal, supervisor)
	portal.open("/prescription/couriers")
	portal.submitWith("添加配送单位", "name", "Valley Vans")
	portal.says("没有有效的合同和评估")
	portal.judge("couriers")

	kiosk := r.serve(browser, r.station, care.Kiosk, patient)
	r.station.Cut()
	kiosk.open("/consult/case/" + string(r.id))
	kiosk.follow("看处方，缴费取药")
	kiosk.follow("选择到哪里取药")
	kiosk.judge("places")
	kiosk.follow("送药上门")
	kiosk.judge("deliver")
	kiosk.submitWith("同意，请送药", "address", "12 <b>Brook</b> Lane", "phone", "13800000001")
	kiosk.says("还没送到药房")
	kiosk.judge("requested")
	r.station.Restore()
	r.do(r.station, villageDoctor, "payment.cash", form{"order": care.OrderID(chart.PrescriptionKind.Ref(r.rx)), "shown": 500})
	kiosk.open("/prescription/read/" + string(r.rx))
	kiosk.says("12 <b>Brook</b> Lane")
	kiosk.judge("paid")
	kiosk.follow("添加用药提醒")
	kiosk.says("已添加用药提醒")
	kiosk.follow("配送进度")

	portal = r.serve(browser, r.county, care.Portal, dispenser)
	portal.open("/prescription/receiving")
	portal.submitWith("药品入库", "medicine", "amlodipine", "batch", "H1", "expires", "2032.6", "packs", "30")
	portal.open("/prescription/shipments")
	portal.judge("shipments")
	portal.follow("anna")
	portal.says("12 <b>Brook</b> Lane")
	webtest.Clean(t, portal.tab)
	portal.submitWith("已缴费，发药", "waybill", "YZ0001")
	portal.open("/prescription/shipments")
	portal.follow("anna")
	portal.judge("shipment")
	portal.submitWith("记录配送进度", "state", "delivered", "words", "Her son")
	kiosk.says("Her son")
	kiosk.judge("shipment")

	phone := r.serve(browser, r.county, care.Phone, patient)
	phone.open("/prescription/read/" + string(r.rx))
	phone.follow("配送进度")
	phone.says("YZ0001")
	phone.judge("shipment")
}

func TestStockAndOfflineDispensingInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	portal := r.serve(browser, r.county, care.Portal, supervisor)
	portal.open("/prescription/offline-rules")
	portal.press("允许先发药")
	portal.press("amlodipine")
	portal.submitWith("保存", "days", "7")
	portal.judge("offline-rules")
	r.station.Cut()

	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/prescription/receiving")
	desk.submitWith("药品入库", "medicine", "amlodipine", "batch", "a1", "expires", "2030年2月", "packs", "１０")
	desk.open("/prescription/stock")
	desk.follow("amlodipine")
	desk.judge("lots")
	desk.submitWith("保存", "counted0", "8", "why0", "Damp")
	r.visit(r.station, villageDoctor)
	r.must(r.sign(r.station, villageDoctor, prescription.AsPrescriber))
	sheet := "/prescription/sheet/" + string(r.rx)
	desk.open(sheet)
	desk.says("有效期到 2030-02-28，8 盒")
	desk.follow("断网时先发药")
	desk.judge("offline")
	desk.follow("F8") // the cash button
	desk.says("已发药，未经药师审核")
	desk.open("/prescription/stock")
	desk.until(`/\s7\s+近效期/.test(document.body.innerText)`)
	desk.judge("stock")
	r.station.Restore()

	portal = r.serve(browser, r.county, care.Portal, dispenser)
	portal.open("/prescription/queue")
	portal.says("已发药，未经药师审核")
	portal.follow("anna")
	portal.judge("late-review")
	portal.submitWith("退回", "why-end", "Wrong dose")
	r.station.Cut()
	desk.open(sheet)
	desk.judge("rejected")
	desk.submitWith("继续使用", "why-contact", "Dose checked with her")
	desk.open(sheet) // saving leads to the medication list
	desk.says("Dose checked with her")
}
