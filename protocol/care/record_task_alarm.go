package care

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
)

// CallReason is the Reason of the call button's tasks. Their About.ID is the terminal.
const CallReason = "call-button"

// TaskAlarm times an urgent task. See OnAlarmChannel for a task without one.
type TaskAlarm struct {
	At       time.Time `json:"at"`                // of the newest evidence
	Since    time.Time `json:"since"`             // of the oldest evidence that nobody had taken
	Renewals int       `json:"renewals,omitzero"` // orders revisions without a clock
}

// Ring opens a task of alarm grade, with a sign that names nobody as its Subject. If id exists, this is new evidence:
// t replaces that task, taken or closed, and rings again. It does not postpone a running escalation.
func (t Task) Ring(d *Deed, id ID, sign string, scopes ...protocol.Scope) error {
	return t.RingInstead(d, id, id, sign, scopes...)
}

// RingInstead is Ring under a new ID, which keeps the earlier task's record. That one is joined to t if it is open.
func (t Task) RingInstead(d *Deed, id, earlier ID, sign string, scopes ...protocol.Scope) error {
	was, err := ReadOrNone(d, TaskKind, earlier)
	if err != nil {
		return err
	}
	if earlier != id && was.State == "open" {
		if err := was.writeJoined(d, earlier); err != nil {
			return err
		}
	}
	d.Hurry()
	t.Subject, t.Now, t.State, t.Opened = sign, true, "open", d.Now()
	t.release()
	t.Handovers = was.Handovers
	t.Closed, t.By, t.Result, t.Rest = time.Time{}, "", "", was.Rest
	t.Alarm = TaskAlarm{At: d.Now(), Since: d.Now()}
	if was.State != "" {
		t.Alarm.Renewals = was.Alarm.Renewals + 1
	}
	if was.Untaken() {
		t.Opened = was.Opened
	}
	if err := t.inheritWait(d, was); err != nil {
		return err
	}
	if len(scopes) == 0 {
		scopes = t.StationScopes()
	}
	_, err = Write(d, TaskKind, protocol.Draft{Ref: TaskKind.Ref(id), Subject: t.Person, Scopes: scopes}, &t)
	return err
}

// inheritWait continues the escalation of a task that t replaces while it pages.
func (t *Task) inheritWait(d *Deed, earlier Task) error {
	earlier, err := TaskTypesOf(d.Roster()).MigrateTake(d, earlier)
	if err != nil {
		return err
	}
	state := earlier.AlarmAt(d.Now())
	if !state.Pages {
		return nil
	}
	onChannel, err := earlier.OnAlarmChannel(d)
	if err != nil {
		return err
	}
	waitedLonger := t.Alarm.Since.IsZero() || state.Since.Before(t.Alarm.Since)
	if onChannel && waitedLonger {
		t.Alarm.Since = state.Since
	}
	return nil
}

// Stations lists the stations whose doctors the task is for.
func (t Task) Stations() []protocol.Site {
	if !t.forStation() {
		return nil
	}
	others := slices.DeleteFunc(slices.Clone(t.Also), func(site protocol.Site) bool { return site == t.Site })
	return append([]protocol.Site{t.Site}, others...)
}

// ListedAt reports whether a village doctor's task is for a station's doctor.
func (t Task) ListedAt(station protocol.Site) bool {
	return !t.ForOtherStation(station) || slices.Contains(t.Also, station)
}

// coveredAsLocum reports whether the viewer is called for an urgent task as a locum. A failed read means no.
func (in *TaskInbox) coveredAsLocum(t Task) bool {
	return t.Now && slices.ContainsFunc(t.Stations(), func(site protocol.Site) bool {
		covers, _ := Covers(in.r, in.who.ID, site)
		return covers
	})
}

// OpensChartToTaker reports whether a clinician reads the chart because they took this alarm, as the duty list, a locum
// or the doctor of a visited station must. A county doctor handles a red flag without the chart.
func (types TaskTypes) OpensChartToTaker(t Task, who Actor) bool {
	if t.TakenBy != who.ID || !allowed(Clinicians, who.Role) {
		return false
	}
	if who.Role == CountyDoctor && t.IsRedFlag() {
		return false
	}
	return types.Of(t).OpensChart && types.Grade(t) == GradeAlarm
}

// StationScopes brings a record to the task's Stations, which may not follow the person.
func (t Task) StationScopes() (scopes []protocol.Scope) {
	for _, site := range t.Stations() {
		scopes = append(scopes, protocol.SiteScope(site))
	}
	return scopes
}

// Untaken reports whether the task is open and nobody has taken it.
func (t Task) Untaken() bool { return t.State == "open" && t.TakenBy == "" }

func (t Task) waitingSince() time.Time { return cmp.Or(t.Alarm.Since, t.Opened) }

// LastRaised is the time of the newest evidence behind a task.
func (t Task) LastRaised() time.Time { return cmp.Or(t.Raised, t.Alarm.At, t.Opened) }

// Sign is what an alarm is about, in zh-CN.
func (t Task) Sign() string { return cmp.Or(t.Subject, t.Words) }

// SignOf names a red flag for clinicians. It is empty for an unknown flag.
func SignOf(flag string) string { return redFlagSigns[flag] }

// redFlagSigns follows the confirming questions in protocol/triage/data/confirmation.txt.
var redFlagSigns = map[string]string{
	"RF01": "中风征象（嘴歪、言语不清、偏瘫或剧烈头痛）",
	"RF02": "胸痛、胸闷或心悸欲倒",
	"RF03": "呼吸困难或窒息",
	"RF04": "抽搐、昏倒或意识不清",
	"RF05": "严重过敏征象",
	"RF06": "呕血、黑便或大出血",
	"RF07": "剧烈腹痛或肠梗阻征象",
	"RF08": "孕产期危险征象",
	"RF09": "儿童危重征象",
	"RF10": "中毒、蛇咬、触电、溺水或烧烫伤",
	"RF11": "头部外伤伴危险征象",
	"RF12": "自伤或伤人风险",
	"RF13": "血压危急",
	"RF14": "血糖危急",
	"RF15": "重伤或其他急重症",
	"RF16": "眼、肢体或阴囊急症",
}
