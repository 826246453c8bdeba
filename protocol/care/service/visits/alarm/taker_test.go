package alarm_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func (f *fixture) criticalResult(version int64) {
	f.county.Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{
		Person: anna.ID,
		Name:   "Ms anna",
		Content: diagnosticreport.Content{
			Source: "c1", Number: "1", Version: version, Category: diagnosticreport.Lab, Title: "电解质", Issued: f.Now(),
			Issuer: "县医院", Reviewer: "d77", Status: diagnosticreport.Final,
			Items: []diagnosticreport.Item{{Code: "2823-3", Name: "钾", Value: "7.1", Unit: "mmol/L", Flag: "HH"}},
		},
	})
	f.Settle()
}

func (f *fixture) criticalReading() {
	f.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: anna.ID, Systolic: "225", Diastolic: "130", Technique: "auscultation"})
	f.Settle()
}

func TestTakingACriticalValueOpensItsPageToTheTakerAlone(t *testing.T) {
	for _, source := range []struct {
		raise func(*fixture)
		view  protocol.ActionName
		field string
	}{
		{(*fixture).criticalReading, "exam.reading", "observation"},
		{func(f *fixture) { f.criticalResult(1) }, "report.staff", "report"},
	} {
		for _, taker := range []care.Actor{onDuty, neighbour} {
			f := newFixture(t)
			source.raise(f)
			item := f.ringing(f.county, 1)
			item.Task.Also = []protocol.Site{"v02"}
			f.county.Seed(protocol.Ref{Kind: care.KindTask, ID: item.ID}, "", item.Task)
			input, err := protocol.Encode(in{source.field: item.Task.About.ID})
			if err != nil {
				t.Fatal(err)
			}
			opens := func(who care.Actor, want bool) {
				t.Helper()
				_, err := f.county.Engine.Show(t.Context(), care.Request{Actor: who, Name: source.view, Input: input})
				if opened := err == nil; opened != want {
					t.Errorf("%s as %s: %v, want it open: %t", source.view, who.ID, err, want)
				}
			}
			f.county.Do(taker, "today.take", in{"task": item.ID})
			opens(taker, true)
			opens(offDuty, false)
			f.county.Do(taker, "identity.reveal", in{"person": anna.ID, "why": "call"})
			f.county.Do(taker, "today.give-back", in{"task": item.ID})
			opens(taker, false)
		}
	}
}

func TestTheRowOfACriticalReadingLeadsToItsPage(t *testing.T) {
	f := newFixture(t)
	f.criticalReading()
	f.wait(2)
	f.wait(5)
	item := f.ringing(f.county, 1)
	firstButton := func(who care.Actor) screen.Button {
		cells := caretest.Show[*staffhome.Page](f.county, who, "today.waiting", nil).Tasks.Rows[0].Cells
		return cells[len(cells)-1].Buttons[0]
	}
	if b := firstButton(doctor); b.Href != item.Task.Path {
		t.Errorf("the patient's own doctor gets %+v", b)
	}
	b := firstButton(onDuty)
	if b.Action != "/do/today.take" || !slices.Contains(b.Fields, screen.Hidden{Name: "next", Value: item.Task.Path}) {
		t.Fatalf("a county doctor gets %+v", b)
	}
	f.county.Do(onDuty, "today.take", in{"task": item.ID})
	caretest.Show[any](f.county, onDuty, "exam.reading", in{"observation": item.Task.About.ID})
	if b := firstButton(onDuty); b.Href != item.Task.Path {
		t.Errorf("the taker gets %+v", b)
	}
}

// A lecture's post is such a record, and only the county moderates it.
func TestAnAlarmAboutAnotherRecordClosesOnThePageThatItLeadsTo(t *testing.T) {
	f := newFixture(t)
	f.storeAsReleased("post", f.Now())
	task := f.openTasks()[0]
	task.Value.About = protocol.Ref{Kind: "lecture-post", ID: "1"}
	f.station.Seed(task.Ref, anna.ID, task.Value)
	f.station.Do(doctor, "appointment.clear-alarm", in{"person": anna.ID, "finding": "已电话联系"})
	if open := f.openTasks(); len(open) > 0 {
		t.Errorf("still open: %+v", open)
	}
}

func TestANewVersionOfATakenResultWaitsAnew(t *testing.T) {
	f := newFixture(t)
	f.criticalResult(1)
	f.county.Do(doctor, "today.take", in{"task": f.ringing(f.county, 1).ID})
	f.wait(20)
	f.criticalResult(2)
	if since := f.ringing(f.station, 1).Since; !since.Equal(f.Now()) {
		t.Errorf("it has waited %v", f.Now().Sub(since))
	}
}

