package visit_test

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const unsavedWords = "叫号后没有保存病历"

func threeWaiting(t *testing.T) *queueTeam {
	c := newQueueTeam(t)
	for _, person := range []string{"p1", "p2", "p3"} {
		c.do(queueNurse, "visit.check-in", "person="+person)
	}
	return c
}

func TestCallingTheNextReturnsAPatientWithoutANote(t *testing.T) {
	c := threeWaiting(t)
	expect := func(want string) {
		t.Helper()
		if got := c.queue(); got != want {
			t.Fatalf("queue %s, want %s", got, want)
		}
	}
	c.do(doctor, "visit.call-next", "")
	c.do(doctor, "visit.call", "person=p1") // 再叫一次
	c.do(c.second, "visit.call", "person=p3")
	expect("1接诊中石医生 3接诊中竹医生 2候诊中")
	c.do(doctor, "visit.call-next", "")
	expect("2接诊中石医生 3接诊中竹医生 1候诊中")
	shows(t, c.get(care.Desk, doctor, "/"), "叫过号，病历未保存")
	c.do(doctor, "record.write", "person=p2"+queueNote)
	c.do(doctor, "visit.call-next", "")
	expect("1接诊中石医生 3接诊中竹医生")
}

func TestACalledPatientWithoutANoteIsATaskOnTheNextWorkingDay(t *testing.T) {
	c := threeWaiting(t)
	tasks := func() (people []care.ID) {
		c.Chores()
		c.station.Look(func(r protocol.Reader) error {
			open, err := care.TaskType{Reason: "visit-unsaved", For: care.Roles(care.Doctor)}.List(r, "v01")
			for _, task := range open {
				people = append(people, task.Value.Person)
			}
			return err
		})
		slices.Sort(people)
		return people
	}
	c.do(doctor, "visit.call", "person=p3")
	c.do(doctor, "record.write", "person=p3"+queueNote)
	c.do(doctor, "visit.call-next", "")
	c.do(doctor, "visit.call-next", "") // p1 returns to the queue
	if got := tasks(); got != nil {
		t.Errorf("on the same day: %v", got)
	}
	c.Advance(3 * day)
	if got := tasks(); !slices.Equal(got, []care.ID{"p1", "p2"}) {
		t.Errorf("after a weekend: %v", got)
	}
	shows(t, c.get(care.Desk, doctor, "/"), unsavedWords, "/visit/new/p2", "标记办结")
	c.do(doctor, "record.write", "person=p2"+queueNote)
	if got := tasks(); !slices.Equal(got, []care.ID{"p1"}) {
		t.Errorf("after the note: %v", got)
	}
}

func TestACalledPatientWhoseNoteWasVoidedIsATaskOnTheNextDay(t *testing.T) {
	c := threeWaiting(t)
	c.do(doctor, "visit.call", "person=p1")
	c.void(c.saved(onWrongChart), "")
	c.Advance(day)
	shows(t, c.doctorsTasks(), unsavedWords)
}
