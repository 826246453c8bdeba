package alarm

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

type taskInput struct {
	Task care.ID `json:"task"`
}

func readTask(r protocol.Reader, id care.ID) (care.Task, error) {
	return care.ReadOrNone(r, care.TaskKind, id)
}

// readAlarm is readTask for a task whose state as an alarm matters.
func (s service) readAlarm(r protocol.Reader, id care.ID) (care.Task, error) {
	t, err := readTask(r, id)
	if err != nil {
		return t, err
	}
	return s.types.MigrateTake(r, t)
}

// requests runs a system action for each task.
func requests(name protocol.ActionName, tasks []care.ID) ([]care.Request, error) {
	var out []care.Request
	for _, id := range tasks {
		input, err := protocol.Encode(taskInput{id})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("alarm"), Name: name, Input: input})
	}
	return out, nil
}

// mayEscalate includes the urgent tasks that can be crossings.
func (s service) mayEscalate(t care.Task) bool {
	return s.types.Rings(t) || t.Now && slices.Contains(care.Clinicians, t.For) && s.types.Of(t).Sides != nil
}

func urgentTasks(r protocol.Reader, role care.Role) ([]care.Found[care.Task], error) {
	q := care.TasksByNow.Where(string(role), "true", "open")
	return care.All(r, care.TaskKind, q)
}

// openAlarms lists the open tasks on the channel, taken or not.
func (s service) openAlarms(r protocol.Reader, wanted func(care.Task) bool) ([]care.Found[care.Task], error) {
	var out []care.Found[care.Task]
	for _, role := range care.Clinicians {
		urgent, err := urgentTasks(r, role)
		if err != nil {
			return nil, err
		}
		for _, t := range urgent {
			if !wanted(t.Value) {
				continue
			}
			onChannel, err := t.Value.OnAlarmChannel(r)
			if err != nil {
				return nil, err
			}
			if !onChannel {
				continue
			}
			t.Value, err = s.types.MigrateTake(r, t.Value)
			if err != nil {
				return nil, err
			}
			out = append(out, t)
		}
	}
	return out, nil
}
