package care

import (
	"time"

	"xiangyi/protocol"
)

// TakeTask makes the actor the one person who sees to a task. Taking it over from a colleague must name them in from,
// so that two people who press at once do not both believe that it is theirs.
func TakeTask(d *Deed, id, from ID) error {
	t, err := TaskToHandle(d, id)
	if err != nil {
		return err
	}
	if t.TakenBy == d.Actor.ID {
		return nil
	}
	if t.TakenBy != "" && t.TakenBy != from {
		return protocol.Refuse("taken", "该事项已由同事认领")
	}
	return t.handOver(d, id, d.Actor.ID, d.Now())
}

// GiveBackTask returns a task that the actor took to all its addressees.
func GiveBackTask(d *Deed, id ID) error {
	t, err := TaskToHandle(d, id)
	if err != nil {
		return err
	}
	if t.TakenBy == "" {
		return nil
	}
	if t.TakenBy != d.Actor.ID {
		return protocol.Refuse("taken", "该事项已由同事认领")
	}
	return t.handOver(d, id, "", time.Time{})
}

// TaskToHandle reads a task, and refuses unless it is open and the actor may see to it.
func TaskToHandle(d *Deed, id ID) (Task, error) {
	notYours := protocol.Refuse("not-your-task", "该事项不存在，或不由您的岗位处理")
	if !id.Valid() {
		return Task{}, notYours
	}
	t, err := ReadOrNone[Task](d, taskRef(id))
	if err != nil {
		return Task{}, err
	}
	inbox, err := NewTaskInbox(d, TaskTypesOf(d.Roster()), d.Actor)
	if err != nil {
		return Task{}, err
	}
	if !inbox.MayTake(t) {
		return Task{}, notYours
	}
	if t.State != "open" {
		return Task{}, protocol.Refuse("task-closed", "该事项已办结或已有更新，请刷新页面")
	}
	return t, nil
}

func (t Task) handOver(d *Deed, id, to ID, at time.Time) error {
	if t.Now {
		d.Hurry()
	}
	t.TakenBy, t.Taken = to, at
	t.Handovers++
	_, err := Write(d, protocol.Draft{Ref: taskRef(id)}, &t)
	return err
}

// moveHandovers lets a move win the merge against whatever the former station takes and gives back meanwhile.
const moveHandovers = 1000

// MoveTo addresses the task to another station, where nobody has taken it.
func (t *Task) MoveTo(site protocol.Site) {
	t.Site, t.Staff, t.TakenBy, t.Taken = site, "", "", time.Time{}
	t.Handovers += moveHandovers
}
