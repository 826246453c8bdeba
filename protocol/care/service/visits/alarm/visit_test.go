package alarm_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/appointment"
)

func (f *fixture) takeAll() (tasks []care.ID) {
	for _, t := range f.openTasks() {
		f.station.Do(doctor, "today.take", in{"task": t.Ref.ID})
		tasks = append(tasks, t.Ref.ID)
	}
	return tasks
}

// visit writes a note, and returns the alarms that its page offers to close.
func (f *fixture) visit(who care.Actor) (offered []care.ID) {
	f.Advance(time.Minute)
	note := f.station.Do(who, "record.write", in{
		"person": anna.ID, "complaint": "头晕", "illness": "半天", "allergies": "无", "findings": "神清", "diagnosis": "高血压", "plan": "心内科就诊",
	}).About.ID
	f.Advance(time.Minute)
	for _, prompt := range caretest.Show[visit.Page](f.station, who, "visit.review", in{"note": note}).Prompts {
		for _, answer := range prompt.Answers {
			for _, field := range answer.Fields {
				if field.Name == "tasks" {
					offered = append(offered, care.ID(field.Value))
				}
			}
		}
	}
	return offered
}

func TestTheTakersVisitClosesAlarmsWithOnePress(t *testing.T) {
	f := newFixture(t)
	f.station.Cut()
	f.criticalReading()
	f.say(f.station, anna, chestPain)
	taken := f.takeAll()
	offered := f.visit(doctor)
	if len(taken) != 2 || !slices.Equal(offered, taken) {
		t.Fatalf("the visit offers %v of %v", offered, taken)
	}
	f.station.Do(doctor, "alarm.visited", in{"person": anna.ID, "tasks": offered})
	if open := f.openTasks(); len(open) > 0 {
		t.Errorf("still open: %+v", open)
	}
	f.station.Look(func(r protocol.Reader) error {
		hold, _, err := care.Read(r, appointment.AlarmKind, anna.ID)
		if hold.Cleared.IsZero() {
			t.Error("booking is still held")
		}
		return err
	})
}

func TestAVisitClosesNoAlarmThatItDidNotAttend(t *testing.T) {
	colleague := caretest.Staff("n03", care.Doctor)
	for name, story := range map[string]func(*fixture){
		"untaken":            func(f *fixture) { f.criticalReading(); f.visit(doctor) },
		"no visit":           func(f *fixture) { f.criticalReading(); f.takeAll() },
		"earlier visit":      func(f *fixture) { f.visit(doctor); f.criticalReading(); f.takeAll() },
		"colleague's visit":  func(f *fixture) { f.criticalReading(); f.takeAll(); f.visit(colleague) },
		"laboratory's value": func(f *fixture) { f.criticalResult(1); f.takeAll(); f.visit(doctor) },
		"new evidence": func(f *fixture) {
			f.say(f.station, anna, chestPain)
			f.takeAll()
			f.visit(doctor)
			f.say(f.station, anna, fit)
			f.takeAll()
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			story(f)
			open := f.openTasks()
			if len(open) == 0 {
				t.Fatal("no alarm is open")
			}
			for _, task := range open {
				f.station.Refused("task-closed", doctor, "alarm.visited", in{"person": anna.ID, "tasks": []care.ID{task.Ref.ID}})
			}
		})
	}
}
