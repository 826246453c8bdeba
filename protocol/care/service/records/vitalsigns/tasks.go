package vitalsigns

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// Reasons of the tasks that the service opens.
const (
	TaskAlarm  = "alarm"          // an alarming reading: go and look
	TaskAssign = "assign"         // a reading of nobody
	TaskReview = "review-reading" // a reading that the program could not assess
)

const wordsCritical = "测量值达到危急范围，请立即查看患者"

func alarmTask(observation care.ID) care.ID { return "alarm-" + observation }
func assignTask(reading care.ID) care.ID    { return "assign-" + reading }

func reviewTask(observation care.ID) care.ID { return "review-" + observation }

// reviewReasonOf says why a doctor must look at a reading that raised no alarm, or is empty.
func reviewReasonOf(o *observation.Observation, p *care.Person) string {
	switch {
	case needsPregnancy(o, p):
		return "血压偏高，孕产状态不明，请核实是否妊娠或哺乳"
	case slices.ContainsFunc(o.Values, isUninterpreted):
		return "读数中有无法解析或不可能的数值，请复核"
	case o.By == "" && isIncomplete(o): // staff have seen what they typed or assigned
		return "读数中有系统未评估的项目，请复核"
	}
	return ""
}

// handled reports whether a clinician has recorded the outcome of a reading's alarm, or of the alarm that it was joined
// to. Taking the alarm is not enough, and an alarm that this site or reader lacks counts as unhandled.
func handled(r protocol.Reader, observation care.ID) (bool, error) {
	t, err := care.ReadOrNone(r, care.TaskKind, alarmTask(observation))
	if _, refused := protocol.AsRefusal(err); refused {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if !t.Joined() {
		return hasOutcome(&t), nil
	}
	done, err := care.All(r, care.TaskKind, care.TasksByPerson.Where(string(t.Person), "done"))
	return slices.ContainsFunc(done, func(f care.Found[care.Task]) bool {
		joint := &f.Value
		covers := joint.Site == t.Site && !joint.Opened.After(t.Opened) && !joint.LastRaised().Before(t.LastRaised())
		return covers && joint.IsAlarm() && !joint.IsDoubt() && hasOutcome(joint)
	}), err
}

func hasOutcome(t *care.Task) bool {
	return t.State == "done" && t.By != "" && !t.ByRule && !t.Joined()
}

// Attend is the input of exam.attend: what was done about a reading that alarmed or needed review.
type Attend struct {
	Observation care.ID `json:"observation"`
	Note        string  `json:"note"` // what the doctor found and did
}

// Check asks for words.
func (in Attend) Check() error { return needWords("note", in.Note) }

func attend() care.Action {
	return care.Do(care.Action{
		Name: "exam.attend", Title: "处理危急读数", Roles: care.Clinicians,
		Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Attend) error {
		id := alarmTask(in.Observation)
		t, _, err := care.Read(d, care.TaskKind, id)
		if isNotFound(err) {
			id = reviewTask(in.Observation)
			t, _, err = care.Read(d, care.TaskKind, id)
		}
		if isNotFound(err) {
			return protocol.Refuse("no-alarm", "这条读数没有等待处理的警报").Offer("/exam")
		}
		if err != nil {
			return err
		}
		if t.State == "done" {
			return protocol.Refuse("already-attended", "这条读数已经有人处理了").Offer("/exam")
		}
		return care.DecideTask(d, id, strings.TrimSpace(in.Note))
	})
}
