package visit_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/host/web/webtest"
)

// insurerRemarks answers the open estimate as the connector does: the medicine is restricted, and the patient has a
// chronic cover.
func (c *clinic) insurerRemarks(note care.ID) {
	c.Settle()
	var e *billing.Estimate
	c.County().Look(func(r protocol.Reader) (err error) {
		e, err = billing.ReadEstimate(r, note)
		return err
	})
	c.County().Do(care.Machine("payment"), payment.ActClaim, payment.ClaimStep{
		Claim: payment.Claim{Number: e.ID, Step: 1, Stage: payment.ClaimEstimated},
		Answer: &billing.ClaimAnswer{
			Lines:   []billing.LineVerdict{{Code: "paracetamol", Restricted: true, Excluded: 320, Memo: "限发热"}},
			Notes:   []billing.ClaimNote{{Type: billing.ClaimWarning, Text: "本月已就诊 3 次"}},
			Covers:  []billing.ChronicCover{{Code: "M03900", Name: "高血压"}, {Code: "M00300", Name: "艾滋病"}},
			Queried: c.Now(),
		},
		Restrictions: []payment.Restriction{{Code: "XZ990000000000000000001", Applies: true}},
	})
	c.insurerEstimates(note)
}

func (c *clinic) claimTerms(note care.ID) string {
	var terms billing.ClaimTerms
	c.station.Look(func(r protocol.Reader) (err error) {
		terms, err = care.ReadOrNone(r, billing.ClaimTermsKind, care.OrderID(billing.BillKind.Ref(note)))
		return err
	})
	return fmt.Sprint(terms.Cover, terms.Indicated, terms.By)
}

func TestDoctorConfirmsCoverAndIndicationInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), true, false)
	d.quick = false
	d.insure()
	visit := func(name, number string) care.ID {
		d.open("/")
		d.newAdult(name, number)
		d.keys(password)
		d.follow(signButton)
		return care.ID(d.text(`[name=note]`))
	}
	note := visit("陈测一", sampleNumber)
	d.pharmacistApproves(note)
	d.untilText("main", "已审核")
	if d.visible("[name=indicated]") || d.visible("[name=disease]") {
		t.Error("an ordinary visit is asked about its terms")
	}
	d.follow(`[name=insure][value=ask]`)
	d.insurerRemarks(note)
	d.untilText(".checkout-pay", "待收自付 13.60 元")
	shows(t, d.text(".checkout-pay"), "医生未确认符合条件", "3.20", "限发热", "本月已就诊 3 次")
	if options := webtest.Eval[string](t, d.tab, `document.querySelector('[name=disease]').textContent`); options != "普通门诊高血压" {
		t.Errorf("the covers offered are %q", options)
	}
	d.inspectBoth("checkout-terms")

	d.click("[name=indicated]")
	d.set("[name=disease]", "M03900")
	d.follow(payButton)
	shows(t, d.text("main"), "确认有变化，请重新试算", "!已发药")
	d.follow(`[name=insure][value=ask]`)
	shows(t, d.claimTerms(note), "{M03900 高血压} [paracetamol]"+string(doctor.ID))
	d.insurerEstimates(note)
	d.untilText(".checkout-pay", "待收自付 13.60 元")
	d.follow(payButton)
	shows(t, d.text("main"), "已发药")
	d.station.Refused("cover-unknown", doctor, "prescription.checkout", map[string]any{"note": note, "insure": "ask", "disease": "M9"})

	// A later charge has an order of its own. It is offered the visit's cover until the doctor chooses another.
	d.County().Seed(billing.PriceRef("v01", "hy"), "", &billing.Price{Organisation: "v01", Code: "hy", Name: "换药", Fen: 800})
	d.Settle()
	for _, want := range []string{"M03900", "general"} {
		d.open("/visit/note/" + string(note))
		shows(t, webtest.Eval[string](t, d.tab, `document.querySelector('[name=disease]').value`), want)
		d.station.Do(doctor, "prescription.checkout", map[string]any{
			"note": note, "insure": "ask", "disease": "general", "extra": []string{"hy"},
		})
	}

	// The station knows the restriction for the next patient, without an uplink.
	d.station.Cut()
	d.cut = true
	d.down.Store(true)
	note = visit("周测二", "990101197504120034")
	d.click("[name=indicated]")
	d.follow(`[name=insure][value=later]`)
	shows(t, d.text("main")+d.claimTerms(note), "待医保结算", "{ } [paracetamol]")
}

