package appointment

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// KindAlarm is the kind of alarms that red-flag answers raise. ID: the person's.
const KindAlarm protocol.Kind = "previsit-alarm"

// Alarm says that somebody may have an emergency, until a clinician spoke with
// them or a day went by.
type Alarm struct {
	Flag    string        `json:"flag"` // "RF02"
	At      time.Time     `json:"at"`
	Site    protocol.Site `json:"site"`
	Cleared time.Time     `json:"cleared,omitzero"`
	By      care.ID       `json:"by,omitempty"`
	Finding string        `json:"finding,omitempty"` // what the clinician found
	Rest    protocol.Rest `json:",unknown"`
}

var AlarmKind = care.Declare[Alarm](KindAlarm, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Merge: mergeAlarm, Decider: care.Scheduler})

// alarmLasts is for how long an alarm keeps somebody from simply booking on.
const alarmLasts = 24 * time.Hour

// readAlarm gives the alarm of a person's linked records that counts: one that is not cleared, and of those the latest.
func readAlarm(r protocol.Reader, person care.ID) (a Alarm, there bool, err error) {
	all, err := care.ReadLinked(r, AlarmKind, person)
	for i, f := range all {
		open, wasOpen := f.Value.Cleared.Before(f.Value.At), a.Cleared.Before(a.At)
		if i == 0 || open && (!wasOpen || f.Value.At.After(a.At)) {
			a = f.Value
		}
	}
	return a, len(all) > 0, err
}

// alarmOf is the red flag that stands for a person now.
func alarmOf(r protocol.Reader, person care.ID) (flag string, raised bool, err error) {
	a, _, err := readAlarm(r, person)
	return a.Flag, a.Cleared.Before(a.At) && r.Now().Before(a.At.Add(alarmLasts)), err
}

// raise writes the alarm and alerts a clinician.
func raise(d *care.Deed, person care.ID, flag, text string) error {
	a := Alarm{Flag: flag, At: d.Now(), Site: d.Site()}
	rev, err := care.Write(d, AlarmKind, protocol.Draft{Ref: AlarmKind.Ref(person), Subject: person}, &a)
	if err != nil {
		return err
	}
	return care.Task{Reason: care.AlarmReason, About: AlarmKind.Ref(person), Person: person, Path: care.AlarmPath(person),
		Words: "就诊前问答提示可能有急症，请马上联系本人并记录处理结果。",
	}.RaiseAlarm(d, "red-flag-"+rev.ID(), flag, text)
}

// ClearInput ends an alarm, with what was found.
type ClearInput struct {
	Person  care.ID `json:"person"`
	Finding string  `json:"finding"`
}

// Subject implements care.Subjected.
func (in ClearInput) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in ClearInput) Check() error {
	if len([]rune(in.Finding)) < 2 {
		return protocol.Refuse("finding-missing", "请写明了解到的情况和处理").OnField("finding")
	}
	return nil
}

// alarmTasks lists a person's open emergency tasks that have no page of their own: joint ones, and those of pre-visit
// answers, complaints and failed forms.
func alarmTasks(r protocol.Reader, person care.ID) ([]care.Found[care.Task], error) {
	tasks, err := care.OpenAlarms(r, person)
	return slices.DeleteFunc(tasks, func(t care.Found[care.Task]) bool {
		if strings.HasPrefix(t.Value.Path, care.AlarmPath("")) { // it may name any of the linked records
			return false
		}
		return t.Value.About != AlarmKind.Ref(t.Value.Person) && t.Value.About != care.ResidentKind.Ref(t.Value.Person)
	}), err
}

type clearForm struct {
	ClearInput
	Seen string `json:"seen,omitempty"` // AlarmList.Seen
}

// clearAlarm is for clinicians: they spoke with the person.
var clearAlarm = care.Do(care.Action{
	Name: "appointment.clear-alarm", Title: "处理急症提示", Roles: care.Clinicians,
	Purpose: care.ForCare, Lane: protocol.Clinical,
}, func(d *care.Deed, in clearForm) error {
	tasks, err := alarmTasks(d, in.Person)
	if err != nil {
		return err
	}
	joint := slices.ContainsFunc(tasks, func(t care.Found[care.Task]) bool { return t.Value.IsJoint() })
	if len(tasks) > 0 && in.Seen != seenTasks(tasks) && (in.Seen != "" || joint) {
		return protocol.Refuse("new-alarm", "还有您没看到的急症提示，请先看过再处理").Offer(care.AlarmPath(in.Person))
	}
	for _, t := range tasks {
		if err := care.DecideTask(d, t.Ref.ID, in.Finding); err != nil {
			return err
		}
	}
	all, err := care.ReadLinked(d, AlarmKind, in.Person)
	if err != nil {
		return err
	}
	if len(all)+len(tasks) == 0 {
		return protocol.Refuse("no-alarm", "没有需要处理的急症提示").Offer("/")
	}
	for _, f := range all {
		a := f.Value
		if len(tasks) > 0 && !a.Cleared.Before(a.At) {
			continue
		}
		a.Cleared, a.By, a.Finding = d.Now(), d.Actor.ID, in.Finding
		if err := care.Put(d, AlarmKind, f.Ref.ID, &a); err != nil {
			return err
		}
		if err := care.DecideTask(d, "red-flag-"+f.Head().Rev.ID(), in.Finding); err != nil {
			return err
		}
	}
	return nil
})

var alarmCloser = care.TaskCloser{Action: clearAlarm.Name, Reasons: []string{care.AlarmReason}}

// mergeAlarm is the cautious reading: the newer alarm stays, and of one alarm
// the account in which a clinician dealt with it.
var mergeAlarm = merge.Decoded(func(x, y *Alarm) (*Alarm, bool) {
	if y.At.After(x.At) || y.At.Equal(x.At) && y.Cleared.After(x.Cleared) {
		x = y
	}
	return x, true
})
