package serviceregistry_test

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/serviceregistry"
)

// eachTaskType gives each type a visit note as its record, since that can be withdrawn.
func eachTaskType(t *testing.T, check func(t *testing.T, tt care.TaskType, about protocol.Ref)) {
	for reason, tt := range care.TaskTypesOf(serviceregistry.Services()) {
		t.Run(reason, func(t *testing.T) { check(t, tt, protocol.Ref{Kind: chart.KindVisitNote, ID: "cause"}) })
	}
}

// ruleWorld has a county and a station, where no reaction but the task rules runs.
type ruleWorld struct {
	*caretest.World
	t       *testing.T
	station *caretest.Site
}

var ruledTask = protocol.Ref{Kind: care.KindTask, ID: "task"}

var rulesOnly = sync.OnceValue(func() []care.Service {
	services := slices.Clone(serviceregistry.Services())
	for i := range services {
		services[i].Reactions = nil
	}
	return services
})

func newRuleWorld(t *testing.T) *ruleWorld {
	w := &ruleWorld{World: caretest.New(t, rulesOnly()...), t: t}
	w.station = w.Station("v01")
	return w
}

func (w *ruleWorld) open(task care.Task) {
	task.State, task.Opened, task.Person = "open", w.Now(), "p1"
	w.County().Seed(ruledTask, "p1", &task)
}

// expect takes an empty result for an open task.
func (w *ruleWorld) expect(result string) {
	w.t.Helper()
	w.Settle()
	w.County().Look(func(r protocol.Reader) error {
		task, _, err := care.Read(r, care.TaskKind, ruledTask.ID)
		if task.Result != result {
			w.t.Errorf("the task is %s with %q, want %q", task.State, task.Result, result)
		}
		return err
	})
}

func TestAWithdrawalAtAnotherSiteClosesEachRoutineTask(t *testing.T) {
	eachTaskType(t, func(t *testing.T, tt care.TaskType, about protocol.Ref) {
		task := care.Task{Reason: tt.Reason, For: tt.For[0], About: about}
		w := newRuleWorld(t)
		w.open(task)
		w.expect("") // its record is unknown
		w.station.Seed(care.RetractionRef(about), "p1", &care.Retraction{Person: "p1", About: about})
		alwaysAlarm := care.TaskTypes{tt.Reason: tt}.Grade(task) == care.GradeAlarm
		if alwaysAlarm || tt.OutlivesWithdrawal {
			w.expect("")
			return
		}
		w.expect("entered-in-error")

		w.open(task) // the task arrives last
		if got := fmt.Sprint(w.County().OutlivedTasks()); got != "[task]" {
			t.Errorf("outlived before the county reacts: %s", got)
		}
		w.expect("entered-in-error")

		task.Now = true
		w.open(task)
		w.expect("")
	})
}

func TestACancellationAtAnotherSiteClosesNeitherAnAlarmNorHistory(t *testing.T) {
	cancel := func(w *ruleWorld, raised time.Time) {
		w.County().Seed(consultation.CaseKind.Ref("case"), "p1", &consultation.Case{ID: "case", Person: "p1", State: consultation.Queued})
		w.open(care.Task{Reason: "teleconsult", For: care.Scheduler, About: consultation.CaseKind.Ref("case"), Now: true, Raised: raised})
		w.expect("")
		w.station.Seed(protocol.Ref{Kind: consultation.KindStop, ID: "case"}, "p1", &consultation.Stop{Outcome: consultation.Cancelled})
	}
	w := newRuleWorld(t)
	cancel(w, time.Time{})
	w.expect(string(consultation.Cancelled))

	w = newRuleWorld(t)
	cancel(w, w.Now())
	w.expect("")

	w = newRuleWorld(t)
	w.BeforeUpgrade(func() { cancel(w, time.Time{}) })
	w.expect("")
}

func TestAResultByRuleYieldsInAMerge(t *testing.T) {
	closed := func(result string, byRule bool) protocol.Value {
		v, err := protocol.Encode(&care.Task{State: "done", Result: result, ByRule: byRule})
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	rule, person := closed("withdrawn", true), closed("followed-up", false)
	if got, _ := care.TaskKind.Kind().Merge(rule, person); string(got) != string(person) {
		t.Errorf("the merge keeps %s", got)
	}
	if _, merged := care.TaskKind.Kind().Merge(rule, closed("returned", true)); !merged {
		t.Error("two results by rule are a conflict")
	}
}