func TestAnEstimateUnderAnotherCoverOffersOnlyANewEstimate(t *testing.T) {
	c := stockedClinic(t)
	c.insure()
	insured := care.Person{Name: "陈测一", Sex: "1", Birth: "1980-03-07"}
	insured.Document.Number = sampleNumber
	c.station.Register("p2", insured, care.ConsentBasic, care.ConsentHealth)
	c.certify()
	saved, form := c.review("person=p2&diagnosis=高血压&code=I10"), "password.text="+password
	for _, h := range saved.Signing.(*signature.Batch).Hidden {
		form += "&" + h.Name + "=" + h.Value
	}
	_, err := c.submit("signature.sign", form)
	c.must(err)
	note := saved.Note
	c.County().Seed(billing.PriceRef("v01", "hy"), "", &billing.Price{Organisation: "v01", Code: "hy", Name: "换药", Fen: 800})
	c.Settle()
	page := func() string { return c.get(care.Desk, doctor, "/visit/note/"+string(note)) }
	ask := map[string]any{"note": note, "insure": "ask", "extra": []string{"hy"}}

	c.station.Do(doctor, "prescription.checkout", ask)
	c.insurerRemarks(note)
	shows(t, page(), "这次试算是按普通门诊算的", `value="ask"`, "!待收自付", "!data-estimate", `!name="paid"`, `!value="later"`)

	mark := map[string]any{"note": note, "diagnosis": "高血压", "status": "entered-in-error"}
	c.station.Do(doctor, "record.mark-problem", mark)
	shows(t, page(), "!按普通门诊算的") // no diagnosis calls for the cover
	c.Advance(time.Second)
	mark["status"] = "active"
	c.station.Do(doctor, "record.mark-problem", mark)

	ask["disease"] = "M03900"
	c.station.Do(doctor, "prescription.checkout", ask)
	c.insurerEstimates(note)
	shows(t, page(), "待收自付 6.00 元", `value="cash"`, "!按普通门诊算的")

	c.Advance(time.Second)
	mark["status"] = "entered-in-error"
	c.station.Do(doctor, "record.mark-problem", mark)
	shows(t, page(), "不能按它的病种申报", `value="ask"`, "!待收自付", `!name="paid"`)

	// A page that was opened before the mark still sends the cover, and one opened after it general cover.
	for _, sent := range []string{"M03900", "general"} {
		ask["disease"] = sent
		c.station.Do(doctor, "prescription.checkout", ask)
		c.insurerEstimates(note)
		shows(t, c.claimTerms(note), "!M03900")

		c.Advance(time.Second)
		mark["status"] = "active"
		c.station.Do(doctor, "record.mark-problem", mark)
		shows(t, page(), "这次试算是按普通门诊算的", "!待收自付")
		ask["disease"] = "M03900"
		c.station.Do(doctor, "prescription.checkout", ask)
		c.insurerEstimates(note)
		shows(t, c.claimTerms(note), "M03900")

		c.Advance(time.Second)
		mark["status"] = "entered-in-error"
		c.station.Do(doctor, "record.mark-problem", mark)
	}

	// After the mark is undone, general cover counts only if the doctor has chosen it.
	for _, row := range []struct{ preselected, want string }{{"general", "M03900"}, {"M03900", "!M03900"}} {
		ask["disease"], ask["preselected"] = "general", "general"
		c.station.Do(doctor, "prescription.checkout", ask)
		c.Advance(time.Second)
		mark["status"] = "active"
		c.station.Do(doctor, "record.mark-problem", mark)
		shows(t, page(), `name="preselected" value="M03900"`)
		ask["preselected"] = row.preselected
		c.station.Do(doctor, "prescription.checkout", ask)
		shows(t, c.claimTerms(note), row.want)

		c.Advance(time.Second)
		mark["status"] = "entered-in-error"
		c.station.Do(doctor, "record.mark-problem", mark)
	}
}

