package visit_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/correction"
)

func TestAVoidTakesTheVisitsEntriesUnlessTheChartWasRight(t *testing.T) {
	for reason, stay := range map[string]bool{"wrong-patient": false, "duplicate": true} {
		c := pharmacyClinic(t)
		note := c.saved("person=p2")
		pregnancy := c.station.Do(doctor, "identity.pregnancy", values{"person": "p2", "status": chart.PregnancyYes}).About
		_, err := c.fromPaper("person=p2&egfr.value=95&egfr.unit=mL/min/1.73m²")
		c.must(err)
		c.station.Cut()
		fields := "kind=visit-note&reason=" + reason + "&id=" + string(note)
		for _, row := range c.movePage(note, "").Groups[1].Rows {
			if row.Ticked {
				fields += "&items=" + url.QueryEscape(row.Key)
			}
		}
		_, err = c.submit(correction.Withdraw, fields)
		c.must(err)
		page := c.get(care.Desk, doctor, care.RetractionPath(pregnancy))
		if got := [2]bool{c.facts("p2").EGFR.Value == 95, !strings.Contains(page, "已经作废")}; got != [2]bool{stay, stay} {
			t.Errorf("%s: the result and the pregnancy stay: %v", reason, got)
		}
	}
}

func TestAConfirmedResultFollowsItsNotesCorrection(t *testing.T) {
	for corrected, want := range map[string]float64{"eGFR 未查": 0, "eGFR 18": 0, "复查eGFR：81，尿常规正常": 81} {
		for _, moved := range []bool{false, true} {
			c := moveClinic(t)
			c.station.Cut()
			p := c.review("results=eGFR 81")
			c.tapAnswer(p.Prompts[0].Answers[0])
			note, person := p.Note, care.ID("p1")
			if moved {
				note, person = c.move(note, ""), "p2"
			}
			c.correctFields(note, "results="+corrected)
			facts := c.facts(person)
			if proposed := len(facts.Summary.ProposedResults) > 0; facts.EGFR.Value != want || proposed != (corrected == "eGFR 18") {
				t.Errorf("%s, moved %t: eGFR %v, proposed %t", corrected, moved, facts.EGFR.Value, proposed)
			}
			c.station.Restore()
			shows(t, c.doctorsTasks(), "!报告")
		}
	}
}

func TestACriticalValueInANoteIsUrgentUntilItIsAnswered(t *testing.T) {
	const asks, alarm = "note-critical", "报告带危急值"
	for name, tt := range map[string]struct {
		then func(c *clinic, note care.ID, answer func(int) care.ID)
		want []string
	}{
		"unanswered": {func(*clinic, care.ID, func(int) care.ID) {}, []string{asks}},
		"confirmed":  {func(_ *clinic, _ care.ID, answer func(int) care.ID) { answer(0) }, []string{"!" + asks, alarm}},
		"dismissed":  {func(_ *clinic, _ care.ID, answer func(int) care.ID) { answer(2) }, []string{"!" + asks}},
		"corrected":  {func(c *clinic, note care.ID, _ func(int) care.ID) { c.correctFields(note, "results=血钾 3.9") }, []string{"!" + asks}},
		"voided as not done": {func(c *clinic, note care.ID, _ func(int) care.ID) {
			c.enteredInError(chart.KindVisitNote, note)
		}, []string{"!" + asks}},
		"moved": {func(c *clinic, note care.ID, _ func(int) care.ID) { c.move(note, "") }, []string{asks}},
		"confirmed, and corrected to another critical value": {func(c *clinic, note care.ID, answer func(int) care.ID) {
			answer(0)
			c.correctFields(note, "results=血钾 7.1")
		}, []string{asks, "!" + alarm}},
		"confirmed, and withdrawn alone": {func(c *clinic, _ care.ID, answer func(int) care.ID) {
			c.enteredInError("report", answer(0))
		}, []string{asks, "!" + alarm}},
	} {
		t.Run(name, func(t *testing.T) {
			c := moveClinic(t)
			c.station.Cut()
			p := c.review("results=血钾 6.9&allergies=无")
			shows(t, c.doctorsTasks(), asks)
			tt.then(c, p.Note, func(n int) care.ID { return c.tapAnswer(p.Prompts[0].Answers[n]) })
			shows(t, c.doctorsTasks(), tt.want...)
			c.station.Restore()
			tasks := c.doctorsTasks()
			if shows(t, tasks, tt.want...); strings.Count(tasks, "\n") > 1 {
				t.Errorf("one danger has the tasks %s", tasks)
			}
		})
	}
}

func TestOrdinaryAndQuotedResultsInANoteOpenNoTask(t *testing.T) {
	c := moveClinic(t)
	c.review("results=血钾 5.6，eGFR 55&plan=血钾 6.5 以上马上转诊")
	shows(t, c.doctorsTasks(), "!note-critical")
	_, err := c.fromPaper("potassium.value=6.9")
	c.must(err)
	c.review("results=血钾 6.9")
	shows(t, c.doctorsTasks(), "!note-critical")
}

func TestACorrectionThatCrossesAMoveReachesTheRightPatientsDoctor(t *testing.T) {
	for _, correctedFirst := range []bool{true, false} {
		c := moveClinic(t)
		note := c.saved(onWrongChart + "&vitals.weight=61")
		c.Settle()
		c.station.Cut()
		correct := func() { c.correctFields(note, "findings=体重 58 kg。&allergies=无") }
		move := func() {
			c.County().Do(inspector, correction.Withdraw, values{"kind": chart.KindVisitNote, "id": note, "to": "p2"})
		}
		if correctedFirst { // the county moves what it has
			correct()
			c.Advance(time.Minute)
			move()
		} else {
			move()
			c.Advance(time.Minute)
			correct()
		}
		c.station.Restore()
		c.Settle()
		c.County().Look(func(r protocol.Reader) error {
			var open []string
			for _, role := range care.Clinicians {
				tasks, err := care.All(r, care.TaskKind, care.OpenTasksOf(role, ""))
				c.must(err)
				for _, f := range tasks {
					open = append(open, fmt.Sprint(f.Value.Reason, " ", f.Value.Person, " ", f.Value.Now, " ", f.Value.Site))
				}
			}
			if got := strings.Join(open, ";"); got != "move-follow-up p2 true v01" {
				t.Errorf("tasks: %s", got)
			}
			return nil
		})
		shows(t, c.get(care.Desk, doctor, care.RetractionPath(chart.VisitNoteKind.Ref(note))), "转移时没有带上的更正", "体重 58 kg")
	}
}

func TestAMovedVisitChargesNoSecondVisitFee(t *testing.T) {
	for paid, want := range map[string]billing.Balance{
		"cash":    {Charged: 520, Cash: 1520, ToRefund: 1000},
		"account": {Charged: 520, Owed: 520},
	} {
		c := moveClinic(t)
		c.payCash(c.saved("person=p2&allergies=无"), "")
		note := c.reviewed(onWrongChart + line(1, atorvastatin, 20, 14))
		_, err := c.submit("prescription.checkout", "paid="+paid+"&note="+string(note))
		c.must(err)
		whole := c.balanceOf(note)
		moved := c.move(note, "holder=patient")
		if got := c.balanceOf(moved); got != want || c.balanceOf(note) != (billing.Balance{}) {
			t.Errorf("%s: got %+v, want %+v", paid, got, want)
		}
		if got := c.balanceOf(c.moveTo(moved, "p1", "holder=patient")); got != whole {
			t.Errorf("%s, moved on to somebody who has paid no fee: got %+v, want %+v", paid, got, whole)
		}
	}
}
