package order_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/triage"
)

func TestScreens(t *testing.T) {
	caretest.SoundScreens(t, order.Service(order.Ports{}).Screens, os.DirFS("../../../records/servicerequest"))
	caretest.SoundScreens(t, order.Service(order.Ports{}).Screens, os.DirFS("."), "patterns.go")
}

func TestOfflineOrderToResult(t *testing.T) {
	f := setUp(t)
	f.station.Cut()
	id := f.order(f.station, anna, glucose)
	f.station.Do(anna, order.ActPrint, form{"id": id})
	f.station.Look(func(r protocol.Reader) error {
		slip, err := order.SlipOf(r, id)
		if !strings.Contains(slip.Level, "还没确认") || !strings.Contains(slip.Notes[1], "空腹") {
			t.Errorf("slip: %+v", slip)
		}
		return err
	})
	if f.pay(id) == nil {
		t.Error("took money for an unconfirmed slot")
	}
	f.station.Restore()
	f.expect(id, servicerequest.Unpaid)
	f.station.Cut()
	f.must(f.pay(id))
	if text := f.sheet(id).Notice.Title; text != "等医院接收" {
		t.Errorf("paid offline, the page says %s", text)
	}
	f.station.Restore()
	f.expect(id, servicerequest.Active)
	toDo := func() []triage.Step {
		return caretest.Show[triage.ToDoPage](f.station, anna, "triage.todo", form{}).Steps
	}
	if s := toDo(); len(s) != 1 || s[0].Stage != parts.StageLaboratory || !strings.Contains(s[0].Notes[1], "空腹 8") {
		t.Errorf("to-do list: %+v", s)
	}
	f.must(f.sign(doctor, id))
	if f.event(id, order.EventCollected); len(toDo()) != 0 {
		t.Error("sampling did not tick the step")
	}
	for _, step := range []struct {
		report diagnosticreport.Status
		order  servicerequest.Status
		links  int
	}{{diagnosticreport.Preliminary, servicerequest.Collected, 0}, {diagnosticreport.Final, servicerequest.Completed, 1}, {diagnosticreport.Cancelled, servicerequest.Collected, 1}} {
		f.report(anna, "r1", f.get(id).Number, "5.0", step.report, f.Now())
		if f.expect(id, step.order); len(f.sheet(id).Buttons) != step.links {
			t.Errorf("%s report: links %+v", step.report, f.sheet(id).Buttons)
		}
	}
	f.expect(f.order(f.station, anna, glucose), servicerequest.InReview) // repeated too soon
}

func TestSlotIsNeverSoldTwice(t *testing.T) {
	f := setUp(t)
	f.county.Do(doctor, "order.set-schedule", form{
		"org": "c1", "category": "laboratory", "weekdays": []string{"4"}, "times": "９：００，9:00", "capacity": 1,
	})
	f.Settle()
	f.station.Cut()
	late, twice := f.order(f.station, anna, glucose), f.order(f.station, bo, glucose)
	first := f.order(f.county, bo, glucose)
	f.station.Restore()
	if a, b := f.get(late).Cause, f.get(twice).Cause; a != "no-slot" || b != "duplicate" {
		t.Errorf("causes %q and %q", a, b)
	}
	again := form{"id": f.apply(f.county, anna, glucose), "start": f.slot}
	f.county.Refused("slot-taken", anna, "order.submit", again)
	f.station.Do(bo, "order.cancel", form{"id": first})
	f.expect(first, servicerequest.Cancelled)
	f.county.Model.SetClock(protocol.ClockState{Frozen: true})
	id := f.county.Do(anna, "order.submit", again).About.ID
	f.county.Refused("not-editable", anna, "order.submit", again)
	f.expect(id, servicerequest.Requested)
	f.county.Model.SetClock(protocol.ClockState{})
	f.wait(time.Minute)
	f.expect(id, servicerequest.Unpaid)
	f.wait(72 * time.Hour)
	f.expect(id, servicerequest.Cancelled)
}

func TestRefundUntilSampling(t *testing.T) {
	f := setUp(t)
	early, late := f.booked(anna, glucose), f.booked(bo, glucose)
	f.station.Cut()
	f.event(late, order.EventCollected)
	f.station.Do(anna, "order.cancel", form{"id": early})
	f.station.Do(bo, "order.cancel", form{"id": late})
	f.station.Restore()
	if f.expect(early, servicerequest.Cancelling); f.sheet(early).Pay.State != billing.OrderPaid {
		t.Error("refunded before the hospital agreed")
	}
	f.event(early, order.EventCancelled)
	if a, b := f.sheet(early).Pay.State, f.sheet(late).Pay.State; a != billing.OrderRefunding || b != billing.OrderPaid {
		t.Errorf("before sampling %s, after %s", a, b)
	}
	f.station.Refused("already-sampled", bo, "order.cancel", form{"id": late})
	f.event(early, order.EventCollected)
	f.expectTasks(f.county, early, "unexpected")
}