func TestACashiersCoverFollowsAMarkItsUndoAndACorrection(t *testing.T) {
	c := newStaffedClinic(t)
	insured := care.Person{Name: "王样例", Sex: "2", Birth: "1955-03-07", Home: "v01"}
	insured.Document.Number = "990101195803020024"
	c.station.Seed(care.ResidentKind.Ref("p1"), "p1", &insured)
	c.insure()
	note := c.reviewed("diagnosis=原发性高血压；急性上呼吸道感染&code=I10,J06.9" + twoPacks)
	c.charge(note, "insure=ask")
	c.insurerRemarks(note)
	c.charge(note, "insure=ask")
	c.insurerEstimates(note)
	shows(t, c.claimTerms(note), "M03900")
	stale := c.chargeForm(c.cashier, note)

	c.station.Do(doctor, "record.mark-problem", map[string]any{"note": note, "diagnosis": "原发性高血压", "status": "entered-in-error"})
	c.post(c.cashier, stale+"&paid=cash", "estimate-stale")
	shows(t, c.get(care.Desk, c.cashier, "/prescription/charge/"+string(note)), "自付金额有变化")
	c.scanCashiersViews([]care.ID{"p1", note}, "高血压", "I10")
	c.charge(note, "insure=ask")
	c.insurerEstimates(note)
	shows(t, c.claimTerms(note), "!M03900")
	stale = c.chargeForm(c.cashier, note)

	c.Advance(time.Second)
	c.station.Do(doctor, "record.mark-problem", map[string]any{"note": note, "diagnosis": "原发性高血压", "status": "active"})
	c.post(c.cashier, stale+"&paid=cash", "estimate-stale")
	c.charge(note, "insure=ask")
	c.insurerEstimates(note)
	shows(t, c.claimTerms(note), "M03900")
	stale = c.chargeForm(c.cashier, note)

	_, err := c.submit("record.correct", "note="+string(note)+"&why=诊断写错&diagnosis=急性上呼吸道感染&code=J06.9"+
		"&complaint=咳嗽&illness=两天&past=无&allergies=无&findings=咽红&plan=休息")
	c.must(err)
	c.post(c.cashier, stale+"&paid=cash", "estimate-stale")
	c.charge(note, "insure=ask")
	shows(t, c.claimTerms(note), "!M03900")
}

func TestTheCoverThatMatchesTheDiagnosisIsPreselectedInBrowser(t *testing.T) {
	d := openDesk(t, webtest.Browser(t, 1366, 768), true, false)
	d.quick = false
	d.insure()
	d.open("/")
	d.newAdult("陈测一", sampleNumber)
	d.keys(password)
	d.follow(signButton)
	note := care.ID(d.text(`[name=note]`))
	d.pharmacistApproves(note)
	var visit chart.Note
	d.station.Look(func(r protocol.Reader) (err error) {
		visit, _, err = care.Read(r, chart.VisitNoteKind, note)
		return err
	})
	visit.Code = "I10"
	d.station.Seed(chart.VisitNoteKind.Ref(note), visit.Person, &visit)
	d.open("/visit/note/" + string(note))
	d.follow(`[name=insure][value=ask]`)
	d.insurerRemarks(note)

	// The page asks again by itself, under the cover that the first answer listed.
	d.until(`!!sessionStorage.repeatedEstimate && !!document.querySelector('.checkout-pay:not(:has([name=estimate]))')`)
	shows(t, webtest.Eval[string](t, d.tab, `document.querySelector('[name=disease]').value`), "M03900")
	shows(t, d.claimTerms(note), "{M03900 高血压}")
	d.insurerEstimates(note)
	d.untilText(".checkout-pay", "待收自付 13.60 元")
	shows(t, d.text(".checkout-pay"), "!按普通门诊算的")
	d.inspectBoth("checkout-cover")
	d.follow(payButton)
	shows(t, d.text("main"), "已发药")

	// Once it is settled, the order's page corrects the cover.
	d.Settle()
	var claim *billing.Payment
	d.County().Look(func(r protocol.Reader) error {
		v, err := billing.InvoiceOf(r, d.services, care.OrderID(billing.BillKind.Ref(note)))
		if err == nil {
			claim = v.LastClaim()
		}
		return err
	})
	d.County().Do(care.Machine("payment"), payment.ActResult, payment.Result{
		Number: claim.Number, Method: billing.PayInsurance, State: billing.PaymentPaid, Fen: claim.Fen, Fund: 1200, Reference: "S1",
	})
	d.Settle()
	d.open(billing.OrderPath(claim.Order))
	d.click(`details:has([name=disease]) summary`)
	d.inspect("correct-cover")
	d.set("[name=disease]", "general")
	d.follow(`[action="/do/payment.correct-cover"] button`)
	shows(t, d.text("main")+d.claimTerms(note), "正在重新结算", "{ }")
}
