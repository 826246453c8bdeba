package order_test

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
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// bookBoWith gives a county doctor a care relationship with Bo.
func (f *fixture) bookBoWith(who care.Actor) {
	f.county.Seed(protocol.Ref{Kind: appointment.KindAppointment, ID: "booking"}, bo.ID,
		&appointment.Appointment{Person: bo.ID, Doctor: who.ID, Start: f.Now(), At: f.Now()})
}

func (f *fixture) orderForBo(who care.Actor, offering string) care.ID {
	f.t.Helper()
	id := f.county.Do(who, "order.start", form{"person": bo.ID, "offering": offering}).About.ID
	for _, q := range read[order.Application](f.county, order.KindApplication, id).Answers {
		f.county.Do(who, "order.answer", form{"id": id, "question": q.Question, "reply": "no"})
	}
	f.county.Do(who, "order.submit", form{"id": id, "start": f.slot})
	f.Settle()
	return id
}

// expectAsked checks the one open task about an order that names a doctor, or for "" that there is none.
func (f *fixture) expectAsked(who care.Actor, id care.ID, want string) {
	f.t.Helper()
	f.Settle()
	var got []string
	f.county.Look(func(r protocol.Reader) error {
		all, err := care.All(r, care.TaskKind, care.TasksByAbout.For(id))
		for _, t := range all {
			if t.Value.State == "open" && t.Value.Staff == who.ID {
				got = append(got, t.Value.Words)
			}
		}
		return err
	})
	if len(got) != min(len(want), 1) || !strings.Contains(strings.Join(got, ""), want) {
		f.t.Fatalf("tasks %q, want %q", got, want)
	}
}

func TestACountyDoctorOrdersOnlyForTheirPatients(t *testing.T) {
	f := setUp(t)
	own := f.order(f.station, bo, glucose)
	f.county.StateReason(township, bo.ID)
	for _, who := range []care.Actor{doctor, township} {
		f.county.Refused("not-attending", who, "order.start", form{"person": bo.ID, "offering": xray})
		f.county.Refused("not-requester", who, "order.cancel", form{"id": own})
		if p := caretest.Show[order.Office](f.county, who, "order.person", form{"person": bo.ID}); p.Notice == nil || len(p.Forms)+len(p.Below) > 0 {
			t.Errorf("%s is offered the form, or not told why not", who.ID)
		}
	}
}

func TestNobodyCountersignsTheirOwnOrder(t *testing.T) {
	f := setUp(t)
	colleague := caretest.Staff("d09", care.CountyDoctor)
	f.county.Seed(care.StaffKind.Ref(colleague.ID), "", &care.StaffMember{Roles: []care.Role{colleague.Role}, Organisation: "c1"})
	f.bookBoWith(doctor)
	id := f.orderForBo(doctor, glucose)
	f.expectTasks(f.county, id, "colleague")
	if no, refused := protocol.AsRefusal(f.sign(doctor, id)); !refused || no.Code != "own-order" {
		t.Errorf("signing one's own order: %v", no)
	}
	f.county.Refused("own-order", doctor, "order.assess", form{"id": id, "text": "fine"})
	f.must(f.sign(colleague, id))
	f.expect(id, servicerequest.Unpaid)
	if read[care.Task](f.county, care.KindTask, "order-colleague-"+id).State != "done" {
		t.Error("the task outlasts the signature")
	}
}

func TestTheRequesterHearsWhatBecameOfAnOrder(t *testing.T) {
	f := setUp(t)
	f.bookBoWith(township)
	id := f.orderForBo(township, glucose)
	f.county.Do(township, "order.cancel", form{"id": id})
	f.expect(id, servicerequest.Cancelled)
	f.expectAsked(township, id, "")
	id = f.orderForBo(township, glucose)
	f.station.Do(bo, "order.cancel", form{"id": id})
	f.expectAsked(township, id, "已取消")
	f.county.Do(township, "order.follow-up", form{"id": id, "text": "again"})

	id = f.orderForBo(township, glucose)
	f.must(f.pay(id))
	f.event(id, order.EventAccepted)
	f.bookBoWith(doctor) // from here on only tasks admit the requester
	f.wait(5 * 24 * time.Hour)
	f.expectAsked(township, id, "没有采样记录")
	for _, step := range []struct {
		value, want string
		status      diagnosticreport.Status
	}{{"5.0", "报告已出", diagnosticreport.Final}, {"1.5", "危急值", diagnosticreport.Corrected}} {
		f.Advance(time.Hour)
		result := f.report(bo, "r", f.get(id).Number, step.value, step.status, f.Now())
		f.expectAsked(township, id, step.want)
		caretest.Show[any](f.county, township, "report.staff", form{"report": result})
		f.county.Do(township, "order.follow-up", form{"id": id, "text": "read"})
		f.expectAsked(township, id, "")
	}
}

