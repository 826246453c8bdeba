package consult_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
)

func (f *tele) told() (told bool) {
	f.station.Look(func(r protocol.Reader) (err error) {
		told, err = care.Exists(r, care.NoticeRef(consultation.CaseKind.Ref(f.id), "advised"))
		return err
	})
	return told
}

func (f *tele) patientsCases() []consult.CaseRow {
	page := caretest.Show[any](f.station, patient, "consult.mine", nil)
	return reflect.ValueOf(page).FieldByName("Rows").Interface().([]consult.CaseRow)
}

func (f *tele) patientsAdvice() string {
	page := caretest.Show[any](f.station, patient, "consult.advice", form{"case": f.id})
	var text string
	for _, panel := range reflect.ValueOf(page).FieldByName("Panels").Interface().([]*consult.Panel) {
		text += fmt.Sprint(*panel)
	}
	return text
}

func TestPatientReadsTheOpinionOnceTheVillageDoctorHasDecided(t *testing.T) {
	for kind, write := range map[protocol.Kind]func(*tele) care.ID{
		consult.KindDecision: func(f *tele) care.ID { return f.do(f.station, villageDoctor, "consult.follow-on", f.decision("plan")) },
		referral.KindLetter:  func(f *tele) care.ID { return f.do(f.station, villageDoctor, "referral.write", referralFrom(f.id)) },
	} {
		f := setUpTele(t).accepted()
		f.must(f.opine(doctor, form{"discussion": "意见不一"}), f.signOpinion(doctor))
		stranger := f.register("bert", "1960-01-01")
		f.station.Cut()
		id := write(f)
		f.station.ShowRefused("decision-needed", patient, "consult.advice", form{"case": f.id})
		if f.told() || len(f.patientsCases()) > 0 {
			t.Errorf("%s: the patient is told before the signature", kind)
		}
		f.must(f.signAt(f.station, villageDoctor, kind, id))
		if rows := f.patientsCases(); !f.told() || len(rows) != 1 || rows[0].Href != "/consult/advice/"+string(f.id) {
			t.Errorf("%s: told %t, cases %+v", kind, f.told(), rows)
		}
		advice := f.patientsAdvice()
		if !strings.Contains(advice, "County Hospital Dr d1") || !strings.Contains(advice, "加用氨氯地平") ||
			strings.Contains(advice, "意见不一") {
			t.Errorf("%s: the patient reads %s", kind, advice)
		}
		f.station.ShowRefused("not-yours", stranger, "consult.advice", form{"case": f.id})
	}
}

func TestDecisionsNoteHasTheComplaintAndACodeAndThePatientReadsItsAdvice(t *testing.T) {
	f := setUpTele(t)
	f.must(f.invite(form{"illness": "晨起头晕一个月。白天平稳。"}), f.schedule(nil), f.step(verified(doctor), "accept"))
	f.must(f.opine(doctor, nil), f.signOpinion(doctor))
	id := f.do(f.station, villageDoctor, "consult.follow-on", f.decision("plan"))
	f.must(f.signAt(f.station, villageDoctor, consult.KindDecision, id))
	f.station.Look(func(r protocol.Reader) error {
		note, _, err := care.Read(r, chart.VisitNoteKind, id)
		if note.Complaint != "晨起头晕一个月" || !strings.HasPrefix(note.Code, "I10") {
			t.Errorf("the note is %+v", note)
		}
		return err
	})
	if advice := f.patientsAdvice(); !strings.Contains(advice, "两周后复查") {
		t.Errorf("the patient reads %s", advice)
	}
}

func TestProtectedOpinionIsNotInTheNotice(t *testing.T) {
	f := setUpTele(t)
	f.must(f.invite(form{"diagnosis": "肺结核"}), f.schedule(nil), f.step(verified(doctor), "accept"))
	f.must(f.opine(doctor, nil), f.signOpinion(doctor))
	decision := f.do(f.station, villageDoctor, "consult.follow-on", f.decision("plan"))
	f.must(f.signAt(f.station, villageDoctor, consult.KindDecision, decision))
	listed := f.shown(patient, "consult.mine", nil) + strings.Join(f.notices(patient.ID), "")
	if !f.told() || strings.Contains(listed, "结核") {
		t.Errorf("told %t; the lists say %s", f.told(), listed)
	}
	if advice := f.patientsAdvice(); !strings.Contains(advice, "加用氨氯地平") {
		t.Errorf("the patient reads %s", advice)
	}
}

func TestDelegateDoesNotReadTheOpinion(t *testing.T) {
	f := setUpTele(t).advised()
	son := f.son(care.ErrandConsult, care.ErrandResults)
	decision := f.do(f.station, villageDoctor, "consult.follow-on", f.decision("plan"))
	f.must(f.signAt(f.station, villageDoctor, consult.KindDecision, decision))
	f.station.ShowRefused("not-participant", son, "consult.advice", form{"case": f.id})
	if strings.Contains(f.shown(son, "consult.mine", nil), string(f.id)) || len(f.notices(son.ID)) > 0 {
		t.Error("the delegate learns of the teleconsultation")
	}
}

