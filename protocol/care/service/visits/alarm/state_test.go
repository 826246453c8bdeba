package alarm_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func TestTheStateOfAnAlarmFollowsFromItsTaskAndTheTime(t *testing.T) {
	raised := time.Date(2030, 1, 1, 8, 0, 0, 0, time.UTC)
	at := func(minutes int) time.Time { return raised.Add(time.Duration(minutes) * time.Minute) }
	for _, test := range []struct {
		name                 string
		taken, attended, now int // minutes; zero: not
		pages, sounds        bool
	}{
		{"unanswered", 0, 0, 1, true, true},
		{"attended", 0, 1, 5, true, false},
		{"attended five minutes ago", 0, 1, 6, true, true},
		{"attended by a clock far ahead", 0, 600, 1, true, true},
		{"taken", 1, 0, 30, false, false},
		{"taken half an hour ago", 1, 0, 31, true, true},
		{"taken long ago, and attended", 1, 40, 41, true, false},
		{"taken by a clock a little ahead", 3, 0, 1, false, false},
		{"taken by a clock far ahead", 600, 0, 1, true, true},
	} {
		task := care.Task{State: "open", Opened: raised}
		if test.taken > 0 {
			task.TakenBy, task.Taken, task.Recheck = doctor.ID, at(test.taken), true
		}
		if test.attended > 0 {
			task.Attended = care.Attendance{By: nurse.ID, At: at(test.attended)}
		}
		if s := task.AlarmAt(at(test.now)); s.Pages != test.pages || s.Sounds() != test.sounds {
			t.Errorf("%s: %+v", test.name, s)
		}
	}
}

func TestNewEvidenceDoesNotPostponeAnAlarmThatRingsAgain(t *testing.T) {
	f := newFixture(t)
	f.say(f.station, anna, fit)
	f.do(f.station, doctor, "today.take", in{"task": f.ringing(f.station, 1).ID})
	f.wait(31)
	f.say(f.station, anna, chestPain)
	f.wait(1)
	f.messaged(doctorCell)
}

func TestALargeCountyIsCalledInTurn(t *testing.T) {
	f, _ := raised(t)
	f.withoutPhone(onDuty.ID)
	f.withoutPhone(doctor.ID)
	var phones []string
	for i := range 70 { // more than one Change can write to
		id := care.ID(fmt.Sprintf("x%02d", i))
		phones = append(phones, fmt.Sprintf("138000001%02d", i))
		f.county.Seed(care.StaffKind.Ref(id), "", care.StaffMember{Name: string(id), Roles: care.Roles(care.CountyDoctor)})
		f.county.Do(supervisor, "alarm.set-contact", in{"staff": id, "phone": phones[i]})
	}
	f.wait(2)
	f.wait(10)
	f.messaged(phones[:40]...)
}

// takeWithoutRole writes a take that says only who and when.
func (f *fixture) takeWithoutRole(id care.ID, who care.Actor) {
	f.t.Helper()
	ref := protocol.Ref{Kind: care.KindTask, ID: id}
	order := protocol.Order{Actor: who, Action: "today.take", Lane: protocol.Urgent}
	_, err := f.station.Model.Do(f.t.Context(), order, func(tx protocol.Tx) error {
		task, _, err := care.Read(tx, care.TaskKind, ref.ID)
		if err != nil {
			return err
		}
		take := fmt.Sprintf(`{"taken_by":%q,"taken_at":%q,"handovers":1}`, who.ID, f.Now().Format(time.RFC3339))
		if err := protocol.Decode([]byte(take), &task); err != nil {
			return err
		}
		_, err = care.Write(tx, care.TaskKind, protocol.Draft{Ref: ref}, &task)
		return err
	})
	if err != nil {
		f.t.Fatal(err)
	}
}

func TestATakeWithoutARoleCountsAsItsTakers(t *testing.T) {
	f, task := raised(t)
	f.takeWithoutRole(task["task"].(care.ID), nurse)
	f.Settle()
	f.wait(2)
	f.messaged(doctorCell)
	f.wait(120)
	f.messaged(doctorCell, doctorCell, dutyCell)
	f.do(f.county, onDuty, "today.take", task)
	f.ringing(f.station, 0)

	f, task = raised(t)
	f.takeWithoutRole(task["task"].(care.ID), doctor)
	f.Settle()
	f.wait(29)
	f.messaged()
	f.wait(1)
	f.wait(2)
	f.messaged(doctorCell)
}

func TestATakeWithoutARoleThatArrivesLateStillExpires(t *testing.T) {
	f := newFixture(t)
	f.station.Cut()
	f.criticalReading()
	f.takeWithoutRole(f.ringing(f.station, 1).ID, doctor)
	f.wait(180)
	f.station.Restore()
	f.Settle()
	f.wait(0)
	f.wait(1)
	f.messaged(doctorCell)
}

// storeTakenLongAgo leaves an alarm as an upgrade finds it: taken two days ago, and still open.
func (f *fixture) storeTakenLongAgo(id care.ID, by care.Actor) {
	f.t.Helper()
	at := f.Now().Add(-48 * time.Hour).Format(time.RFC3339)
	stored := fmt.Sprintf(`{"reason":"kiosk-danger","for":"doctor","site":"v01","about":{"kind":"terminal","id":"kiosk"},
		"words":"有人在自助机上描述了危险征象，没有登录，请马上去看。","path":"/alarm","now":true,"opened":%[1]q,"state":"open",
		"taken_by":%[2]q,"taken_at":%[1]q,"handovers":1,"alarm":{"at":%[1]q,"since":%[1]q}}`, at, by.ID)
	var task care.Task
	if err := protocol.Decode([]byte(stored), &task); err != nil {
		f.t.Fatal(err)
	}
	f.station.Seed(protocol.Ref{Kind: care.KindTask, ID: id}, "", task)
	f.Settle()
}

func TestAlarmsTakenLongAgoBecomeOneListToReview(t *testing.T) {
	f := newFixture(t)
	f.storeTakenLongAgo("by-doctor", doctor)
	f.storeTakenLongAgo("by-nurse", nurse)
	f.wait(1)
	f.wait(60)
	f.messaged()
	listed := func(at *caretest.Site, who care.Actor, want int) {
		t.Helper()
		if got := len(caretest.Show[screen.Table](at, who, "alarm.review", nil).Rows); got != want {
			t.Errorf("%s has %d alarms to review, want %d", who.ID, got, want)
		}
	}
	f.ringing(f.station, 0)
	f.ringing(f.county, 0)
	listed(f.station, doctor, 2)
	listed(f.county, onDuty, 2)
	listed(f.county, neighbour, 0)

	f.do(f.station, doctor, "today.take", in{"task": "by-nurse"})
	listed(f.station, doctor, 1)
	f.wait(30)
	f.ringing(f.station, 1)
}
