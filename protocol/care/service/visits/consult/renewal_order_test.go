package consult_test

import (
	"crypto/rand"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

const signingPassword = "sample-key-2030"

func (f *fixture) certify(who care.Actor) {
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		f.t.Fatal(err)
	}
	salt := strings.Repeat("01", 16)
	secret := form{"text": signingPassword, "again": signingPassword, "salt": salt}
	id := f.do(f.county, who, signature.Ask, form{"seed": salt, "secret": secret})
	f.do(f.county, caretest.Staff("a1", care.Security), signature.Approve, form{"id": id})
	for range 2 { // the issuer, then the certificate
		var due []care.Request
		f.county.Look(func(r protocol.Reader) (err error) {
			due, err = signature.Registrar{Key: key, Rand: rand.Reader}.Due(r)
			return err
		})
		f.county.Run(due...)
	}
}

// requestRefill has the patient tick a medicine that the station prescribed for 30 days, and has nearly run out.
func (r *renewal) requestRefill(more ...chart.MedicationStatement) {
	r.id = r.pay(r.do(r.station, patient, "consult.renew", r.refill(more...)))
}

// refill prepares the chart for requestRefill, and gives the request.
func (r *renewal) refill(more ...chart.MedicationStatement) form {
	r.county.Seed(chart.MedicineKind.Ref("amlodipine"), "", &chart.Medicine{
		Generic:     "苯磺酸氨氯地平片",
		Strength:    "5mg",
		Unit:        "mg",
		Piece:       "片",
		Each:        "5",
		Pack:        7,
		Most:        "10",
		Fen:         500,
		Ingredients: []string{"amlodipine"},
		Routes:      []string{"1"},
		Keys:        pinyin.Index("苯磺酸氨氯地平片"),
	})
	r.Settle()
	r.visit(r.station, villageDoctor)
	line := r.line("amlodipine")
	line["days"] = 30
	r.do(r.station, villageDoctor, "prescription.compose", r.station.ChangedOrder(r.rx, form{"why": "Stable"}, line))
	r.must(r.sign(r.station, villageDoctor, prescription.AsPrescriber))
	r.must(r.sign(r.station, villageDoctor, prescription.AsOver))
	r.Advance(27 * 24 * time.Hour)
	summary := documentreference.HospitalDocument{Person: patient.ID, Diagnosis: "原发性高血压", Code: "I10"}
	in := r.basedOn("consult-document/" + r.hospitalSends("2", summary))
	var ticked []care.ID
	usual := chart.MedicationStatement{Name: "苯磺酸氨氯地平片", Because: chart.PrescriptionKind.Ref(r.rx)}
	usual.Dosage = chart.Dosage{Medicine: "amlodipine", Dose: "5", Route: "1", Often: "qd", Days: 30}
	for i, t := range append(more, usual) {
		t.Person, t.At, t.Until = patient.ID, r.Now().AddDate(0, 0, -27), r.Now().AddDate(0, 0, 2).Format(time.DateOnly)
		ticked = append(ticked, care.ID("t"+strconv.Itoa(i)))
		r.county.Seed(chart.MedicationStatementKind.Ref(ticked[i]), patient.ID, &t)
	}
	r.Settle()
	in["medicines"], in["feeling"], in["text"] = ticked, "usual", ""
	return in
}

func (r *renewal) prescriptionsOfCase() (out []care.Found[chart.Prescription]) {
	r.county.Look(func(reader protocol.Reader) error {
		all, err := care.All(reader, chart.PrescriptionKind, chart.AllPrescriptions)
		out = slices.DeleteFunc(all, func(f care.Found[chart.Prescription]) bool { return f.Value.Note != r.id })
		return err
	})
	return out
}

func TestOnlineRenewalTakesSevenClicksInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	r.requestRefill()
	r.certify(doctor)
	portal := r.serve(browser, r.county, care.Portal, doctor)
	r.do(r.county, dispenser, "prescription.stock-in",
		form{"place": "v01", "medicine": "amlodipine", "batch": "A", "expires": "2035-06-30", "packs": 12})
	clicks := 0
	click := func(label string) {
		t.Helper()
		clicks++
		portal.follow(label)
	}
	portal.open("/")
	click("去处理")
	click("实名认证并接诊")
	click("判断是否符合复诊条件")
	portal.inspect("renewal-decide")
	click("符合复诊条件，去开处方")
	portal.says("还够 3 天")
	portal.says("患者所在卫生站库存 12")
	portal.inspect("renewal-order")
	click("保存并核对")
	portal.inspect("renewal-sign")
	r.must(chromedp.Do(portal.tab, chromedp.KeyEvent(signingPassword)))
	click("开方签名 + 病历签名")
	portal.inspect("renewal-signed")
	click("结束问诊，下一位")
	if clicks > 7 {
		t.Errorf("%d clicks", clicks)
	}
	r.expect(r.id, consultation.Closed, consultation.Completed)
	written := r.prescriptionsOfCase()
	if len(written) != 1 {
		t.Fatalf("%d prescriptions", len(written))
	}
	p := written[0].Value
	if l := p.Lines[0]; l.Dose != "5" || l.Days != 30 || p.Where != prescription.Online || p.Valid != 3 {
		t.Errorf("prescribed %+v", p)
	}
	r.rx = written[0].Ref.ID
	r.must(r.sign(r.county, dispenser, prescription.AsReviewer))
	portal.open("/prescription/sheet/" + string(r.rx))
	portal.says("上次的药还够 3 天")
}

func TestChangingARenewedLineInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	r.requestRefill()
	r.certify(doctor)
	portal := r.serve(browser, r.county, care.Portal, doctor)
	portal.open("/consult/case/" + string(r.id))
	for _, label := range []string{"实名认证并接诊", "判断是否符合复诊条件", "符合复诊条件，去开处方"} {
		portal.follow(label)
	}
	r.must(chromedp.Do(portal.tab, chromedp.SendKeys(`[name="rx.days"]`, "6")))
	portal.says("· 6 天")
	portal.inspect("renewal-days")
	if text := webtest.Eval[string](t, portal.tab, `document.querySelector('.visit-order').innerText`); strings.Contains(text, "未记库存") || strings.Contains(text, "输液") {
		t.Errorf("an online order shows %s", text)
	}
	webtest.Eval[bool](t, portal.tab, `document.querySelector('[name="rx.adjust"]').click(), true`)
	portal.inspect("renewal-changed")
	webtest.Eval[string](t, portal.tab, `document.querySelector('.visit-use-dose select').value = 'bid'`)
	portal.follow("保存并核对")
	portal.says("【用药】苯磺酸氨氯地平片 5mg，今后每次 5 mg（1 片），每天 2 次")
	lines := r.prescriptionsOfCase()[0].Value.Lines
	if len(lines) != 1 || lines[0].Dose != "5" || lines[0].Often != "bid" || lines[0].Days != 6 {
		t.Errorf("prescribed %+v", lines)
	}
}

func TestRequestedMedicinesWithoutAPrescriptionFillRows(t *testing.T) {
	r := newRenewal(t, renewalDocumented)
	listed := chart.Dosage{Medicine: "omeprazole", Dose: "10", Route: "1", Often: "bid"}
	r.requestRefill(chart.MedicationStatement{Name: "omeprazole", Dosage: listed}, chart.MedicationStatement{Name: "外购的药"})
	r.accept(r.id)
	r.must(r.decide(nil))
	body := caretest.Show[any](r.county, doctor, "consult.conclude", form{"case": r.id})
	orders := reflect.ValueOf(body).FieldByName("Orders").Interface().(visit.Page).Orders.(*prescription.OrderForm)
	var rows []string
	for _, line := range orders.Lines[:2] {
		rows = append(rows, line[0].Value+"/"+line[1].Value)
	}
	if !strings.HasPrefix(rows[0], "omeprazole") || !strings.HasSuffix(rows[0], "/10") || rows[1] != "外购的药/" {
		t.Errorf("the rows are %q", rows)
	}

	// Only the save button says that the doctor asked about allergies.
	order := form{"renew": []string{orders.Renew[0].Key}, "where": "online", "valid": 3}
	err := r.try(doctor, "consult.note", conclusion(r.id), form{"diagnosis": "Hypertension", "code": "I10", "rx": order})
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "allergies-unasked" {
		t.Errorf("without the save button: %v", err)
	}
	if written := r.prescriptionsOfCase(); len(written) > 0 {
		t.Errorf("prescribed %+v", written)
	}
}

func TestAMedicineNamedOnlyInWordsArrivesTicked(t *testing.T) {
	for text, want := range map[string]bool{
		"高血压，氨氯地平快吃完了":  true,
		"氨氯地平没有了，再开一个月": true,
		"氨氯地平吃了脚肿，想换一种": false,
		"想续二甲双胍":        false,
	} {
		r := newRenewal(t, renewalDocumented)
		in := r.refill()
		delete(in, "medicines")
		in["text"] = text
		r.id = r.accept(r.pay(r.do(r.station, patient, "consult.renew", in)))
		r.must(r.decide(nil))
		body := caretest.Show[any](r.county, doctor, "consult.conclude", form{"case": r.id})
		orders := reflect.ValueOf(body).FieldByName("Orders").Interface().(visit.Page).Orders.(*prescription.OrderForm)
		if got := orders.Renew[0].Requested; got != want {
			t.Errorf("%s: ticked %t", text, got)
		}
	}
}
