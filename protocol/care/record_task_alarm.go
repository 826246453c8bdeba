package care

import (
	"cmp"
	"time"

	"xiangyi/protocol"
)

// CallReason is the Reason of the call button's tasks. Their About.ID is the terminal.
const CallReason = "call-button"

// TaskAlarm times an urgent task. It is zero in the tasks of a release without the alarm channel.
type TaskAlarm struct {
	At       time.Time `json:"at"`                // of the newest evidence
	Since    time.Time `json:"since"`             // of the oldest evidence that nobody had taken
	Renewals int       `json:"renewals,omitzero"` // orders revisions without a clock
}

// Ring opens a task of alarm grade, with a sign that names nobody as its Subject. If id exists, this is new evidence:
// t replaces that task, taken or closed, and rings again. It does not postpone a running escalation.
func (t Task) Ring(d *Deed, id ID, sign string, scopes ...protocol.Scope) error {
	was, err := ReadOrNone[Task](d, taskRef(id))
	if err != nil {
		return err
	}
	d.Hurry()
	t.Subject, t.Now, t.State, t.Opened = sign, true, "open", d.Now()
	t.TakenBy, t.Taken, t.Handovers = "", time.Time{}, was.Handovers
	t.Closed, t.By, t.Result, t.Rest = time.Time{}, "", "", was.Rest
	t.Alarm = TaskAlarm{At: d.Now(), Since: d.Now()}
	if was.State != "" {
		t.Alarm.Renewals = was.Alarm.Renewals + 1
	}
	if was.State == "open" {
		t.Opened = was.Opened
	}
	if err := t.inheritWait(d, was); err != nil {
		return err
	}
	if len(scopes) == 0 && t.forStation() {
		scopes = []protocol.Scope{protocol.SiteScope(t.Site)}
	}
	_, err = Write(d, protocol.Draft{Ref: taskRef(id), Subject: t.Person, Scopes: scopes}, &t)
	return err
}

// inheritWait continues the escalation of an untaken task that t replaces.
func (t *Task) inheritWait(r protocol.Reader, earlier Task) error {
	if !earlier.Untaken() {
		return nil
	}
	onChannel, err := earlier.OnAlarmChannel(r)
	if err != nil {
		return err
	}
	waitedLonger := t.Alarm.Since.IsZero() || earlier.waitingSince().Before(t.Alarm.Since)
	if onChannel && waitedLonger {
		t.Alarm.Since = earlier.waitingSince()
	}
	return nil
}

// Untaken reports whether the task is open and nobody has taken it.
func (t Task) Untaken() bool { return t.State == "open" && t.TakenBy == "" }

// OnAlarmChannel is false for a task from before the upgrade, which stays listed and never rings. What an older
// station raises afterwards joins the channel when it reaches the county.
func (t Task) OnAlarmChannel(r protocol.Reader) (bool, error) {
	if !t.Alarm.Since.IsZero() {
		return true, nil
	}
	return Exists(r, t.EscalationRef())
}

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
