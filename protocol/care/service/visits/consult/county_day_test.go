package consult_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/care/service/visits/staffhome"
)

// expectHome checks where the rows of the portal's home page lead.
func (f *fixture) expectHome(who care.Actor, want ...string) {
	f.t.Helper()
	var got []string
	for _, row := range caretest.Show[*staffhome.Page](f.county, who, "today.waiting", nil).Tasks.Rows {
		got = append(got, row.Cells[len(row.Cells)-1].Buttons[0].Href)
	}
	if !slices.Equal(got, want) {
		f.t.Errorf("the home page of %s lists %v, want %v", who.ID, got, want)
	}
}

func TestHomeListsUrgentCasesAndThenTheLongestWait(t *testing.T) {
	f := setUp(t)
	first := f.pay(f.ask(nil))
	ask := func(name care.ID, worsening bool) string {
		f.Advance(time.Minute)
		in := request(form{"person": name, "worsening": worsening})
		return "/consult/case/" + string(f.pay(f.do(f.station, f.register(name, "1960-01-01"), "consult.ask", in)))
	}
	oldest, second, urgent := "/consult/case/"+string(first), ask("bert", false), ask("cara", true)
	f.expectHome(doctor, urgent, oldest, second)
	f.expectHome(colleague)
	f.do(f.county, doctor, "consult.send", form{"case": f.accept(first), "text": "有痰吗"})
	f.do(f.county, doctor, "consult.read", form{"case": first, "entries": f.page(f.county, doctor, first).ToRead})
	f.expectHome(doctor, urgent, second, oldest)
	f.do(f.station, patient, "consult.send", form{"case": first, "text": "没有"})
	f.expectHome(doctor, urgent, oldest, second)
}

func TestMarkedMessagesGoToTheirSections(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	id := f.active()
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "夜里咳得凶不", "as": "question"})
	f.station.Refused("message-kind", patient, "consult.send", form{"case": id, "text": "还好", "as": "advice"})
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "还好"})
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "多喝水。有痰吗？"})
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "没有"})
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "把烟戒了好吗？", "as": "advice"})
	note := f.offeredNote(id, nil)
	if note["illness"] != "患者自述：咳嗽三天\n问：夜里咳得凶不\n答：还好\n问：有痰吗？\n答：没有" || note["plan"] != "多喝水。\n把烟戒了好吗？" {
		t.Errorf("the note is %q", note)
	}
}

func TestAnEmergencyReferralQuotesTheMessageThatStoppedTheCase(t *testing.T) {
	f := setUp(t)
	id := f.active()
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "现在胸口疼得厉害"})
	f.county.Look(func(r protocol.Reader) error {
		draft, err := consult.DraftReferral(r, doctor, id)
		if draft.Illness != "咳嗽三天\n现在胸口疼得厉害" {
			t.Errorf("the referral proposes %q", draft.Illness)
		}
		return err
	})
}

func TestAReturnedPrescriptionOpensItsOrderFormInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalSigned)
	r.expectHome(dispenser, "/prescription/sheet/"+string(r.rx))
	r.do(r.county, dispenser, "prescription.return", r.county.ReturnForm(r.rx, "Dose too low"))
	r.do(r.county, doctor, "consult.close", form{"case": r.id})
	r.expectHome(dispenser)
	portal := r.serve(browser, r.county, care.Portal, doctor)
	for path, label := range map[string]string{"/": "去处理", "/prescription?returned=true": "修改处方"} {
		portal.open(path)
		portal.says("Dose too low")
		portal.inspect("returned")
		portal.follow(label)
		portal.says("单次剂量")
	}
}

func TestThePharmacistsHomeOpensTheCounterInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	renewalFor(r, "c1")
	r.advance(renewalReviewed)
	portal := r.serve(browser, r.county, care.Portal, dispenser)
	portal.open("/")
	portal.says("anna")
	portal.inspect("home-pharmacist")
	portal.follow("去处理")
	portal.dispenseForCash()
	r.expectHome(dispenser)
}

func TestATestOrderedFromACaseReportsToItsDoctorInBrowser(t *testing.T) {
	online, browser := setUpBrowser(t)
	online.active()
	for _, f := range []*fixture{online, setUpTele(t).accepted().fixture} {
		f.county.Seed(care.ItemRef(order.TestItem), "", &care.Item{State: care.ItemOnline})
		f.county.Seed(protocol.Ref{Kind: servicerequest.KindOffering, ID: "c1.ecg"}, "",
			&servicerequest.Offering{Test: servicerequest.Test{Org: "c1", Code: "ECG", Name: "ECG", Category: servicerequest.ECG, Doctor: colleague.ID}})
		f.county.Seed(protocol.Ref{Kind: order.KindSchedule, ID: "c1.ecg"}, "",
			&order.Schedule{Weekdays: []string{"1"}, Times: []string{"08:00"}, Capacity: 1})
		portal := f.serve(browser, f.county, care.Portal, doctor)
		portal.open("/")
		for _, label := range []string{"去处理", "开检查单", "开检查单"} {
			portal.follow(label)
		}
		portal.says("请询问患者")
		portal.inspect("order-question")
		for _, label := range []string{"没有", "约最早的", "提交检查申请"} {
			portal.follow(label)
		}
		f.Settle()
		sheet := portal.run("return location.pathname")
		in := diagnosticreport.Incoming{Person: patient.ID, Name: "anna", Content: diagnosticreport.Content{
			Source: "c1", Issuer: "Hospital", Number: "9", Category: diagnosticreport.Exam, Service: "ECG", Title: "ECG",
			Issued: f.Now(), Status: diagnosticreport.Final, Reviewer: "r1", Items: []diagnosticreport.Item{{Code: "HR", Name: "HR", Value: "70"}},
		}}
		in.Panels = []diagnosticreport.Panel{in.AsPanel()}
		f.county.Look(func(r protocol.Reader) error {
			s, _, err := care.Read(r, servicerequest.RequestKind, care.ID(strings.TrimPrefix(sheet, "/order/sheet/")))
			in.Panels[0].Order = s.Number
			return err
		})
		f.do(f.county, care.Machine("hospital"), report.Receive, in)
		portal.open("/")
		portal.says("所开检查的报告已出")
		portal.open(sheet)
		portal.says("看报告")
	}
}

func TestHomeListsAReferralToTheDepartment(t *testing.T) {
	f := setUpTele(t)
	f.id = f.pay(f.ask(nil))
	f.must(f.step(doctor, "terminate", form{"cause": "first-visit", "text": "需要听诊"}))
	id := f.do(f.county, doctor, "referral.write", referralFrom(f.id))
	f.expectHome(colleague)
	f.must(f.signAt(f.county, doctor, referral.KindLetter, id))
	f.expectHome(colleague, "/referral/sheet/"+string(id))
}
