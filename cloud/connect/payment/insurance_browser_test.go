package payment

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
	service "xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestInsuranceInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c := newClinic(t)
		sites := pagetest.Sites{
			Services: testRoster(), Station: c.station, County: c.county, Now: c.World.Now,
			Names: []string{"石大妹", "青石村卫生站", "区村医", "拔罐", "门诊费用"},
		}
		order := billing.OrderPath(c.sale.Sale.Order)
		c.sell(c.sale)
		kiosk := sites.Serve(t, tab, pagetest.On(care.Kiosk, lang), c.patient)
		kiosk.Open(order)
		kiosk.Check("choose", "没有医保编码", "no national code")
		kiosk.Press(`form[action="/do/payment.start"] button`)
		c.run()
		kiosk.Open(order)
		kiosk.Check("estimate", "17.40", "17.40")
		kiosk.Press(`form[action="/do/payment.confirm-insurance"] button`)
		c.run()
		kiosk.Open(order)
		webtest.Eval[bool](t, kiosk.Tab, "document.querySelector('.receipt-details').open = true")
		kiosk.Check("receipt", "医保结算号", "Insurance settlement number")

		c.station.Cut()
		second := newSale(2, 2100)
		second.Sale.Person = c.patient.ID
		c.sell(second)
		desk := sites.Serve(t, tab, pagetest.On(care.Desk, lang), villageDoctor)
		desk.Open(billing.OrderPath(second.Sale.Order))
		webtest.Eval[bool](t, desk.Tab, "document.querySelector('[name=deposit]').closest('details').open = true")
		desk.Fill("deposit", "20")
		desk.Press(`form[action="/do/payment.await-insurance"] button`)
		desk.Check("unauthorised", "请先征得", "Ask the resident")
		webtest.Eval[bool](t, desk.Tab, "document.querySelector('[name=authorised]').checked = true")
		desk.Press(`form[action="/do/payment.await-insurance"] button`)
		desk.Check("awaiting", "待医保结算", "Awaiting insurance")
		desk.Press(`form[action="/do/payment.self-pay"] button`)
		desk.Check("self-pay", "41.00", "41.00")

		c.county.Seed(billing.PriceRef("v01", "cupping"), "", &billing.Price{Code: "cupping", Name: "拔罐"})
		portal := sites.Serve(t, tab, pagetest.On(care.Portal, lang), officer)
		portal.Open(service.CodesPath)
		portal.Check("unmapped", "未对码 1 项", "Unmapped: 1")
		portal.Press(`table a[href^="/payment/codes/"]`)
		portal.Fill("code", "44")
		portal.Press(`form[action="/do/payment.map-code"] button`)
		portal.Check("bad-code", "15 位数字", "15 digits")
		portal.Fill("code", "004400000040000-440000004")
		portal.Press(`form[action="/do/payment.map-code"] button`)
		portal.Check("mapped", "全部已经对码", "Everything has its code")
	}
}

func TestInsurersAnswersAndUploadsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c := newClinic(t)
		sites := pagetest.Sites{
			Services: testRoster(), Station: c.station, County: c.county, Now: c.World.Now,
			Names: []string{"石大妹", "青石村卫生站", "区村医", "拔罐", "门诊费用", "盐酸二甲双胍片"},
		}
		sites.Names = append(sites.Names, // the platform's own words
			"中心 2 笔，医疗费总额 0.0，基金支付 0.0，个账支付 0.0", "中心有，医药机构无", "示例药0：医疗目录编码不存在或已失效")
		c.mapMedicine("metformin", restrictedCode)
		c.sell(c.sale)
		estimate := c.estimate()
		kiosk := sites.Serve(t, tab, pagetest.On(care.Kiosk, lang), c.patient)
		kiosk.Open(billing.OrderPath(c.sale.Sale.Order))
		kiosk.Check("remarks", "医生没有确认符合", "has not confirmed that")
		c.confirm(estimate)

		portal := sites.Serve(t, tab, pagetest.On(care.Portal, lang), officer)
		portal.Open("/payment/differences/" + string(c.unbookedCancellation(map[string][]mishap{}).Ref.ID))
		portal.Check("entries", "不一致的结算明细", "Settlements that differ")

		c.stockCatalogue(3)
		portal.Open("/payment/filings")
		portal.Check("filings", "尚未上传到医保", "Not uploaded")
		portal.Press(`table a[href^="/payment/filings/"]`)
		portal.Press(`form[action="/do/payment.file-catalogue"] button`)
		portal.Fill("head", "区村医")
		portal.Fill("founded", "2010-05-01")
		portal.Press(`form[action="/do/payment.file-department"] .primary`)
		portal.Check("filing-no-phone", "手机或座机", "mobile or landline")
		portal.Fill("phone", "13800000001")
		portal.Press(`form[action="/do/payment.file-department"] .primary`)
		c.run()
		portal.Open("/payment/filings/v01")
		portal.Check("filing", "其中 1 项医保平台尚未确认接收", "the platform has not confirmed 1")
	}
}