func TestAVillageDoctorOrdersSeveralTestsAndHearsOfThem(t *testing.T) {
	f := setUp(t)
	page := caretest.Show[order.Office](f.station, village, "order.person", form{"person": bo.ID})
	if len(page.Forms) != 1 || page.Forms[0].Choices[0].Options[0].Value != glucose {
		t.Fatalf("the forms are %+v, want one for the laboratory", page.Forms)
	}
	f.station.Refused("not-offered", village, "order.start", form{"person": bo.ID})
	id := f.station.Do(village, "order.start", form{"person": bo.ID, "more": []string{glucose, liver}}).About.ID
	for _, question := range []string{"emergency", "fasting"} {
		f.station.Do(village, "order.answer", form{"id": id, "question": question, "reply": "no"})
	}
	f.station.Do(village, "order.submit", form{"id": id, "start": f.slot})
	f.expectPlaces(1)
	other := f.order(f.station, bo, "c1.11524-6")
	f.payCash(id, 6300)
	paid := caretest.Show[payment.OrderPage](f.station, bo, "payment.order", form{"order": bill(id)})
	if len(paid.Onward) == 0 || !strings.HasSuffix(paid.Onward[0].Href, string(other)) {
		t.Errorf("the receipt leads to %+v, want the unpaid order", paid.Onward)
	}

	f.event(id, order.EventCollected)
	f.wait(8 * 24 * time.Hour)
	f.expectAsked(village, id, "仍无正式报告")
	f.report(bo, "r", f.get(id).Number, "6.4", diagnosticreport.Final, f.Now())
	f.expectAsked(village, id, "报告已出")
	if n := caretest.Show[int](f.station, village, "today.count", nil); n != 1 {
		t.Errorf("the doctor has %d tasks, want 1", n)
	}
	f.station.Do(village, "order.follow-up", form{"id": id, "text": "read"})
	f.expectAsked(village, id, "")

	second := f.get(id).Requisition[1]
	f.event(second, order.EventCancelled)
	f.expectAsked(village, second, "已取消")
}

func TestTheStaffListMarksAbnormalReports(t *testing.T) {
	for value, want := range map[string]bool{"6.4": true, "5.0": false} {
		f := setUp(t)
		f.report(bo, "r", "", value, diagnosticreport.Final, f.Now())
		marks := caretest.Show[report.Desk](f.station, village, "report.desk", nil).Rows[0].Marks
		if slices.Contains(marks, screen.Mark{Kind: screen.Warn, Text: "有异常项"}) != want {
			t.Errorf("a glucose of %s has the marks %v", value, marks)
		}
	}
}

func TestACountyDoctorOrdersInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	tab := webtest.Browser(t, 800, 600)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		f := setUp(t)
		f.bookBoWith(doctor)
		note := f.county.Do(doctor, "record.write", form{
			"person": bo.ID, "complaint": "thirst", "illness": "a week", "past": "none", "allergies": "无",
			"findings": "none", "diagnosis": "thirst", "code": "R63.1", "plan": "test",
		}).About.ID
		b := f.serve(tab, pagetest.On(care.Portal, lang), doctor)
		b.Open("/visit/note/" + string(note))
		b.Press(".visit-saved [href='/order/person/bo']")
		b.Check("person", "开检查单", "Order a test")
		id := b.book(func(name, zh, en string) {
			if name == "days" { // staff have their own title
				zh, en = "开检查单", "Order a test"
			}
			if name == "confirm" { // and their own form of dates
				zh, en = "2030-01-15 08:00", "2030-01-15 08:00"
			}
			b.Check(name, zh, en)
		})
		b.Check("own", "开单医生", "Ordered by")
		if b.Has("main [href^='/signature/of/'], [action='/do/order.assess']") {
			t.Error("the requester is offered the countersignature")
		}
		f.must(f.pay(id))
		f.report(bo, "r", f.get(id).Number, "5.0", diagnosticreport.Final, f.Now())
		b.Open("/")
		b.Press("main [href^='/order/sheet/']")
		b.Check("result", "报告已出", "updated report")
		b.Fill("text", "read")
		b.do("follow-up")
		f.expectAsked(doctor, id, "")
	}
}
