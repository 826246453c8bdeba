package consult

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
)

const alarmPeriod = 24 * time.Hour // for which an unhandled alarm blocks new cases

// raiseAlarm calls the village doctor where the patient is or lives, or else the county's doctors.
func raiseAlarm(d *care.Deed, c *consultation.Case, flag, text string) error {
	task := care.Task{
		Reason: care.AlarmReason, About: consultation.CaseKind.Ref(c.ID), Person: c.Person,
		Words: "网上问诊提示可能有急症，请马上联系本人并记录处理结果。", Path: "/consult/alarm/" + string(c.ID),
	}
	return task.RaiseAlarm(d, d.NewID(), flag, text)
}

// stopForEmergency ends the case for what the patient wrote.
func stopForEmergency(d *care.Deed, c *consultation.Case, flag, text string) error {
	if err := stopCase(d, c, consultation.RedFlag, flag); err != nil {
		return err
	}
	return raiseAlarm(d, c, flag, text)
}

// alarmsOf lists the open tasks of the case's alarms: its own, or the joint task that they went into.
func alarmsOf(r protocol.Reader, c *consultation.Case) (out []care.Found[care.Task], _ error) {
	open, err := care.OpenAlarms(r, c.Person)
	if err != nil || len(open) == 0 {
		return nil, err
	}
	raised, err := care.All(r, care.TaskKind, care.TasksByAbout.For(c.ID))
	for _, t := range open {
		joinedIt := func(own care.Found[care.Task]) bool {
			return own.Value.Joined() && !own.Value.Opened.Before(t.Value.Opened)
		}
		if t.Value.About == consultation.CaseKind.Ref(c.ID) || isJoint(t) && slices.ContainsFunc(raised, joinedIt) {
			out = append(out, t)
		}
	}
	return out, err
}

func isJoint(t care.Found[care.Task]) bool { return t.Value.IsJoint() }

const lockWords = "您刚才说的情况可能是急症，不能在网上看。请马上找村医或打 120"

// needNoAlarm keeps a possible emergency offline until a clinician has spoken with the patient. An alarm
// about somebody else stands under the asker only so that they can be rung.
func needNoAlarm(r protocol.Reader, person care.ID) error {
	tasks, err := care.OpenAlarms(r, person)
	for _, t := range tasks {
		if t.Value.Reason != care.AlarmReason || t.Value.IsDoubt() || r.Now().Sub(t.Value.LastRaised()) >= alarmPeriod {
			continue
		}
		others, err := screening.OnlyAboutOthers(r, t)
		if err != nil && !isRefusal(err) { // a viewer who may not read the answers is kept out
			return err
		}
		if !others {
			return protocol.Refuse("red-flag", lockWords).Offer("/appointment/emergency/RF00")
		}
	}
	return err
}

type alarmHandled struct {
	Explained
	Seen string `json:"seen,omitempty"` // from seenAlarms, so that an alarm raised meanwhile is not closed unread
}

func seenAlarms(alarms []care.Found[care.Task]) string {
	var ids []string
	for _, t := range alarms {
		ids = append(ids, string(t.Ref.ID))
	}
	sorting.Sort(ids)
	return strings.Join(ids, " ")
}

// alarmHandledAction is open to any clinician, since an alarm that the village leaves alone reaches the county.
func alarmHandledAction() care.Action {
	a := careAction("consult.alarm-handled", "处理急症提示", care.Everywhere, care.Clinicians)
	return care.Do(a, func(d *care.Deed, in alarmHandled) error {
		c, err := Load(d, in.Case)
		if err != nil {
			return err
		}
		alarms, err := alarmsOf(d, c)
		unseen := protocol.Refuse("new-alarm", "还有您没看到的急症提示，请先看过再处理")
		switch {
		case err != nil:
			return err
		case slices.ContainsFunc(alarms, isJoint):
			return unseen.Offer(care.AlarmPath(c.Person))
		case len(alarms) == 0:
			return protocol.Refuse("no-alarm", "没有需要处理的急症提示")
		case in.Seen != "" && in.Seen != seenAlarms(alarms):
			return unseen
		}
		for _, t := range alarms {
			if err := care.DecideTask(d, t.Ref.ID, "handled"); err != nil {
				return err
			}
		}
		return postEntry(d, c, Entry{Event: true, Label: "急症提示已处理", Text: in.Text})
	})
}
