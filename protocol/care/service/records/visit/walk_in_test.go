package visit_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/host/web/webtest"
)

const payButton = `[action="/do/prescription.checkout"] .primary`

// desk is a village doctor at a station with stock and a visit fee. Every choice and every button is a mouse click; only
// text and Tab come from the keyboard.
type desk struct {
	*user
	*clinic
	policy, cut bool
}

// TestWalkInsInBrowser counts the clicks from the home page to medicine in hand, paid.
func TestWalkInsInBrowser(t *testing.T) {
	tab := webtest.Browser(t, 1366, 768)
	for _, run := range []struct {
		name        string
		policy, cut bool
	}{{"default policy", false, false}, {"later review, uplink up", true, false}, {"later review, uplink cut", true, true}} {
		t.Run(run.name, func(t *testing.T) {
			d := openDesk(t, tab, run.policy, run.cut)
			for _, v := range []struct {
				name          string
				play          func()
				clicks, pages int
				total         string
			}{
				{"renewal", d.renewal, 7, 3, d.renewalTotal()}, {"adult", d.adultWithCold, 11, 3, "20.40"}, {"child", d.childWithFever, 12, 3, "28.00"},
			} {
				d.open("/")
				d.clicks, d.pages = 0, map[string]bool{}
				v.play()
				d.signAndPay(v.name, v.total, func(button string) { d.follow(button) })
				if t.Logf("%s: %d clicks on %d pages", v.name, d.clicks, len(d.pages)); d.clicks > v.clicks || len(d.pages) > v.pages {
					t.Errorf("%s: want at most %d clicks on %d pages", v.name, v.clicks, v.pages)
				}
			}
			d.open("/")
			d.inspect("home-day")
			shows(t, d.text("#patients"), "王样例", "陈测一", "陈小测", "28.00", map[bool]string{false: "已完成", true: "未经药师审核"}[run.cut], "!收费发药")
			if r := caretest.Show[visit.Register](d.station, doctor, "visit.register", nil); len(r.Entries) != 3 || r.Fen != map[bool]care.Fen{false: 7920, true: 6880}[run.cut] {
				t.Errorf("register: %+v", r)
			}
			stock := caretest.Show[care.File](d.station, doctor, "prescription.options", care.SearchText{Q: "氨氯"})
			shows(t, string(stock.Data), map[bool]string{false: `"stock":"48"`, true: `"stock":"49"`}[run.cut])
		})
	}
}

func openDesk(t *testing.T, tab webtest.Tab, policy, cut bool) *desk {
	d := &desk{user: &user{T: t, tab: tab, quick: policy}, clinic: stockedClinic(t), policy: policy, cut: cut}
	d.longTerm()
	d.certify()
	if policy {
		d.County().Do(supervisor, "prescription.offline-policy", prescription.OfflineRules{
			Enabled: true, Days: 7, Medicines: []care.ID{"amlodipine", "metformin", "paracetamol", "ambroxol", "ibuprofen"},
		})
	}
	if d.Settle(); cut {
		d.station.Cut()
		d.down.Store(true)
	}
	d.sitAt(d.clinic, care.Desk, doctor)
	return d
}

// tabTo moves there by the keyboard, and types.
func (u *user) tabTo(selector, text string) {
	u.Helper()
	for n := 0; !webtest.Eval[bool](u, u.tab, fmt.Sprintf(`document.activeElement.matches(%q)`, selector)); n++ {
		if u.keys("\t"); n == 80 {
			u.Fatalf("Tab does not reach %s", selector)
		}
	}
	u.keys(text)
}

func (u *user) pick(field, text string) {
	u.Helper()
	u.tabTo(fmt.Sprintf("[name=%q]", field), "")
	u.search(text)
	u.click("[role=option]")
}

// inView fails for what lies under the bars at the top or the bottom of the window, or beyond them.
func (u *user) inView(selectors ...string) {
	u.Helper()
	for _, s := range selectors {
		if !webtest.Eval[bool](u, u.tab, fmt.Sprintf(`{ scrollTo(0, 0); const e = document.querySelector(%q), r = e.getBoundingClientRect();
			[r.top + 2, r.bottom - 2].every((y) => e.contains(document.elementFromPoint(r.x + r.width/2, y))) }`, s)) {
			u.Errorf("%s is not in view", s)
		}
	}
}

func (u *user) untilText(selector, text string) {
	u.Helper()
	u.until(fmt.Sprintf(`document.querySelector(%q)?.innerText.includes(%q)`, selector, text))
}