func TestPrescribingAfterATeleconsultTakesOneFormAndOnePasswordInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	f, browser := setUpTele(t), webtest.Browser(t, 800, 600)
	f.county.Seed(chart.MedicineKind.Ref("amlodipine"), "", &chart.Medicine{
		Generic:     "amlodipine",
		Strength:    "5mg",
		Unit:        "mg",
		Piece:       "片",
		Each:        "5",
		Pack:        7,
		Most:        "10",
		Fen:         500,
		Ingredients: []string{"amlodipine"},
		Routes:      []string{"1"},
		Keys:        pinyin.Index("amlodipine"),
	})
	f.certify(villageDoctor)
	f.certify(doctor)
	f.drafted()
	waiting := f.pay(f.ask(nil))
	expert := f.serve(browser, f.county, care.Portal, doctor)
	expert.open("/consult/case/" + string(f.id))
	expert.inspect("tele-case")
	expert.follow("写会诊意见")
	expert.follow("保存，去签名")
	expert.typeInto("签名密码", signingPassword)
	expert.follow("签名 · 会诊意见")
	if got := expert.caseID(); got != waiting {
		t.Errorf("signing the opinion opened %s", got)
	}
	f.Settle()

	f.station.Cut()
	desk := f.serve(browser, f.station, care.Desk, villageDoctor)
	desk.open("/consult/case/" + string(f.id))
	outside := chart.MedicationStatement{Person: patient.ID, Name: "依那普利", Until: "2199-12-31", At: f.Now()}
	f.station.Seed(chart.MedicationStatementKind.Ref("outside"), patient.ID, &outside)
	desk.follow("开具新处方")
	desk.run(`document.querySelector('[name="rx.stop"]').click(); return ''`)
	desk.inspect("tele-order")
	for name, value := range map[string]string{
		"findings": "心律齐", "allergies": "无", "diagnosis": "原发性高血压",
		"rx.1.medicine": "amlodipine", "rx.1.dose": "5", "rx.1.often": "qd", "rx.1.days": "7", "rx.1.route": "1",
	} {
		desk.fill(name, value)
	}
	desk.follow("保存并核对")
	desk.inspect("tele-sign")
	desk.until("!document.querySelector('main').innerText.includes('会诊后处理 开具新处方')")
	note := desk.caseID()
	if f.expectTasks(1); f.told() {
		t.Error("the patient is told before the signature")
	}
	desk.typeInto("签名密码", signingPassword)
	desk.follow("会诊后处理")
	desk.says("本次接诊已签名")
	f.expectTasks(0)

	kiosk := f.serve(browser, f.station, care.Kiosk, patient)
	kiosk.open("/record/read/" + string(note))
	kiosk.says("Dr d1")
	kiosk.says("停用依那普利")
	if strings.Contains(kiosk.run("return document.body.innerText"), string(f.id)) {
		t.Error("the note shows a record ID")
	}
	kiosk.open("/consult/mine")
	kiosk.follow("基层医院会诊")
	kiosk.inspect("tele-advice")
	kiosk.until("document.querySelector('main a[href=\"/record/read/" + string(note) + "\"]')")
	kiosk.follow("评价这次会诊")
	kiosk.follow("还行")
	webtest.Clean(t, kiosk.tab)

	f.station.Restore()
	f.Settle()
	written := (&renewal{fixture: f.fixture, id: note}).prescriptionsOfCase()
	if len(written) != 1 || !strings.HasPrefix(written[0].Value.Code, "I10") {
		t.Fatalf("prescribed %+v", written)
	}
	f.expectSigned(chart.VisitNoteKind.Ref(note), protocol.Ref{Kind: consult.KindDecision, ID: note}, chart.PrescriptionKind.Ref(written[0].Ref.ID))
}

func TestChangingThePlanAfterATeleconsultStopsAMedicineInBrowser(t *testing.T) {
	f, browser := setUpTele(t), webtest.Browser(t, 800, 600)
	f.certify(villageDoctor)
	f.advised().station.Cut()
	outside := chart.MedicationStatement{Person: patient.ID, Name: "二甲双胍", Until: "2199-12-31", At: f.Now()}
	f.station.Seed(chart.MedicationStatementKind.Ref("outside"), patient.ID, &outside)
	desk := f.serve(browser, f.station, care.Desk, villageDoctor)
	desk.open("/consult/case/" + string(f.id))
	desk.follow("调整治疗方案")
	desk.run(`document.querySelector('[name="rx.stop"]').click(); return ''`)
	desk.submitWith("保存并核对", "findings", "心律齐", "allergies", "无")
	desk.typeInto("签名密码", signingPassword)
	desk.follow("会诊后处理")
	desk.says("本次接诊已签名")
	f.expectTasks(0)
	f.station.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, patient.ID)
		if len(s.Medicines) > 0 || len(s.Ended) != 1 {
			t.Errorf("in use %+v, ended %+v", s.Medicines, s.Ended)
		}
		return err
	})
	desk.open("/consult/decision/" + string(desk.caseID()))
	desk.says("调整治疗方案")
}
