package visit_test

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/host/web/webtest"
)

func packCode(product, serial int) string { return fmt.Sprintf("899000%d%09d0000", product, serial) }

// set changes a field as a choice from its list would.
func (u *user) set(selector, value string) {
	u.until(fmt.Sprintf(`((e) => (e.value = %q, e.dispatchEvent(new Event('input', {bubbles: true}))))(document.querySelector(%q))`,
		value, selector))
}

// scan types a code as a scanner in keyboard mode does, and waits for the verdict.
func (u *user) scan(code, verdict string) {
	u.Helper()
	u.until(`document.querySelector('[data-scan-status]').textContent = '', true`)
	u.click("[name=codes]")
	u.until(`((e) => e.setSelectionRange(e.value.length, e.value.length))(document.activeElement), true`)
	u.keys(code + "\r")
	u.untilText("[data-scan-status]", verdict)
}

func TestBillInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	d.County().Seed(billing.PriceRef("v01", "hy"), "", &billing.Price{Organisation: "v01", Code: "hy", Name: "换药", Unit: "次", Fen: 800})
	d.station.Do(doctor, "prescription.stock-in", map[string]any{
		"place": "v01", "medicine": "paracetamol", "batch": "P1", "expires": "2032-01", "codes": packCode(2, 1),
	})
	note, err := d.write(line(1, "苯磺酸氨氯地平片", 5, 5))
	d.must(err)

	d.open("/prescription/receiving")
	d.scan(packCode(1, 1), "新的药品")
	d.scan(packCode(1, 2), "新的药品")
	d.scan(packCode(2, 1), "已经入过库")
	d.scan("6901234567892", "不是药品追溯码")
	d.click("#f-find")
	d.keys("氨氯地平")
	d.untilText("[role=listbox]", "苯磺酸氨氯地平片")
	d.inspect("bill-receipt-search")
	d.must(chromedp.Do(d.tab, chromedp.KeyEvent("\r", asTyped)))
	d.until(`document.querySelector('[name=medicine]').value == 'amlodipine'`)
	shows(t, d.text("#f-find"), "苯磺酸氨氯地平片")
	for field, text := range map[string]string{"batch": "A7", "expires": "2032-06", "supplier": "示例医药公司", "cost": "4.10"} {
		d.click("#f-" + field)
		d.keys(text)
	}
	d.inspect("bill-receipt")
	shows(t, d.text("main"), "!请更正") // Enter in the search has not submitted the form
	d.follow(`[action="/do/prescription.stock-in"] .primary`)
	shows(t, d.text("main"), "示例医药公司", "4.10")

	d.open("/visit/note/" + string(note))
	d.click(`[name="password.text"]`)
	d.keys(password)
	d.follow(signButton)
	d.pharmacistApproves(note)
	d.station.Cut()
	d.untilText(".checkout-pay", "收费发药")
	d.scan(packCode(2, 1), "拿错药了：对乙酰氨基酚片")
	d.scan(packCode(1, 1), "已扫：苯磺酸氨氯地平片")
	d.inspect("bill-scanned")
	d.click(".checkout-more summary")
	d.click("[data-course]")
	d.set("[name=extra]", "hy")
	d.click("#f-amount")
	d.keys("5")
	d.untilText(".checkout-total", "19.86")
	d.station.Do(doctor, "prescription.stocktake", map[string]any{
		"place": "v01", "medicine": "amlodipine", "batch": "A7", "expires": "2032-06-30", "packs": 2, "counted": "3", "why": "盘点",
	})
	// A new price makes the page repaint, and it keeps what was entered.
	d.station.Seed(billing.PriceRef("v01", "wh"), "", &billing.Price{Organisation: "v01", Code: "wh", Name: "雾化", Fen: 500})
	d.until(`document.querySelector('[name=extra] [value=wh]')`)
	shows(t, d.text(".checkout details[open]"), "按疗程发")
	d.inspect("bill-details")
	d.follow(payButton)
	shows(t, d.text("main"), "已记账 19.86 元", "欠 14.86 元", "已发药")

	d.follow(`.checkout [href^="/prescription/sale/"]`)
	sale := webtest.Eval[string](t, d.tab, "location.pathname")
	d.scan(packCode(1, 2), "不是这次发的")
	d.scan(packCode(1, 1), "已扫")
	d.untilText("#refund", "本次退费合计 1.86 元")
	shows(t, d.text("#refund"), "14.86 → 13.00")
	d.click("#f-why")
	d.keys("no need")
	d.follow(`[action="/do/prescription.return-sale"] .danger`)
	shows(t, d.text("main"), "费用减少 1.86 元", "欠 13.00 元")
	for _, lang := range []string{"", "-en"} {
		for n, path := range []string{sale, "/prescription/sales/p1", "/payment/debts", "/payment/till", "/visit/note/" + string(note)} {
			d.open(path)
			d.inspect("bill-page" + strconv.Itoa(n) + lang)
		}
		d.follow(`[name=lang]`)
	}
	d.open("/payment/debts")
	d.follow(`[href^="/payment/order/"]`)
	d.follow(`[action="/do/payment.tender"] .primary`)
	d.open("/payment/till")
	d.click("#f-counted")
	d.keys("18")
	d.follow(`[action="/do/payment.close-till"] .primary`)
	shows(t, d.text("main"), "账实相符", "18.00")
	d.inspect("bill-closed")
}

func TestVisitWithoutConsentIsChargedAndAWithdrawnOneIsFlagged(t *testing.T) {
	c := stockedClinic(t)
	c.station.Register("p2", care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic)
	note, err := c.write("person=p2")
	c.must(err)
	c.station.Do(doctor, "prescription.checkout", map[string]any{"note": note, "paid": "cash"})
	c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": chart.KindVisitNote, "id": note, "reason": "duplicate"})
	state := func() (task care.Task, bill billing.Bill) {
		c.Settle()
		c.station.Look(func(r protocol.Reader) (err error) {
			if bill, err = care.ReadOrNone(r, billing.BillKind, note); err == nil {
				task, err = care.ReadOrNone(r, care.TaskKind, "bill-withdrawn-"+note)
			}
			return err
		})
		return task, bill
	}
	task, bill := state()
	if task.State != "open" || bill.Fen != 1000 {
		t.Fatalf("task %+v, bill %+v", task, bill)
	}
	page := caretest.Show[prescription.SalePage](c.station, doctor, "prescription.sale", map[string]any{"sale": bill.Sales[0]})
	c.station.Do(doctor, "prescription.return-sale", prescription.SaleReturn{Sale: page.ID, Packs: []string{"1"}, Why: "重复录入"})
	if task, bill = state(); task.State == "open" || bill.Fen != 0 {
		t.Errorf("after the refund: task %+v, bill %+v", task, bill)
	}
}