func (d *desk) renewal() {
	d.search("wyl")
	d.follow("[role=option]")
	d.keys("\t138/84")
	for range 2 {
		d.click(`[name="rx.renew"]:not(:checked)`)
	}
	if d.cut { // the policy allows at most a week before review
		d.tabTo(`[name="rx.days"]`, "7")
	}
	d.untilText(".visit-bar", d.renewalTotal())
	d.inspect("visit-renewal")
	if d.cut { // a long status text, on a form that is longer than the window
		d.until(`document.querySelector('.rail-status').style.height = '90px', document.querySelector('.visit-order').style.minHeight = '900px', true`)
		d.until(`scrollTo(0, 0), document.querySelector('.visit-bar').getBoundingClientRect().bottom <= innerHeight`)
	}
	d.follow(saveButton)
}

func (d *desk) renewalTotal() string {
	if d.cut {
		return "20.40"
	}
	return "30.80"
}

func (d *desk) register(name, birth string, guardian func()) {
	d.follow(`.home-start .primary`)
	d.keys(name)
	d.click(`[name=sex][value="1"]`)
	d.tabTo("#f-birth", birth)
	guardian()
	d.click(`[name=chosen][value^=health]`)
	d.inspect("register-" + birth)
	d.follow(`[action="/do/identity.register"] .primary`)
}

func (d *desk) coldNote() {
	d.click(`[data-template]:nth-child(4)`)
	d.keys("2\t轻微咽痛\t无")
	d.tabTo("#f-past", "无\t无")
	d.tabTo("#f-findings", "充血\t呼吸音清")
	d.pick("diagnosis", "jxshxdgr")
}

func (d *desk) feverNote() {
	d.click(d.labelled("小儿发热"))
	d.keys("1\t精神好，进食正常")
	d.tabTo("#f-past", "无\t无")
	d.tabTo("#f-findings", "咽红，余无异常")
	d.pick("diagnosis", "jxshxdgr")
}

func (d *desk) adultWithCold() {
	d.register("陈测一", d.born(41), func() {})
	d.keys("37.6")
	d.coldNote()
	d.pick("rx.1.medicine", "乙酰")
	d.pick("rx.2.medicine", "axs")
	d.untilText(".visit-bar", "20.40")
	d.follow(saveButton)
}

func (d *desk) childWithFever() {
	d.register("陈小测", d.born(3), func() {
		d.tabTo(`[name="guardian.name"]`, "林测二\t\t1995")
		d.click(`[name="guardian.relation"][value="52"]`)
		d.click(`[name="guardian.basis"][value=household]`)
	})
	d.keys("38.9")
	d.tabTo(`[name="vitals.weight"]`, "14")
	d.feverNote()
	d.pick("rx.1.medicine", "布洛芬")
	if dose := d.text(`[name="rx.1.dose"]`); dose != "" {
		d.Errorf("a child is offered the dose %s", dose)
	}
	d.keys("140")
	d.untilText(".visit-amounts", "7 ml · 10 mg/kg")
	d.inspect("visit-child")
	d.follow(saveButton)
	shows(d.T, d.text("main"), "140 mg (7 ml)", "10 mg/kg", "体温 38.9 ℃，体重 14 kg")
}

// signAndPay leaves the page open while the pharmacist reviews.
func (d *desk) signAndPay(name, total string, press func(button string)) {
	d.Helper()
	for d.text(signButton) != "" {
		d.keys(password)
		press(signButton)
	}
	if !d.cut {
		if shows(d.T, d.text("main"), "待药师审核"); !d.policy && d.text(payButton) != "" {
			d.Error("medicine is offered before review")
		}
		d.pharmacistApproves(care.ID(d.text(`[name=note]`)))
		d.untilText("main", "已审核")
	} else if d.text("[for=f-verified]") != "" { // what could not be checked automatically
		d.tabTo("#f-verified", "已当面核对")
	}
	d.untilText(".checkout-pay", "患者选择本站取药，收费发药")
	d.inView(payButton)
	d.inspect("visit-pay-" + name)
	press(payButton)
	shows(d.T, d.text("main"), "已收费 "+total, "已发药")
}

func TestVisitByKeyboardInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), false, false)
	leave := func(key string) {
		d.until("window.old = true")
		d.keys(key)
		webtest.Await(d, d.tab, `!window.old`)
	}
	d.open("/")
	leave(kb.F4)
	d.keys("陈测一")
	d.tabTo("[name=sex]", " \t"+d.born(41))
	d.tabTo("[name=chosen]", " ")
	leave(kb.F2)
	d.keys("37.6\r128/82")
	d.tabTo("#f-complaint", "咳嗽3天\r干咳，无气促\t\t无\t无")
	d.tabTo("#f-diagnosis", "")
	d.search("jxzqgy")
	d.keys("\r")
	d.tabTo("#f-plan", "多休息，多喝水。三天不见好转请复诊。")
	for i, name := range []string{"扑热息痛", "axs", "aldp", "atft"} {
		d.tabTo(fmt.Sprintf(`[name="rx.%d.medicine"]`, i+1), "")
		if d.search(name); i == 3 {
			shows(d.T, d.text("[role=option]"), "库存 50 盒", "5.20", "!#")
			d.inspect("visit-medicine-search")
		}
		d.keys("\r")
	}
	d.untilText(".visit-bar", "30.80")
	d.inView(`#f-complaint`, `[name="rx.1.medicine"]`, `[name="rx.4.medicine"]`, ".visit-bar [data-total]", saveButton)
	d.inspect("visit")
	leave(kb.F2)
	d.inView(".visit-orders tbody tr:nth-child(4)", signButton)
	d.inspect("visit-sign")
	d.signAndPay("four", "30.80", func(button string) { leave(map[string]string{signButton: "\r", payButton: kb.F8}[button]) })
	if d.clicks > 0 {
		t.Errorf("%d clicks", d.clicks)
	}
	d.orderSet()
	d.homeAndRegister()
}

// orderSet saves the visit's medicines, and takes two of them over for the next patient.
func (d *desk) orderSet() {
	d.click("#sets summary")
	d.tabTo("#f-name", "常用四种")
	d.follow(`[action="/do/visit.save-set"] button`)
	d.open("/visit/new/p1")
	d.click("[data-set]")
	if name := d.text(`[name="rx.1.medicine"]`); name != "" {
		d.Errorf("opening a set prescribes %s", name)
	}
	for range 2 {
		d.click("[data-line][aria-disabled=false]")
	}
	d.untilText(".visit-bar", "20.40")
	d.inspect("visit-set")
	d.click(`[name="rx.2.dose"]`)
	d.keys("x")
	d.follow(saveButton)
	shows(d.T, d.text(".errors"), "单次剂量", "主诉", "现病史", "诊断", "医嘱")
	d.inspect("visit-errors")
	d.open("/visit/note/" + string(d.review(line(1, "苯磺酸氨氯地平片", 5, 7)).Note))
	d.click("#sets summary")
	d.follow(`[action="/do/visit.delete-set"] button`)
	shows(d.T, d.text("#sets"), "!常用四种")
}

func (d *desk) homeAndRegister() {
	for _, lang := range []string{"", "-en"} {
		d.open("/")
		d.inspect("home-doctor" + lang)
		d.follow(`.home-start [href="/visit/register"]`)
		shows(d.T, d.text("main"), "陈测一", "J20.9", "30.80", map[string]string{"": "初诊", "-en": "First visit"}[lang])
		d.inspect("outpatient-register" + lang)
		d.open("/identity/register?visit=1")
		d.inspect("new-patient" + lang)
		d.follow(`[name=lang]`)
	}
}

// pharmacistApproves signs the review of a visit's prescription in the county.
func (c *clinic) pharmacistApproves(note care.ID) {
	c.approveFirst(func(f care.Found[chart.Prescription]) bool { return f.Value.Note == note })
}

func (c *clinic) approveFirst(wanted func(care.Found[chart.Prescription]) bool) {
	c.Settle()
	who := caretest.Staff("ph01", care.Pharmacist)
	kinds := care.AllKinds(c.services)
	signs := kinds[slices.IndexFunc(kinds, func(k care.Kind) bool { return k.Kind == chart.KindPrescription })].Signs
	review := signs[slices.IndexFunc(signs, func(s care.Signing) bool { return s.As == prescription.AsReviewer })]
	order := protocol.Order{Actor: who, Action: "test.sign", Purpose: care.ForCare}
	_, err := c.County().Model.Do(c.t.Context(), order, func(tx protocol.Tx) error {
		all, err := care.All(tx, chart.PrescriptionKind, chart.AllPrescriptions)
		if err != nil {
			return err
		}
		head := all[slices.IndexFunc(all, wanted)].Head()
		if err := review.Allows(tx, who, head); err != nil {
			return err
		}
		return review.Then(care.NewDeed(tx, who), head)
	})
	c.must(err)
	c.Settle()
}
