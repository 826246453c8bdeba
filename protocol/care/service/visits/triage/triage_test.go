package triage_test

import (
	"fmt"
	"os"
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
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/care/serviceregistry"
	rules "xiangyi/protocol/triage"
)

type in = map[string]any

var (
	anna      = caretest.Resident("anna")
	doctor    = caretest.Staff("n01", care.Doctor)
	scheduler = caretest.Staff("s01", care.Scheduler)
)

// village is a station with its uplink cut, in a county that has a clinic in three days.
type village struct {
	*caretest.Site
	world   *caretest.World
	session care.ID
}

func newVillage(t *testing.T) *village {
	w := caretest.New(t, serviceregistry.Services()...)
	v, county := &village{Site: w.Station("v01"), world: w}, w.County()
	county.Run(catalogue.Initial()...)
	county.Seed(care.ItemRef(triage.Item), "", care.Item{State: care.ItemOnline})
	for _, q := range appointment.Initial() {
		if q.Name == "appointment.publish-form" || q.Name == "appointment.set-department" {
			county.Run(q)
		}
	}
	for _, route := range triage.SampleRoutes() {
		county.Do(scheduler, "triage.set-route", route)
	}
	county.Seed(care.StaffKind.Ref("d05"), "", in{"name": "Li", "roles": []care.Role{care.CountyDoctor}})
	v.session = county.Do(scheduler, "appointment.open", appointment.OpenInput{
		Doctor: "d05", Department: "c2-02", Date: w.Now().AddDate(0, 0, 3).Format(time.DateOnly),
		From: "08:30", To: "09:10", Minutes: 10, Places: 1, Fee: "10",
	}).About.ID
	v.Register(anna.ID, care.Person{Name: "Anna", Sex: "2", Birth: "1966-03-01"}, care.ConsentBasic, care.ConsentHealth)
	w.Settle()
	v.Cut()
	return v
}

func (v *village) describe(text string) care.ID {
	return v.Do(anna, "triage.describe", in{"text": text}).About.ID
}

func (v *village) page(id care.ID) triage.AssessmentPage {
	return caretest.Show[triage.AssessmentPage](v.Site, anna, "triage.assessment", in{"id": id})
}

// finish gives the listed answers, and then no.
func (v *village) finish(id care.ID, answers ...rules.Answer) triage.AssessmentPage {
	for p := v.page(id); p.Pending.Question != ""; p = v.page(id) {
		answers = append(answers, rules.No)
		v.Do(anna, "triage.answer", in{"id": id, "question": p.Pending.Question, "value": answers[0]})
		answers = answers[1:]
	}
	return v.page(id)
}

func (v *village) sync() {
	v.Restore()
	v.world.Settle()
	v.Cut()
}

func (v *village) booking() in { return in{"person": anna.ID, "slot": v.session + ".0830.1"} }

func (v *village) task() care.Task {
	return caretest.Show[[]triage.StaffEntry](v.Site, doctor, "triage.person", in{"person": anna.ID})[0].Task
}

func TestEmergencyAlertsTheDoctorAndStopsBooking(t *testing.T) {
	v := newVillage(t)
	id := v.describe("胸痛，出汗")
	if p := v.page(id); p.Flag != "RF02" || len(p.Choices.Items) > 0 || !v.task().Now {
		t.Fatalf("%+v", p)
	}
	v.Refused("red-flag", anna, "triage.choose", in{"id": id, "department": "c2-02"})
	v.sync()
	v.world.County().Refused("red-flag", anna, "appointment.book", v.booking())
	v.Do(doctor, "triage.review", in{"id": id, "finding": "误触"})
	v.sync()
	v.world.County().Do(anna, "appointment.book", v.booking())
}

func TestUnclearTextReachesADoctor(t *testing.T) {
	v := newVillage(t)
	if p := v.finish(v.describe("那个老地方又那样了")); p.Urgency == rules.SelfCare || v.task().State != "open" {
		t.Errorf("%+v", p)
	}
}