func TestConcernsReachADoctorBeforePayment(t *testing.T) {
	f := setUp(t)
	review := func(id care.ID, concern string) {
		t.Helper()
		if f.expect(id, servicerequest.InReview); !strings.Contains(strings.Join(f.get(id).Concerns, " "), concern) {
			t.Errorf("concerns %v lack %s", f.get(id).Concerns, concern)
		}
		if f.expectTasks(f.county, id, "review"); f.pay(id) == nil || f.sign(doctor, id) == nil {
			t.Error("paid or signed without an assessment")
		}
	}
	for _, reply := range []string{"pregnancy=yes", "pregnancy=unknown", "fasting=yes", "emergency=unknown"} {
		id := f.order(f.station, anna, job, reply) // the package has an X-ray
		review(id, "问卷")
		f.county.Do(doctor, "order.decline", form{"id": id, "text": "请到门诊"})
		f.expect(id, servicerequest.Cancelled)
		f.expectTasks(f.county, id)
	}
	f.station.Cut()
	f.county.Seed(protocol.Ref{Kind: care.KindPregnancy, ID: "p"}, anna.ID,
		&chart.Pregnancy{Person: anna.ID, Status: chart.PregnancyYes, Until: "2030-06-01", At: f.Now()})
	id := f.order(f.station, anna, job)
	f.station.Restore()
	review(id, "妊娠")
	review(id, "不同回答")
	if f.county.Do(doctor, "order.assess", form{"id": id, "text": "不拍胸片"}); f.sign(township, id) == nil {
		t.Error("another hospital signed")
	}
	f.must(f.sign(doctor, id))
	f.expect(id, servicerequest.Unpaid)
	f.expect(f.order(f.station, bo, xray), servicerequest.InReview) // the hospital wants to sign first
	f.register(bo, "1", "")
	review(f.order(f.station, bo, glucose), "不详")
}

func TestEmergencyAlertsTheDoctorOffline(t *testing.T) {
	f := setUp(t)
	f.station.Cut()
	id := f.apply(f.station, bo, glucose, "emergency=yes")
	if f.expectTasks(f.station, id, "emergency"); !strings.Contains(f.sheet(id).Notice.Text, "120") {
		t.Error("no emergency advice")
	}
	f.station.Refused("not-editable", bo, "order.submit", form{"id": id, "start": f.slot})
	f.station.Do(village, "order.follow-up", form{"id": id, "text": "已呼叫 120"})
	f.station.Restore()
	f.expectTasks(f.county, id)
}

func TestRefusals(t *testing.T) {
	f := setUp(t)
	f.order(f.station, anna, xray)
	for offering, code := range map[string]protocol.Code{"c1.mri": "not-offered", elder: "not-eligible", xray: "already-ordered"} {
		f.station.Refused(code, anna, "order.start", form{"person": anna.ID, "offering": offering})
	}
	id := f.station.Do(bo, "order.start", form{"person": bo.ID, "offering": glucose}).About.ID
	f.station.Refused("unanswered", bo, "order.submit", form{"id": id, "start": f.slot})
	f.station.Refused("bad-choice", bo, "order.answer", form{"id": id, "question": "fasting", "reply": "maybe"})
	all := order.SampleOfferings()
	in := all[slices.IndexFunc(all, func(o order.OfferingInput) bool { return o.Type == "employment" })]
	f.county.Refused("other-hospital", township, "order.set-offering", in)
	f.county.Refused("code-taken", doctor, "order.set-offering", in)
	for _, in.Items = range []string{"乙 肝五项", "两对半", "ＨＢｓＡｇ", "HBV-DNA", "乙型病毒性肝炎", "抗-HBc", "传染病四项", "Hepatitis B"} {
		f.county.Refused("hepatitis-b", doctor, "order.set-offering", in)
	}
	in.Items, in.Replace, in.Stopped = "HbA1c\n肝功能", true, true
	f.station.Cut()
	f.county.Do(doctor, "order.set-offering", in)
	id = f.order(f.station, bo, job)
	f.station.Restore()
	f.expect(id, servicerequest.Cancelled)
}

func TestPackageFilters(t *testing.T) {
	f := setUp(t)
	for want, in := range map[string]form{
		"c1.women": {"population": "women"}, job: {"type": "employment"}, elder: {"place": "c2"},
		elder + job: {"price": "200"}, basic: {"type": "routine", "place": "c1"}, "": {"price": "x"},
	} {
		got := ""
		for _, tile := range caretest.Show[order.Browse](f.station, anna, "order.packages", in).Tiles {
			got += strings.TrimPrefix(tile.Href, "/order/item/")
		}
		if got != want {
			t.Errorf("%v lists %q, want %q", in, got, want)
		}
	}
}

