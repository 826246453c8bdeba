package correction_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/record"
)

// answerPrompt presses a button of the only question that a patient's summary asks.
func (c *clinic) answerPrompt(note protocol.Ref, button int) {
	prompts := caretest.Show[record.NotePage](c.station, doctor, "record.note", form{"note": note.ID}).Prompts
	if len(prompts) != 1 {
		c.t.Fatalf("the summary asks %+v", prompts)
	}
	in := form{}
	for _, f := range prompts[0].Answers[button].Fields {
		in[f.Name] = f.Value
	}
	delete(in, "next")
	c.station.Do(doctor, "record.decide", in)
}

func TestConfirmedAllergyIsRefiledWithItsNote(t *testing.T) {
	c := newClinic(t)
	text := words("药疹", "无")
	text.Illness = "昨天青霉素过敏"
	note := c.station.Do(doctor, "record.write", record.Written{Person: "p1", Words: text}).About
	c.answerPrompt(note, 0)
	in := wrong(note)
	in.To, in.Answers.A0 = "p2", "remove:青霉素类"
	c.station.Do(doctor, correction.Withdraw, in)
	c.Settle()
	shows(t, c.allergies(c.county, "p1"), "!青霉素")
	shows(t, c.allergies(c.county, "p2"), "青霉素")
}

func TestAnswerInTheSummaryClosesTheReviewOfAWithdrawnNote(t *testing.T) {
	c := newClinic(t)
	withdrawn := c.note("p1", "胃炎", "青霉素过敏")
	c.station.Do(doctor, correction.Withdraw, wrong(withdrawn))
	c.answerPrompt(c.note("p1", "咽炎", "不详"), 1)
	shows(t, c.allergies(c.station, "p1"), "!青霉素")
	ref := protocol.Ref{Kind: care.KindTask, ID: "allergy-review-" + withdrawn.ID}
	if task := read[care.Task](c.station, ref); task.State != "done" {
		t.Errorf("the task is %q", task.State)
	}
	c.station.Do(doctor, "record.review-allergy", form{"note": withdrawn.ID, "words": "青霉素过敏", "decision": "keep"})
	shows(t, c.allergies(c.station, "p1"), "青霉素")
}