func TestUnknownWordsBesideASymptomOpenNoTask(t *testing.T) {
	v := newVillage(t)
	p := v.finish(v.describe("膝盖痛，另外那个地方老样子怪里怪气讲不来"))
	if p.Urgency != rules.Routine || !p.Alerted.IsZero() || v.task().State != "" {
		t.Errorf("%s, alerted %v, task %+v", p.Urgency, p.Alerted, v.task())
	}
}

func TestRecordsCountUnlessSwitchedOff(t *testing.T) {
	v := newVillage(t)
	y, m, d := v.world.Now().In(care.Zone).Date()
	v.world.At(time.Date(y, m, d+1, 7, 0, 0, 0, care.Zone)) // still the day before in UTC
	v.Seed(chart.VisitNoteKind.Ref("n1"), anna.ID, chart.Note{Person: anna.ID, At: v.world.Now(), NoteText: chart.NoteText{Diagnosis: "2型糖尿病"}})
	v.Seed(protocol.Ref{Kind: observation.KindObservation, ID: "o1"}, anna.ID, &observation.Observation{
		Person: anna.ID, ObservedAt: v.world.Now(), Status: observation.Final, Quality: observation.OK,
		Values: []observation.Value{{Code: "8310-5", Value: "39.2", Quality: observation.OK}},
	})
	if p := v.page(v.describe("脚上擦破了皮")); p.Cards[0].Code != "E14.5" {
		t.Errorf("with diabetes: %+v", p.Cards)
	}
	v.world.Advance(time.Minute)
	id := v.describe("有点流鼻涕")
	if p := v.finish(id); p.Urgency != rules.Urgent || !strings.Contains(fmt.Sprint(p.Reasons), "39.2") {
		t.Errorf("with a fever: %+v", p)
	}
	v.Do(anna, "triage.personalise", in{"id": id, "noRecords": true})
	for _, id := range []care.ID{id, v.describe("有点鼻塞")} {
		if p := v.finish(id); p.Urgency != rules.SelfCare {
			t.Errorf("without records: %+v", p)
		}
	}
}

func TestSelfChecks(t *testing.T) {
	v := newVillage(t)
	for want, answers := range map[rules.Urgency][]rules.Answer{
		rules.SelfCare: nil, rules.Routine: {"no", "yes"}, rules.Urgent: {"unsure"}, rules.Emergency: {"yes"},
	} {
		p := v.finish(v.Do(anna, "triage.describe", in{"check": "stroke"}).About.ID, answers...)
		if p.Urgency != want || (len(p.Choices.Items) > 0 && len(p.Cards) == 1) == (want == rules.Emergency) {
			t.Errorf("%v: %+v", answers, p)
		}
	}
}

func TestRefusals(t *testing.T) {
	v := newVillage(t)
	v.Refused("text-missing", anna, "triage.describe", in{"text": " "})
	v.Refused("text-long", anna, "triage.describe", in{"text": strings.Repeat("咳", 501)})
	v.Refused("choice-unknown", anna, "triage.describe", in{"symptom": "x"})
	id := v.describe("咳嗽")
	v.Refused("choice-unknown", anna, "triage.answer", in{"id": id, "question": "rigid", "value": "no"})
	v.Refused("choice-unknown", anna, "triage.choose", in{"id": id, "department": "c2-02"})
	son := v.Register("son", care.Person{Name: "Bo", Birth: "1990-01-01"})
	v.Refused("red-flag", son, "triage.describe", in{"text": "喝了农药"}) // although he gave no consent
	proxy := v.MayActFor(son.ID, anna.ID, care.ErrandBooking)
	if _, err := v.Try(proxy, "triage.describe", in{"id": id, "text": "有痰"}); err == nil {
		t.Error("a proxy continued her own assessment")
	}
	if own := v.Do(proxy, "triage.describe", in{"text": "有痰"}).About.ID; !v.page(own).NoRecords {
		t.Error("a proxy for bookings used her records")
	}
	for range 18 {
		v.describe("咳嗽")
	}
	v.Refused("too-many", anna, "triage.describe", in{"text": "咳嗽"})
	v.world.Advance(25 * time.Hour)
	v.Refused("expired", anna, "triage.describe", in{"id": id, "text": "有痰"})
}