func TestCheckupWithoutAnInterface(t *testing.T) {
	f := setUp(t)
	f.report(bo, "last-year", "", "5.2", diagnosticreport.Final, f.Now().AddDate(-1, 0, 0))
	f.report(bo, "last-week", "", "7.0", diagnosticreport.Final, f.Now().AddDate(0, 0, -7))
	id := f.order(f.county, bo, elder)
	guide := func() bool { return read[care.Notice](f.county, care.KindNotice, id+".guide").SMS }
	if f.wait(25 * time.Hour); guide() {
		t.Error("the guide came two days ahead")
	}
	if f.wait(25 * time.Hour); !guide() {
		t.Error("no guide the day before")
	}
	f.wait(48 * time.Hour)
	f.expectTasks(f.county, id, "missed", "unsigned")
	f.must(f.sign(township, id))
	f.county.Do(township, "order.record", form{"id": id, "event": order.EventCollected})
	f.wait(8 * 24 * time.Hour)
	f.expectTasks(f.county, id, "no-result")
	wrong := f.report(anna, "wrong", f.get(id).Number, "5.0", diagnosticreport.Final, f.Now())
	f.expectTasks(f.county, wrong, "match")
	f.county.Refused("other-person", township, "order.link", form{"id": id, "report": wrong})
	own := f.report(bo, "now", "", "6.5", diagnosticreport.Final, f.Now())
	f.expectTasks(f.county, own, "match")
	f.expect(id, servicerequest.Collected)
	f.county.Do(township, "order.link", form{"id": id, "report": own})
	f.expect(id, servicerequest.Completed)
	f.expectTasks(f.county, own)
	s := caretest.Show[report.Sheet](f.station, bo, "report.read", form{"report": own}).Sections
	if len(s) != 2 || s[0].Lines[0].Last != "5.2 mmol/L" || s[0].Lines[0].Change != "比去年高" || s[0].Lines[0].Mark == nil {
		t.Errorf("sections: %+v", s)
	}
}

func TestDenyingAChartedDiabetesMedicineNeedsADoctor(t *testing.T) {
	for name, reviewed := range map[string]bool{"盐酸二甲双胍片": true, "甘精胰岛素注射液": true, "苯磺酸氨氯地平片": false} {
		f := setUp(t)
		f.station.Seed(chart.MedicationStatementKind.Ref("t1"), bo.ID, &chart.MedicationStatement{Person: bo.ID, Name: name, From: "2020-01-01", Until: "2099-01-01"})
		id := f.order(f.station, bo, glucose)
		f.Settle()
		if got := f.get(id); (got.Status == servicerequest.InReview) != reviewed {
			t.Errorf("with %s the order is %s: %v", name, got.Status, got.Concerns)
		}
	}
}

func TestTheChartAnswersAboutDiabetesMedicine(t *testing.T) {
	f := setUp(t)
	taking := &chart.MedicationStatement{Person: bo.ID, Name: "盐酸二甲双胍片", From: "2020-01-01", Until: "2099-01-01"}
	f.station.Seed(chart.MedicationStatementKind.Ref("t1"), bo.ID, taking)
	id := f.station.Do(bo, "order.start", form{"person": bo.ID, "offering": glucose}).About.ID
	if open := caretest.Show[order.Sheet](f.station, bo, "order.sheet", form{"id": id}).Open; len(open) != 1 {
		t.Fatalf("the form asks %+v", open)
	}
	// 都没有 on a page that still listed the question.
	f.station.Do(bo, "order.answer", form{"id": id, "question": "emergency", "reply": "no", "denied": []string{"fasting"}})
	f.station.Do(bo, "order.submit", form{"id": id, "start": f.slot})
	if got := f.get(id); got.Status != servicerequest.InReview || !slices.Equal(got.Concerns, []string{"档案里在用降糖药"}) {
		t.Errorf("the order is %s: %v", got.Status, got.Concerns)
	}
	answers := caretest.Show[order.Sheet](f.station, village, "order.sheet", form{"id": id}).Answers
	if len(answers) != 2 || answers[1].Value != "未询问；档案里在用这类药" {
		t.Errorf("the doctor reads %+v", answers)
	}
}

func TestADoctorPrintsTheNoticeInTheBrowser(t *testing.T) {
	f := setUp(t)
	id, _ := f.orderTwoForBo()
	if !slices.ContainsFunc(f.staffSheet(id).Buttons, func(b screen.Button) bool { return b.Label == "本机打印" }) {
		t.Error("the order's page does not offer it")
	}
	f.station.ShowRefused("not-requested", village, order.BrowserFile, form{"id": id})
	for earlier := range 2 {
		f.station.Do(village, order.ActPrint, form{"id": id, "browser": true})
		slip := caretest.Show[parts.Slip](f.station, village, order.BrowserFile, form{"id": id})
		if slip.QR != f.get(id).Number || slip.Copy != earlier {
			t.Errorf("after %d copies the slip is %+v", earlier, slip)
		}
	}
}
