package care

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// CallBackOutcomes are the TaskType.Outcomes of a task to ring or see a patient. Not reaching them ends nothing.
var CallBackOutcomes = []string{"已联系本人，没有危险", "已联系本人，已安排就诊", "已联系本人，已转诊或呼叫 120"}

// Urgent reports whether somebody may be in danger while a task is open.
func (types TaskTypes) Urgent(t Task) bool {
	return t.Now || t.IsAlarm() || t.IsDoubt() || types.Grade(t) > GradeRoutine
}

// Outcomes lists the decisions by which a task can be ended without a page of its own. A type that has both alarms and
// lesser tasks has such a page for its alarms.
func (types TaskTypes) Outcomes(t Task) []string {
	tt := types.Of(t)
	if tt.Lower != nil && tt.grade(t) == GradeAlarm {
		return nil
	}
	if tt.Outcomes == nil && tt.ClosedByHand && types.Urgent(t) {
		return CallBackOutcomes
	}
	return tt.Outcomes
}

// ClosesByHand reports whether 标记办结 ends a task. It never ends an urgent one.
func (types TaskTypes) ClosesByHand(t Task) bool { return types.Of(t).ClosedByHand && !types.Urgent(t) }

// DecideTask ends a task with the decision that the running action records. Its type must list the action in ClosedBy.
// An urgent task needs a person and their reason. A task that is missing or done stays as it is.
func DecideTask(d *Deed, id ID, decision string) error {
	t, err := ReadOrNone(d, TaskKind, id)
	if err != nil {
		return err
	}
	if t.State != "open" {
		return nil
	}
	types := d.taskTypes()
	if tt, declared := types.Declared(t.Reason); declared && !slices.Contains(tt.ClosedBy, d.action) {
		return fmt.Errorf("task type %s: ClosedBy lacks %q", tt.Reason, d.action)
	}
	return t.decide(d, id, decision)
}

// RecordOutcome ends a task with one of its Outcomes and any note. Without an outcome, the note is the decision.
func RecordOutcome(d *Deed, id ID, outcome, note string) error {
	t, err := TaskToHandle(d, id)
	if err != nil {
		return err
	}
	offered := d.taskTypes().Outcomes(t)
	if len(offered) == 0 {
		return closedOnItsPage(t)
	}
	if outcome != "" && !slices.Contains(offered, outcome) {
		return protocol.Refuse("outcome-unknown", "请选择处理结果").OnField("outcome")
	}
	note = strings.TrimSpace(note)
	if outcome == "" && len([]rune(note)) < 2 {
		return protocol.Refuse("outcome-missing", "请选择处理结果，或写明情况和处理").OnField("outcome")
	}
	if outcome != "" && note != "" {
		outcome += "："
	}
	return t.decide(d, id, outcome+note)
}

// MarkTaskDone is 标记办结.
func MarkTaskDone(d *Deed, id ID) error {
	t, err := TaskToHandle(d, id)
	if err != nil {
		return err
	}
	if !d.taskTypes().ClosesByHand(t) {
		return closedOnItsPage(t)
	}
	return t.decide(d, id, "done")
}

// EndTaskAtDeath closes a task whose type ClosesAtDeath, unless somebody marked it urgent.
func EndTaskAtDeath(d *Deed, id ID) error {
	t, err := ReadOrNone(d, TaskKind, id)
	if err != nil {
		return err
	}
	if t.State != "open" || t.Now || !d.taskTypes().Of(t).ClosesAtDeath {
		return nil
	}
	return t.close(d, id, EndedByDeath.Label())
}

func closedOnItsPage(t Task) error {
	return protocol.Refuse("closed-on-its-page", "该事项须在业务页面办理，办完后自动办结").Offer(t.Path)
}

func (t Task) decide(d *Deed, id ID, decision string) error {
	if !d.taskTypes().Urgent(t) {
		return t.close(d, id, decision)
	}
	if d.Actor.Role == System {
		return fmt.Errorf("task type %s: an urgent task ends by a person's decision, or by its rule", t.Reason)
	}
	if strings.TrimSpace(decision) == "" {
		return protocol.Refuse("outcome-missing", "请写明情况和处理")
	}
	return t.close(d, id, decision)
}

// taskTypes is empty for a Deed that no engine runs.
func (d *Deed) taskTypes() TaskTypes {
	if d.engine == nil {
		return nil
	}
	return d.engine.taskTypes
}
