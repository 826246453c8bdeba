package serviceregistry_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/care/serviceregistry"
)

// TestAnUrgentTaskEndsOnlyByARecordedDecision presses every control of the task list on an urgent task of each type.
func TestAnUrgentTaskEndsOnlyByARecordedDecision(t *testing.T) {
	types := care.TaskTypesOf(serviceregistry.Services())
	eachTaskType(t, func(t *testing.T, tt care.TaskType, about protocol.Ref) {
		w := newRuleWorld(t)
		task := care.Task{Reason: tt.Reason, For: tt.For[0], About: about, Now: true}
		w.open(task)
		county, who := w.County(), caretest.Staff("addressee", task.For)
		id := staffhome.TaskInput{Task: ruledTask.ID}

		county.Do(who, "today.take", id)
		county.Refused("closed-on-its-page", who, "today.close", id)
		county.Do(who, "today.give-back", id)
		w.expect("")

		outcomes := types.Outcomes(task)
		if len(outcomes) == 0 {
			county.Refused("closed-on-its-page", who, "today.decide", staffhome.OutcomeInput{Task: id.Task, Note: "已办"})
			w.expect("")
			return
		}
		county.Refused("outcome-missing", who, "today.decide", staffhome.OutcomeInput{Task: id.Task})
		county.Refused("outcome-missing", who, "today.decide", staffhome.OutcomeInput{Task: id.Task, Outcome: "其他", Note: " "})
		county.Refused("outcome-unknown", who, "today.decide", staffhome.OutcomeInput{Task: id.Task, Outcome: "done"})
		w.expect("")
		county.Do(who, "today.decide", staffhome.OutcomeInput{Task: id.Task, Outcome: outcomes[0], Note: "家属在旁"})
		w.expect(outcomes[0] + "：家属在旁")
	})
}
