package alarm_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/serviceregistry"
)

func TestConforms(t *testing.T) {
	s := alarm.Service(nil)
	caretest.Conform(t, s)
	caretest.SoundScreens(t, s.Screens, os.DirFS("."))
}

func TestAFitStandsApartFromAnEarlierDoubt(t *testing.T) {
	f := newFixture(t)
	f.say(f.county, anna, swollenCalf)
	f.wait(9)
	f.ringing(f.station, 0)
	f.messaged()
	doubt := f.openTasks()[0].Ref.ID

	f.say(f.county, anna, fit)
	f.wait(0)
	item := f.ringing(f.station, 1)
	if !strings.Contains(item.Sign, "抽搐") || !item.Task.Opened.Equal(f.Now()) {
		t.Errorf("the alarm says %q, since %v", item.Sign, item.Task.Opened)
	}
	f.station.Refused("closed-on-its-page", doctor, "today.decide", in{"task": item.ID, "outcome": care.CallBackOutcomes[0]})
	f.station.Do(doctor, "today.decide", in{"task": doubt, "outcome": care.CallBackOutcomes[0]})
	if open := f.openTasks(); len(open) != 1 || open[0].Ref.ID != item.ID {
		t.Errorf("open after the call-back: %+v", open)
	}
}

func TestAnUnconfirmedSignIsACallBack(t *testing.T) {
	for answer, callBacks := range map[string]int{"": 1, "unsure": 1, "no": 0} {
		f := newFixture(t)
		id := f.station.Do(anna, "triage.describe", in{"text": "上个月复查的时候说起以前的事，我经常吐血，平时饮食要注意什么"}).Asks
		if id == "" {
			t.Fatal("no question is asked")
		}
		for _, step := range []string{screening.WhoQuestion, screening.SignsQuestion} {
			f.station.Do(anna, "triage.confirm", in{"id": id, "question": step, "value": "no"})
		}
		if answer != "" {
			f.station.Do(anna, "triage.confirm", in{"id": id, "question": "now:RF06", "value": answer})
		}
		f.wait(2)
		if f.ringing(f.station, 0); len(f.openTasks()) != callBacks {
			t.Errorf("answer %q: %d tasks", answer, len(f.openTasks()))
		}
	}
}

func TestAnUnansweredFirstQuestionRings(t *testing.T) {
	f := newFixture(t)
	if f.station.Do(anna, "triage.describe", in{"text": "我怀疑他喝了农药"}).Asks == "" {
		t.Fatal("no question is asked")
	}
	f.ringing(f.station, 0)
	f.wait(2)
	f.ringing(f.station, 1)
}

func TestNewEvidenceOutlivesATakingElsewhere(t *testing.T) {
	for name, raise := range map[string]func(*fixture){
		"sign": func(f *fixture) { f.say(f.station, anna, fit) },
		"call": func(f *fixture) { f.station.Do(anna, "identity.call", nil) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			raise(f)
			f.Settle()
			f.station.Cut()
			f.Advance(time.Minute)
			raise(f)
			f.county.Do(onDuty, "today.take", in{"task": f.ringing(f.county, 1).ID})
			f.station.Restore()
			f.Settle()
			if at := f.ringing(f.county, 1).Task.LastRaised(); !at.Equal(f.Now()) {
				t.Errorf("it shows the time %v", at)
			}
		})
	}
}

func TestTheCallButtonIsAnAlarm(t *testing.T) {
	f := newFixture(t)
	visitor := care.Actor{Role: care.Visitor, Terminal: "kiosk"}
	f.station.Do(visitor, "identity.call", nil)
	f.Settle()
	f.wait(20)
	f.station.Do(visitor, "identity.call", nil)
	f.Settle()
	f.wait(5)
	f.messaged(doctorCell, doctorCell, dutyCell)
	f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, 1).ID})
	f.Settle()
	state, err := identity.State(t.Context(), f.station.Engine, "kiosk")
	if err != nil {
		t.Fatal(err)
	}
	if state.Call != identity.BellAnswered {
		t.Errorf("the kiosk shows %q", state.Call)
	}
	f.station.Do(doctor, "identity.close-call", in{"terminal": "kiosk"})
	if f.Settle(); len(board(f.station)) > 0 {
		t.Errorf("left over: %+v", board(f.station))
	}
}

func TestTheDashboardShowsTimeToTakeAndTheRealShare(t *testing.T) {
	f := newFixture(t)
	f.say(f.station, anna, swollenCalf)
	for minutes, verdict := range []alarm.Verdict{alarm.Real, alarm.False, alarm.Unrated, alarm.Real} {
		assessment := f.say(f.station, anna, fit)
		task := f.ringing(f.station, 1).ID
		f.Advance(time.Duration(minutes) * time.Minute)
		f.station.Do(doctor, "today.take", in{"task": task})
		f.Advance(10 * time.Minute)
		f.station.Do(doctor, "triage.review", in{"id": assessment, "finding": "已到场查看"})
		f.Settle()
		f.county.Refused("not-your-task", onDuty, "alarm.rate", in{"task": task, "verdict": alarm.False})
		if verdict != alarm.Unrated {
			f.station.Do(doctor, "alarm.rate", in{"task": task, "verdict": verdict})
		}
	}
	f.Settle()
	totals := dashboard.Aggregator{Store: f.county.Model, Sources: serviceregistry.DashboardSources()}
	if err := totals.CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	var got string
	for _, row := range caretest.Show[dashboard.Overview](f.county, supervisor, "dashboard.overview", nil).Details.Rows {
		got += fmt.Sprintf("%s %s;", row.Cells[0].Text, row.Cells[1].Text)
	}
	if want := "警报数 4;警报接手用时（分钟） 1.5;警报属实率 66.7%;未核实警报 1;"; !strings.Contains(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestOnlyAnotherCloserRatesATypedReading(t *testing.T) {
	for closer, asked := range map[care.Actor]bool{doctor: false, onDuty: true} {
		f := newFixture(t)
		f.criticalReading()
		site := map[care.Actor]*caretest.Site{doctor: f.station, onDuty: f.county}[closer]
		item := f.ringing(site, 1)
		site.Do(closer, "today.take", in{"task": item.ID})
		site.Do(closer, "exam.attend", in{"observation": item.Task.About.ID, "note": "已转诊"})
		f.Settle()
		if items := board(site); (len(items) == 1 && items[0].Unrated) != asked {
			t.Errorf("closed by %s, the board has %+v", closer.ID, items)
		}
	}
}