func TestAnAnsweredCallDoesNotSilenceTheNext(t *testing.T) {
	f := newFixture(t)
	visitor, resident := care.Actor{Role: care.Visitor, Terminal: "kiosk"}, anna
	resident.Terminal = visitor.Terminal
	for _, caller := range []care.Actor{visitor, visitor, resident, visitor} {
		f.station.Do(caller, "identity.call", nil)
		f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, 1).ID})
		f.Settle()
		f.Advance(5 * time.Second)
	}
}

func TestAKioskHasOneAnonymousAlarmForASign(t *testing.T) {
	f := newFixture(t)
	for _, flag := range []string{"RF01", "RF01"} {
		f.station.Do(care.Machine("alarm"), "alarm.at-kiosk", care.KioskDanger{Terminal: "kiosk", Flag: flag})
		f.Settle()
		f.wait(1)
	}
	f.messaged(doctorCell)
	task := f.ringing(f.station, 1).ID
	f.station.Do(doctor, "today.decide", in{"task": task, "outcome": "已到场查看，没有危险"})
	f.Settle()
	f.station.Do(doctor, "alarm.rate", in{"task": task, "verdict": "real"})
}

func TestACallBackFromAPhoneGoesToTheTownship(t *testing.T) {
	f := newFixture(t)
	f.county.Seed(care.OrganisationKind.Ref("v01"), "", care.Organisation{Type: "village", Site: "v01", Township: "c2"})
	f.county.Seed(care.StaffKind.Ref(onDuty.ID), "", care.StaffMember{Roles: []care.Role{onDuty.Role}, Organisation: "c2"})
	id := f.say(f.county, anna, "那个老地方又那样了")
	for {
		question := caretest.Show[triage.AssessmentPage](f.county, anna, "triage.assessment", in{"id": id}).Pending.Question
		if question == "" {
			break
		}
		f.county.Do(anna, "triage.answer", in{"id": id, "question": question, "value": "no"})
	}
	for want, who := range []care.Actor{offDuty, onDuty} {
		if got := caretest.Show[int](f.county, who, "today.count", nil); got != want {
			t.Errorf("%s has %d tasks, want %d", who.ID, got, want)
		}
	}
}

func TestADangerSignRingsWithoutASignIn(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	f.county.Seed(care.ItemRef("advice"), "", care.Item{State: care.ItemOnline})
	f.county.Seed(care.OrganisationKind.Ref("v01"), "", care.Organisation{Name: "青石村卫生站", Site: "v01", Phone: "0000-1234567"})
	f.Settle()
	ask := func(d pagetest.Display, who care.Actor, text string) *pagetest.Browser {
		b := f.serve(first, d, who)
		b.Open("/advice")
		b.Fill("q", text)
		b.Press("#ask")
		f.Settle()
		return b
	}
	ask(pagetest.ElderKiosk(), care.Actor{}, swollenCalf)
	f.ringing(f.station, 0)
	ask(pagetest.ElderKiosk(), care.Actor{}, fit).Check("anonymous", "正在呼叫青石村卫生站的医生", "")

	phone := pagetest.On(care.Portal, screen.English)
	phone.Width, phone.Height = 360, 740
	b := f.serve(first, phone, doctor)
	b.Press(".alarm button")
	b.Check("taken", "", "Call the station on 0000-1234567")
	b.Press(`a[href$="/outcome"]`)
	b.Check("outcome", "", "Went to see")
	b.ChooseFirst("outcome")
	b.Press(`[action="/do/today.decide"] button`)

	f.criticalResult(1)
	f.wait(2)
	f.wait(5)
	phone.Lang = screen.Chinese
	b = f.serve(first, phone, onDuty)
	b.Press(".alarm button")
	b.Check("result", "查看电话和住址", "")
	b.Fill("note", "已电话联系", "outcome", "已联系本人，已安排就诊")
	b.Press(`[action="/do/report.handle"] button`)
	b.Await(`location.pathname == '/alarm'`)

	withoutConsent := f.station.Register("ben", care.Person{Name: "Ben"}, care.ConsentBasic)
	f.Settle()
	ask(pagetest.On(care.Phone, screen.Chinese), withoutConsent, fit)
	if got := f.ringing(f.station, 1).Task.Person; got != withoutConsent.ID {
		t.Errorf("it rings for %q", got)
	}
}
