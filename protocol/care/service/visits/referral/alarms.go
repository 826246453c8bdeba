package referral

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

func openTasksOf(person care.ID) protocol.Query {
	return care.TasksByPerson.Where(string(person), "open")
}

// openAlarms lists the critical values and other alarms about a person that are still open.
func openAlarms(r protocol.Reader, types care.TaskTypes, person care.ID) ([]care.Found[care.Task], error) {
	open, err := care.All(r, care.TaskKind, openTasksOf(person))
	if err != nil {
		return nil, fmt.Errorf("read the open tasks: %w", err)
	}
	return slices.DeleteFunc(open, func(t care.Found[care.Task]) bool { return types.Grade(t.Value) != care.GradeAlarm }), nil
}

// alarmKey changes when an alarm rings anew, so that a letter closes no evidence that its author has not seen.
func alarmKey(t *care.Found[care.Task]) string {
	return fmt.Sprintf("%s:%d", t.Ref.ID, t.Value.Alarm.Renewals)
}

// alarmOption is an alarm that the letter can answer.
type alarmOption struct {
	screen.Alarm
	Key    string
	Raised time.Time
}

func alarmOptions(types care.TaskTypes, alarms []care.Found[care.Task]) (out []alarmOption) {
	for _, t := range alarms {
		if types.Of(t.Value).ClosedByUrgentReferral {
			out = append(out, alarmOption{screen.Alarm{Sign: t.Value.Sign()}, alarmKey(&t), t.Value.LastRaised()})
		}
	}
	return out
}

// tickedAlarms keeps those that the form would still offer. The others are closed, or ring on.
func (in writeInput) tickedAlarms(d *care.Deed) (keys []string, _ error) {
	types := care.TaskTypesOf(d.Roster())
	alarms, err := openAlarms(d, types, in.Person)
	for _, option := range alarmOptions(types, alarms) {
		if slices.Contains(in.Alarms, option.Key) {
			keys = append(keys, option.Key)
		}
	}
	return keys, err
}

// closeAlarms records the signature of an urgent letter as what was done about the alarms that its author ticked.
func (v Letter) closeAlarms(d *care.Deed) error {
	if !v.Urgent || len(v.Alarms) == 0 {
		return nil
	}
	tasks, err := care.All(d, care.TaskKind, openTasksOf(v.Person))
	if err != nil {
		return err
	}
	for _, t := range tasks {
		if !slices.Contains(v.Alarms, alarmKey(&t)) {
			continue
		}
		if err := care.DecideTask(d, t.Ref.ID, "已开紧急转诊单。"); err != nil {
			return err
		}
	}
	return nil
}

// followUpAlarms hands a patient back to the station when the referral that closed their alarm is withdrawn.
func (p *Progress) followUpAlarms(d *care.Deed) error {
	letter, err := care.ReadOrNone(care.Unmasked(d), LetterKind, p.ID)
	if !letter.Urgent || len(letter.Alarms) == 0 {
		return err
	}
	return p.tellStation(d, wordsStayed)
}