func TestCarePathFollowsEvents(t *testing.T) {
	v := newVillage(t)
	county, id := v.world.County(), v.describe("反酸烧心几个月了")
	if p := v.finish(id); p.Ideal.ZH != "消化内科" || p.Choices.Items[0].Label != "内科" {
		t.Fatalf("%+v", p)
	}
	v.Do(anna, "triage.choose", in{"id": id, "department": "c2-02"})
	expect := func(want string) {
		t.Helper()
		v.sync()
		var done, open []parts.CareStage
		for _, s := range caretest.Show[triage.PathPage](v.Site, anna, "triage.path", in{"id": id}).Steps {
			if s.Done {
				done = append(done, s.Stage)
			}
		}
		for _, s := range caretest.Show[triage.ToDoPage](v.Site, anna, "triage.todo", in{}).Steps {
			open = append(open, s.Stage)
		}
		if got := fmt.Sprint(done, open); got != want {
			t.Errorf("done and to do: %s, want %s", got, want)
		}
	}
	expect("[] []")
	county.Seed(care.ItemRef(billing.PaymentItem), "", in{"state": "online"})
	booked := county.Do(anna, "appointment.book", v.booking()).About
	var visit appointment.Appointment
	county.Look(func(r protocol.Reader) (err error) {
		visit, _, err = care.Read(r, appointment.AppointmentKind, booked.ID)
		return err
	})
	expect("[booking] [clinic cashier]")
	v.Do(doctor, "payment.cash", in{"order": care.OrderID(booked), "shown": 1000})
	expect("[booking cashier] [clinic]")
	county.Seed(protocol.Ref{Kind: diagnosticreport.KindReport, ID: "r1"}, anna.ID, &diagnosticreport.Report{Person: anna.ID, Content: diagnosticreport.Content{
		Source: "c1", Version: 1, Status: diagnosticreport.Final, Reviewer: "d01", Issued: v.world.Now(),
	}})
	expect("[booking cashier] [reports clinic]")
	v.Do(anna, "report.open", in{"report": "r1"})
	expect("[booking cashier reports] [clinic]")
	v.world.Advance(5 * 24 * time.Hour)
	expect("[reports] []") // she did not go
	visit.State = appointment.Seen
	county.Seed(booked, anna.ID, &visit)
	expect("[booking clinic cashier reports] []")
}

func TestScreensHaveEnglish(t *testing.T) {
	caretest.SoundScreens(t, triage.WithVoice(nil, triage.Media{}).Screens, os.DirFS("."))
	caretest.SoundScreens(t, triage.WithVoice(nil, triage.Media{}).Screens, os.DirFS("../../../records/riskassessment"))
}

func TestExportsCarryTheAILabels(t *testing.T) {
	v := newVillage(t)
	id := v.describe("咳嗽三天")
	v.finish(id)
	file := caretest.Show[care.File](v.Site, anna, "privacy.file", in{"person": anna.ID})
	paper := caretest.Show[privacy.Paper](v.Site, anna, privacy.PaperView, in{"person": anna.ID})
	for _, export := range []string{strings.ReplaceAll(string(file.Data), `\"`, `"`), fmt.Sprint(paper)} {
		for _, label := range []string{"AI 生成的参考建议", `{"AIGC":{"Label":"1"`, fmt.Sprintf(`"ProduceID":%q`, id)} {
			if !strings.Contains(export, label) {
				t.Errorf("no %s in %s", label, export)
			}
		}
	}
}
