package visit_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/diagnosticreport"
)

const twoWeekRecheck = "recheck.after=2w&recheck.what=血压、血钾"

func (c *clinic) residentsToDos() string {
	return fmt.Sprint(caretest.Show[parts.Waiting](c.station, caretest.Resident("p1"), parts.WaitingView, nil))
}

func TestRecheckIsDueUntilItIsAnswered(t *testing.T) {
	c := newClinic(t)
	c.station.Cut()
	const pressure = "vitals.systolic=132&vitals.diastolic=80"
	shows(t, fmt.Sprint(c.review(twoWeekRecheck).Content), "复查安排："+c.inDays(14)+" 血压、血钾。")
	c.Advance(day)
	c.note(pressure) // too early
	shows(t, c.doctorsTasks(), "!recheck-due")
	shows(t, c.residentsToDos(), "医生请您复查", "血压、血钾")
	c.Advance(12 * day)
	paper, err := c.fromPaper("potassium.value=4.4")
	c.must(err)
	shows(t, c.doctorsTasks(), "recheck-due")
	shows(t, c.get(care.Desk, doctor, chartPath), "/recheck/person/p1", "!复查已到期")
	c.note(pressure)
	shows(t, c.doctorsTasks()+c.residentsToDos(), "!复查")
	c.enteredInError(diagnosticreport.KindReport, paper)
	shows(t, c.doctorsTasks(), "recheck-due")
	c.station.Restore()
	c.laboratory("1", diagnosticreport.Final, diagnosticreport.Item{Code: "K", Name: "钾", Value: "4.1", Unit: "mmol/L"})
	shows(t, c.doctorsTasks(), "!recheck-due", "!conflict")
}

func TestARecheckThatFellDueWhileTheStationWasOffGetsItsTask(t *testing.T) {
	c := newClinic(t)
	c.review(twoWeekRecheck)
	c.Settle()
	c.At(c.Now().Add(200 * day).Truncate(time.Hour))
	c.Chores()
	shows(t, c.doctorsTasks(), "recheck-due")
}

func TestRecheckEnds(t *testing.T) {
	for name, end := range map[string]func(*clinic, care.ID){
		"cancelled": func(c *clinic, _ care.ID) { c.tapAnswer(c.review("").Prompts[0].Answers[1]) },
		"withdrawn": func(c *clinic, note care.ID) { c.enteredInError(chart.KindVisitNote, note) },
		"deleted":   func(c *clinic, note care.ID) { c.correctFields(note, "") },
		"moved": func(c *clinic, _ care.ID) {
			c.station.Seed(care.MoveOutKind.Ref("p1"), "p1", &care.MoveOut{Person: "p1", Out: true, At: c.Now()})
		},
		"died": func(c *clinic, _ care.ID) {
			c.County().Seed(care.ResidentKind.Ref("p1"), "p1", &care.Person{Name: "王样例", Home: "v01", Died: c.inDays(0)})
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t)
			note := c.note(twoWeekRecheck)
			c.Advance(20 * day)
			shows(t, c.doctorsTasks(), "recheck-due")
			end(c, note)
			shows(t, c.doctorsTasks(), "!recheck-due")
		})
	}
}

func TestRecheckFollowsItsNote(t *testing.T) {
	c := newClinic(t)
	note := c.note(twoWeekRecheck)
	for _, plan := range []string{"复查安排：" + c.inDays(30) + " 血脂。", "下月复查"} {
		c.correctFields(note, "plan="+plan)
		shows(t, c.residentsToDos(), c.inDays(30), "血脂")
	}
	c.note("recheck.after=1w&recheck.what=肝功&protected=true")
	shows(t, c.residentsToDos(), c.inDays(6), "!肝功")
	for _, path := range []string{chartPath, "/visit/new/p1", "/record/summary/p1"} {
		shows(t, c.get(care.Desk, doctor, path), "血脂", "!肝功")
	}
}

func TestRecheckNeedsOneFutureDay(t *testing.T) {
	c := newClinic(t)
	for fields, want := range map[string]protocol.Code{
		"recheck.what=血压":                             "recheck-when",
		"recheck.after=1w&recheck.day=" + c.inDays(3): "recheck-when",
		"recheck.day=" + c.inDays(0):                  "recheck-day",
		"recheck.day=" + c.inDays(800):                "recheck-day",
	} {
		_, err := c.write(fields)
		if no, refused := protocol.AsRefusal(err); !refused || no.Code != want {
			t.Errorf("%s: got %v, want %s", fields, err, want)
		}
	}
}

func TestRecheckWithoutANote(t *testing.T) {
	c := newClinic(t)
	c.station.Refused("recheck-when", doctor, "recheck.add", care.AboutPerson{Person: "p1"})
	c.station.Do(doctor, "recheck.add", map[string]any{"person": "p1", "recheck": chart.RecheckInput{After: "1w"}})
	shows(t, fmt.Sprint(caretest.Show[any](c.station, doctor, "recheck.person", care.AboutPerson{Person: "p1"})), "石医生")
	shows(t, fmt.Sprint(caretest.Show[any](c.station, caretest.Resident("p1"), "recheck.mine", nil)), c.inDays(7))
	c.Advance(6 * day)
	c.note("collector=王小样，儿子&findings=")
	shows(t, c.doctorsTasks(), "recheck-due")
	c.note("")
	shows(t, c.doctorsTasks(), "!recheck-due")
}

func TestARecheckIsMoved(t *testing.T) {
	c := newClinic(t)
	c.note("recheck.after=3d&recheck.what=血钾")
	entry := c.facts("p1").Summary.Rechecks[0].Handle()
	shows(t, c.get(care.Desk, doctor, "/recheck/person/p1?move="+entry), `name="entry" value="`+entry, "改期：")
	_, err := c.submit("recheck.add", "person=p1&recheck.after=2w&entry="+entry)
	c.must(err)
	if got := c.facts("p1").Summary.Rechecks; len(got) != 1 || got[0].Name != "血钾" || got[0].Until != c.inDays(14) {
		t.Errorf("the rechecks are %+v", got)
	}
}
