package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/host/web/webtest"
)

// sampleNumber is fictional: its region does not exist.
const sampleNumber = "990101198003070010"

// insure switches the national interface on, and maps all but ambroxol.
func (c *clinic) insure() {
	c.County().Do(care.Machine("setup"), payment.ActOffer, payment.Offer{National: true})
	c.County().Do(caretest.Staff("f01", care.Finance), payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{
		{Type: payment.CodeInstitution, Own: "v01", Code: "H99010100001"},
		{Type: payment.CodeStaff, Own: string(doctor.ID), Code: "D990101000001"},
		{Type: payment.CodeService, Own: "fee", Code: "990000000000001-fee"},
		{Type: payment.CodeMedicine, Own: "paracetamol", Code: "XZ990000000000000000001"},
		{Type: payment.CodeMedicine, Own: "amlodipine", Code: "XZ990000000000000000002"},
	}})
	c.Settle()
}

// insurerEstimates answers as the connector does: the fund pays 12.00.
func (c *clinic) insurerEstimates(note care.ID) {
	c.Settle()
	var e *billing.Estimate
	c.County().Look(func(r protocol.Reader) (err error) {
		e, err = billing.ReadEstimate(r, note)
		return err
	})
	c.County().Do(care.Machine("payment"), payment.ActResult, payment.Result{
		Number: e.ID, Method: billing.PayInsurance, State: billing.PaymentClosed, Cause: billing.CauseEstimated, Fen: e.Total, Fund: 1200,
	})
	c.Settle()
}

func TestTheVisitWarnsOfAClaimAndADebtAndDoesNotWaitForTheInsurer(t *testing.T) {
	c := stockedClinic(t)
	c.insure()
	note, err := c.write("")
	c.must(err)
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), "病历没有 ICD-10", `!value="ask"`)
	c.station.Do(doctor, "prescription.checkout", map[string]any{"note": note, "paid": "account"})
	shows(t, c.get(care.Desk, doctor, "/visit/new/p1"), "居民没有登记身份证号", "欠 10.00 元")

	insured := care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}
	insured.Document.Number = sampleNumber
	c.station.Register("p2", insured, care.ConsentBasic, care.ConsentHealth)
	c.certify()
	saved, form := c.review("person=p2&code=I10"), "password.text="+password
	for _, h := range saved.Signing.(*signature.Batch).Hidden {
		form += "&" + h.Name + "=" + h.Value
	}
	note = saved.Note
	_, err = c.submit("signature.sign", form)
	c.must(err)
	page := func() string { return c.get(care.Desk, doctor, "/visit/note/"+string(note)) }
	c.station.Cut()
	c.station.Do(doctor, "prescription.checkout", map[string]any{"note": note, "insure": "ask"})
	shows(t, page(), "正在向医保试算", "待确认医保", `!value="later"`, "!已记账")
	c.Advance(10 * time.Second)
	shows(t, page(), `value="later"`)
	c.station.Do(doctor, "prescription.checkout", map[string]any{"note": note, "insure": "later"})
	shows(t, page(), "待医保结算", "已记账 10.00")
}

// budget counts the clicks from the home page to medicine in hand, paid.
func (d *desk) budget(name string, most int, play func()) {
	d.open("/")
	d.clicks = 0
	play()
	if d.Logf("%s: %d clicks", name, d.clicks); d.clicks > most {
		d.Errorf("%s: want at most %d clicks", name, most)
	}
}

// newAdult writes the visit of a new patient with three medicines. The identity number gives sex and birth.
func (d *desk) newAdult(name, number string) {
	d.follow(`.home-start .primary`)
	d.keys(name)
	d.tabTo("#f-number", number)
	d.click(`[name=chosen][value^=health]`)
	d.follow(`[action="/do/identity.register"] .primary`)
	d.keys("37.6")
	d.coldNote()
	d.pick("rx.1.medicine", "乙酰")
	d.pick("rx.2.medicine", "axs")
	d.pick("rx.3.medicine", "aldp")
	d.untilText(".visit-bar", "25.60")
	shows(d.T, d.text(".visit-order"), "5.20 自费")
	d.follow(saveButton)
}

func (d *desk) inspectBoth(name string) {
	clicks := d.clicks
	for _, lang := range []string{"", "-en"} {
		d.inspect(name + lang)
		d.follow(`[name=lang]`)
	}
	d.clicks = clicks
}

func TestCheckoutBudgetsInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), true, false)
	d.quick = false
	d.insure()
	d.budget("new adult, insured", 14, func() {
		d.newAdult("陈测一", sampleNumber)
		d.keys(password)
		d.follow(signButton)
		note := care.ID(d.text(`[name=note]`))
		d.pharmacistApproves(note)
		d.untilText("main", "已审核")
		d.set("[name=why]", "kept")
		d.follow(`[name=insure][value=ask]`)
		shows(t, d.text("main"), "正在向医保试算", "!已发药")
		d.insurerEstimates(note)
		d.untilText(".checkout-pay", "待收自付 13.60 元")
		shows(t, d.text("[name=why]"), "kept")
		d.inView(payButton)
		d.inspectBoth("checkout-estimate")
		d.follow(payButton)
		shows(t, d.text("main"), "已发药", "现金（元） 13.60")
	})
	d.budget("new adult, cash", 12, func() {
		d.newAdult("周测二", "990101197504120034")
		d.signAndPay("three", "25.60", d.follow)
	})

	d.station.Cut()
	d.cut = true
	d.down.Store(true)
	d.budget("84-day renewal, uplink cut", 8, func() {
		d.search("wyl")
		d.follow("[role=option]")
		shows(t, d.text(".visit-outlook"), "审核前先发 7 天的药")
		d.keys("\t138/84")
		for range 2 {
			d.click(`[name="rx.renew"]:not(:checked)`)
		}
		d.tabTo(`[name="rx.days"]`, "84")
		d.inspect("checkout-outlook")
		d.follow(saveButton)
		d.signAndPay("interim", "15.20", d.follow)
		shows(t, d.text("[data-visit-state]"), "余药待审核")
	})
	d.station.Restore()
	d.down.Store(false)
	d.pharmacistApproves(care.ID(d.text(`[name=note]`)))
	d.open("/prescription/counter")
	d.follow(`[href^="/prescription/checkout/"]`)
	d.inspectBoth("checkout-remainder")
	d.follow(payButton)
	shows(t, d.text("main"), "已收费 57.20")

	sale := webtest.Eval[string](t, d.tab, `document.querySelector('[href^="/prescription/sale/"]').pathname`)
	d.Settle()
	d.sitAt(d.clinic, care.Portal, caretest.Staff("f01", care.Finance))
	d.open(sale)
	d.inspectBoth("checkout-finance")
	d.set("[name=pieces]", "7")
	d.set("[name=why]", "goodwill")
	d.follow(`[name=noGoods]`)
	d.Settle()
	d.untilText("#live", "待退 2.60 元")
	d.sitAt(d.clinic, care.Desk, doctor)
	d.open(sale)
	d.inspectBoth("checkout-refund")
	d.follow(`[action="/do/payment.tender"] .primary`)
	shows(t, d.text("main"), "现金（元） 69.80", "!待退")
}

func TestEntriesDoNotOutliveTheirPrescriptionInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), true, false)
	d.open("/")
	d.adultWithCold()
	d.keys(password)
	d.follow(signButton)
	d.set("[name=amount]", "2")
	d.pharmacistApproves(care.ID(d.text(`[name=note]`)))
	d.untilText("main", "已审核")
	if amount := d.text("[name=amount]"); amount != "2" {
		t.Errorf("the review changed the amount to %q", amount)
	}
	d.station.Do(doctor, "prescription.cancel", map[string]string{"prescription": d.text("[name=prescription]"), "why": "换药"})
	d.untilText(".checkout-total", "10.00")
	d.until(`document.querySelector('[name=amount]').value === ''`)
}

func TestPendingInsuranceWithoutADirectLinkOpensTheTerminalForm(t *testing.T) {
	const open, pending = `class="tender-more" open`, "医保还没有结算"
	for paid, want := range map[string][]string{
		"insurance&authorised=true":            {open, pending},
		"insurance&authorised=true&later=true": {open, pending},
		"account":                              {"!" + open, "!" + pending},
	} {
		c := stockedClinic(t)
		c.certify()
		note := c.saved("")
		c.signVisit(note)
		_, err := c.submit("prescription.checkout", "note="+string(note)+"&paid="+paid)
		c.must(err)
		c.Settle()
		var account *billing.VisitAccount
		c.station.Look(func(r protocol.Reader) (err error) {
			account, err = billing.ReadAccount(r, c.services, note)
			return err
		})
		shows(t, c.get(care.Desk, doctor, billing.OrderPath(account.Orders[0].ID)), want...)
	}
}
