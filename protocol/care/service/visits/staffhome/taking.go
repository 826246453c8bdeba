package staffhome

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// workers are the roles that get tasks: an auditor has no actions.
var workers = care.Roles(care.CareTeam, care.Cashier, care.Scheduler, care.Supervisor, care.Finance, care.Operator, care.Security)

// TaskInput names a task.
type TaskInput struct {
	Task care.ID `json:"task"`
}

// TakeInput is the input of today.take.
type TakeInput struct {
	Task care.ID `json:"task"`
	From care.ID `json:"from,omitempty"` // the colleague who has it now
}

func taskAction(name protocol.ActionName, title string) care.Action {
	return care.Action{Name: name, Title: title, Roles: workers, Purpose: care.ForOperations, Lane: protocol.Clinical}
}

func take() care.Action {
	a := taskAction("today.take", "认领待办事项")
	a.WithoutFactor = true // TakeTask then allows only an alarm
	return care.Do(a, func(d *care.Deed, in TakeInput) error {
		return care.TakeTask(d, in.Task, in.From)
	})
}

func giveBack() care.Action {
	return care.Do(taskAction("today.give-back", "退回待办事项"), func(d *care.Deed, in TaskInput) error {
		return care.GiveBackTask(d, in.Task)
	})
}

// closeByHand is only for routine work without a closing action of its own, so it cannot pass over a service's checks.
func closeByHand(types care.TaskTypes) care.Action {
	return care.Do(taskAction("today.close", "办结待办事项"), func(d *care.Deed, in TaskInput) error {
		if err := mayEnd(d, types, in.Task); err != nil {
			return err
		}
		return care.MarkTaskDone(d, in.Task)
	})
}

// mayEnd refuses a task that a colleague has taken.
func mayEnd(d *care.Deed, types care.TaskTypes, id care.ID) error {
	t, err := care.TaskToHandle(d, id)
	if err != nil {
		return err
	}
	if types.OnlyAttends(t, d.Actor.Role) {
		return protocol.Refuse("needs-doctor", "警报须由医生处理后办结")
	}
	if t.TakenBy != "" && t.TakenBy != d.Actor.ID {
		return protocol.Refuse("taken", "该事项已由同事认领")
	}
	return nil
}
