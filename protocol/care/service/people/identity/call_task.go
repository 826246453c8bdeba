package identity

import (
	"errors"
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// callTask puts the call button on the alarm channel. It is about a terminal, since the caller need not be signed in.
var callTask = care.TaskType{
	Reason:    care.CallReason,
	Label:     "有人呼叫村医",
	For:       []care.Role{care.Doctor},
	Paths:     []string{"/identity/calls"},
	Grade:     care.GradeAlarm,
	Outcomes:  []string{"已到场，已帮助", "已到场，已接诊", "已到场，周围找不到人"}, // the portal has no page of calls
	OpenWhile: callRule(),
}

// callRule ends the alarm of a call that was closed on the page of calls.
func callRule() care.TaskRule {
	rule := care.RuleOfAbout(BellKind, func(id care.ID, _ care.Task, b *Bell) string {
		if b.State == BellClosed && id == b.taskRef().ID {
			return "answered"
		}
		return ""
	})
	rule.EndsAlarms = true
	return rule
}

const severalCallers = "可能不止一人"

func (b *Bell) taskRef() protocol.Ref {
	id := fmt.Sprintf("%s-%s-%s-%d", care.CallReason, b.Site, b.Terminal, b.Rung.Unix())
	return care.TaskKind.Ref(care.ID(id))
}

// raise opens the call's task, or has it ring again. It takes the place of the terminal's earlier call.
func (b *Bell) raise(d *care.Deed, earlier protocol.Ref) error {
	terminal, err := care.ReadOrNone(d, care.TerminalKind, b.Terminal)
	if err != nil {
		return err
	}
	if terminal.Name == "" {
		terminal.Name = string(b.Terminal)
	}
	task := care.Task{
		Reason: callTask.Reason,
		For:    care.Doctor,
		Site:   b.Site,
		About:  BellKind.Ref(b.Terminal),
		Words:  "自助机前有人需要帮助，请马上去看。",
		Path:   callTask.Paths[0],
	}
	sign := terminal.Name
	if len(b.Others) > 0 {
		sign += " " + severalCallers
	}
	return task.RingInstead(d, b.taskRef().ID, earlier.ID, sign)
}

// callsBeside is the care.CallBeside. A visitor's call goes with a visitor's alarm at the same terminal.
func callsBeside(r protocol.Reader, alarm care.Task) (calls []care.Found[care.Task], _ error) {
	bells, err := care.All(r, BellKind, BellsBySite.Where(string(alarm.Site)))
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // while it is built, each call rings by itself
	}
	if err != nil {
		return nil, err
	}
	for _, found := range bells {
		b := &found.Value
		sameCaller := b.Person == alarm.Person && (b.Person != "" || alarm.About == care.TerminalKind.Ref(b.Terminal))
		if b.State != BellRinging || !sameCaller || len(b.Others) > 0 {
			continue
		}
		task, err := care.ReadOrNone(r, care.TaskKind, b.taskRef().ID)
		if err != nil {
			return nil, err
		}
		if task.Untaken() {
			calls = append(calls, care.Found[care.Task]{Record: protocol.Record{Ref: b.taskRef()}, Value: task})
		}
	}
	return calls, nil
}

// settleTask takes the call's task after a step on the page of calls. A closed call ends it by callRule.
func (b *Bell) settleTask(d *care.Deed) error {
	if b.State == BellClosed {
		return nil
	}
	task, err := care.ReadOrNone(d, care.TaskKind, b.taskRef().ID)
	if err != nil {
		return err
	}
	if task.State != "open" {
		return nil
	}
	return care.TakeTask(d, b.taskRef().ID, task.TakenBy)
}

// followCallTasks tells the kiosk when a call was taken, given back or closed on another page.
func followCallTasks() care.Reaction {
	return care.Reaction{
		Name:   "identity.follow-call",
		Kinds:  []protocol.Kind{care.KindTask},
		Place:  care.AtStation,
		Unread: true,
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
			if c.About().Kind != care.KindTask {
				return nil, nil
			}
			for _, w := range c.Writes { // a call may be taken with an alarm
				if w.Ref.Kind != care.KindTask || !strings.HasPrefix(string(w.Ref.ID), care.CallReason) {
					continue
				}
				task, _, err := care.Read(r, care.TaskKind, w.Ref.ID)
				if err != nil {
					return nil, err
				}
				input, err := protocol.Encode(AtTerminal{Terminal: task.About.ID})
				if err != nil {
					return nil, err
				}
				out = append(out, care.Request{Actor: care.Machine("alarm"), Name: "identity.follow-call", Input: input})
			}
			return out, nil
		},
	}
}

func followCall() care.Action {
	return care.Do(care.Action{
		Name: "identity.follow-call", Title: "更新呼叫状态", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Urgent, Place: care.AtStation,
	}, func(d *care.Deed, in AtTerminal) error {
		b, err := bellAt(d, in.Terminal)
		if err != nil {
			return err
		}
		task, record, err := care.Read(d, care.TaskKind, b.taskRef().ID)
		if err != nil {
			return err
		}
		takenHere := record.Head().Rev.Site == d.Site() // only then is the doctor on the way
		switch {
		case task.State != "open":
			b.State = BellClosed
		case task.Untaken():
			b.State, b.By = BellRinging, ""
		case takenHere && b.State == BellRinging:
			b.State, b.By = BellAnswered, task.TakenBy
		default:
			return nil
		}
		return putBell(d, b)
	})
}
