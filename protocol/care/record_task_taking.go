package care

import (
	"time"

	"xiangyi/protocol"
)

func takenByColleague() error { return protocol.Refuse("taken", "该事项已由同事认领") }

// TakeTask makes the actor the one person who sees to a task. Taking it over from a colleague must name them in from,
// so that two people who press at once do not both believe that it is theirs. Any doctor may take an alarm that rings
// again, and its taker thereby says that they are still with the patient. Whoever is not a doctor only attends one.
func TakeTask(d *Deed, id, from ID) error {
	t, err := TaskToHandle(d, id)
	if err != nil {
		return err
	}
	types := TaskTypesOf(d.Roster())
	if LacksFactor(d.Actor) && !types.Rings(t) {
		return FactorNeeded()
	}
	unanswered := t.AlarmAt(d.Now()).Pages
	if types.OnlyAttends(t, d.Actor.Role) {
		if !unanswered {
			return takenByColleague()
		}
		t.Attended = Attendance{By: d.Actor.ID, At: d.Now()}
		return t.takeWithCalls(d, id, types)
	}
	switch free := unanswered || types.AwaitsReview(t); {
	case free:
	case t.TakenBy == d.Actor.ID:
		return nil
	case t.TakenBy != from:
		return takenByColleague()
	}
	t.release()
	t.TakenBy, t.Taken, t.Recheck = d.Actor.ID, d.Now(), types.NeedsDoctor(t)
	t.Handovers++
	return t.takeWithCalls(d, id, types)
}

// takeWithCalls stores a take, and for an alarm also takes its patient's calls. One that is not the actor's to take
// rings on.
func (t Task) takeWithCalls(d *Deed, id ID, types TaskTypes) error {
	if err := t.writeTaking(d, id); err != nil {
		return err
	}
	if !types.NeedsDoctor(t) {
		return nil
	}
	calls, err := CallsBeside(Unmasked(d), d.Roster(), t)
	if err != nil {
		return err
	}
	for _, call := range calls {
		err := TakeTask(d, call.Ref.ID, "")
		if _, refused := protocol.AsRefusal(err); refused {
			continue
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// GiveBackTask returns a task that the actor took or attended to all its addressees.
func GiveBackTask(d *Deed, id ID) error {
	t, err := TaskToHandle(d, id)
	if err != nil {
		return err
	}
	switch {
	case t.TakenBy == d.Actor.ID:
		t.release()
		t.Handovers++
	case t.Attended.By == d.Actor.ID:
		t.Attended = Attendance{}
	case t.TakenBy == "":
		return nil
	default:
		return takenByColleague()
	}
	return t.writeTaking(d, id)
}

// TaskToHandle reads a task, and refuses unless it is open and the actor may see to it.
func TaskToHandle(d *Deed, id ID) (Task, error) {
	notYours := protocol.Refuse("not-your-task", "该事项不存在，或不由您的岗位处理")
	if !id.Valid() {
		return Task{}, notYours
	}
	t, err := ReadOrNone(d, TaskKind, id)
	if err != nil {
		return Task{}, err
	}
	types := TaskTypesOf(d.Roster())
	inbox, err := NewTaskInbox(d, types, d.Actor)
	if err != nil {
		return Task{}, err
	}
	if !inbox.MayTake(t) {
		return Task{}, notYours
	}
	if t.State != "open" {
		return Task{}, protocol.Refuse("task-closed", "该事项已办结或已有更新，请刷新页面")
	}
	return types.MigrateTake(d, t)
}

// release leaves the task with nobody.
func (t *Task) release() {
	t.TakenBy, t.Taken, t.Recheck, t.Attended = "", time.Time{}, false, Attendance{}
}

func (t Task) writeTaking(d *Deed, id ID) error {
	if t.Now {
		d.Hurry()
	}
	_, err := Write(d, TaskKind, protocol.Draft{Ref: TaskKind.Ref(id)}, &t)
	return err
}

// moveHandovers lets a move win the merge against whatever the former station takes and gives back meanwhile.
const moveHandovers = 1000

// MoveTo addresses the task to another station, where nobody has taken it.
func (t *Task) MoveTo(site protocol.Site) {
	t.Site, t.Staff = site, ""
	t.release()
	t.Handovers += moveHandovers
}
