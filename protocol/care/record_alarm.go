package care

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
)

// KindAlarm is the kind of reports of a possible emergency. They are append-only. ID: the task that it raised.
const KindAlarm protocol.Kind = "alarm"

var (
	AlarmKind      = Declare[Alarm](KindAlarm, protocol.ClassHealth, protocol.RetainClinical, Kind{Decider: Doctor})
	AlarmsByPerson = AlarmKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// Alarm is one report of a possible emergency. It keeps what was said, so that many can share one task.
type Alarm struct {
	Person ID            `json:"person"`
	At     time.Time     `json:"at"`
	Flag   string        `json:"flag,omitempty"` // "RF02"; empty if no rule named it
	Source string        `json:"source"`         // the Words of its task
	Path   string        `json:"path,omitempty"` // of the page where it was raised
	Text   string        `json:"text,omitempty"` // empty where clinicians may not read it, as in a complaint
	Rest   protocol.Rest `json:",unknown"`
}

// AlarmReason is the Reason of tasks about a possible emergency.
const AlarmReason = "red-flag"

// RaiseAlarmAction is what a host runs, with an AlarmReport, when a form that describes an emergency fails.
const RaiseAlarmAction protocol.ActionName = "appointment.raise-alarm"

// AlarmReport is the input of RaiseAlarmAction.
type AlarmReport struct {
	Person ID     `json:"person"`
	Flag   string `json:"flag"`
	Text   string `json:"text,omitempty"`
}

// AlarmPath is the page that lists a person's unhandled alarms and closes their task.
func AlarmPath(person ID) string { return "/appointment/person/" + string(person) }

const (
	jointAlarmWords = "同一位居民多次提示可能有急症，请马上联系本人并记录处理结果。"
	resultJoined    = "joined"

	maxAlarmText = 8000 // characters: four times the longest field, and within protocol.MaxValueBytes if escaped
	maxJoined    = 8    // tasks joined in one Change, which leaves the caller most of protocol.MaxWrites
)

// AlarmText is as much of a text as an alarm keeps, with a mark where it was cut.
func AlarmText(text string) string {
	if runes := []rune(text); len(runes) > maxAlarmText {
		return string(runes[:maxAlarmText]) + "…"
	}
	return text
}

// IsAlarm reports whether the task was raised by RaiseAlarm, or by a station that does not join alarms.
func (t Task) IsAlarm() bool {
	return t.Now && (!t.Raised.IsZero() || t.IsRedFlag())
}

// IsRedFlag reports whether the task is about a resident's own report. Its page needs no chart.
func (t Task) IsRedFlag() bool { return slices.Contains(registry.redFlags, t.Reason) }

// IsJoint reports whether the task stands for alarms of several sources.
func (t Task) IsJoint() bool { return t.Words == jointAlarmWords }

// Joined reports whether a later task took this one's place.
func (t Task) Joined() bool { return t.Result == resultJoined }

// OpenAlarms lists the open alarm tasks of a person.
func OpenAlarms(r protocol.Reader, person ID) ([]Found[Task], error) {
	q := TasksByPerson.Where(string(person), "open")
	tasks, err := All(r, TaskKind, q)
	return slices.DeleteFunc(tasks, func(t Found[Task]) bool { return !t.Value.IsAlarm() }), err
}

// RaiseAlarm stores an alarm, and leaves its person with one open task of its grade at the site that OpenEmergency
// would choose. That task is always a new record, so a clinician who takes or closes the earlier one, here or apart,
// does not silence it. The sign is t.Subject, or else the flag's. An id that was used before raises nothing.
func (t Task) RaiseAlarm(d *Deed, id ID, flag, text string) error {
	if there, err := Exists(d, TaskKind.Ref(id)); there || err != nil {
		return err
	}
	if err := t.routeEmergency(d); err != nil {
		return err
	}
	t.Opened, t.Raised = d.Now(), d.Now()
	t.Alarm = TaskAlarm{At: d.Now(), Since: d.Now()}
	if !t.IsDoubt() {
		t.Subject = cmp.Or(t.Subject, SignOf(flag))
	}
	earlier, err := OpenAlarms(d, t.Person)
	if err != nil && !errors.Is(err, protocol.ErrNoIndex) { // while the index is built, JoinAlarms follows later
		return err
	}
	if earlier = joinable(earlier, t.Site, t.IsDoubt()); len(earlier) > maxJoined {
		earlier = earlier[:maxJoined]
	}
	raised := t
	if slices.ContainsFunc(earlier, func(e Found[Task]) bool { return e.Value.About != t.About || e.Value.Words != t.Words }) {
		// The service would close its own task without showing the other alarms.
		if err := t.writeJoined(d, id); err != nil {
			return err
		}
		err = t.joint().replace(d, d.NewID(), earlier)
	} else {
		err = t.replace(d, id, earlier)
	}
	if err != nil {
		return err
	}
	return raised.writeAlarm(d, id, flag, AlarmText(text))
}

// JoinAlarms joins the tasks that two sites raised apart for the same station.
func JoinAlarms(d *Deed, person ID, site protocol.Site) error {
	open, err := OpenAlarms(d, person)
	if err != nil {
		return err
	}
	tasks := joinable(open, site, false)
	if len(tasks) < 2 {
		tasks = joinable(open, site, true)
	}
	if len(tasks) < 2 {
		return nil
	}
	d.Hurry()
	tasks = tasks[:min(len(tasks), 3*maxJoined)]
	types := TaskTypesOf(d.Roster())
	for i := range tasks {
		tasks[i].Value, err = types.MigrateTake(d, tasks[i].Value)
		if err != nil {
			return err
		}
	}
	// Joining is no new evidence: the joint task is answered if all its parts were, and otherwise shows one that pages.
	shown := slices.DeleteFunc(slices.Clone(tasks), func(t Found[Task]) bool { return !t.Value.AlarmAt(d.Now()).Pages })
	if len(shown) == 0 {
		shown = tasks
	}
	newest := slices.MaxFunc(shown, func(a, b Found[Task]) int { return a.Value.LastRaised().Compare(b.Value.LastRaised()) })
	return newest.Value.joint().replace(d, d.NewID(), tasks)
}

// joinable lists one site's doubts, or its alarms. A station never loses its task to another: the patient may be
// standing there.
func joinable(tasks []Found[Task], site protocol.Site, doubts bool) []Found[Task] {
	return slices.DeleteFunc(slices.Clone(tasks), func(t Found[Task]) bool {
		return t.Value.Site != site || t.Value.IsDoubt() != doubts
	})
}

// joint has the reason, record and path by which stations list and close it.
func (t Task) joint() Task {
	if t.IsDoubt() {
		return t
	}
	t.Reason, t.About, t.Words, t.Path = AlarmReason, ResidentKind.Ref(t.Person), jointAlarmWords, AlarmPath(t.Person)
	return t
}

// replace opens t in place of earlier tasks. It keeps the oldest Opened, from which its page lists the alarms, and the
// wait of those that nobody took, so that repeating an alarm does not delay its escalation.
func (t Task) replace(d *Deed, id ID, earlier []Found[Task]) error {
	for _, e := range earlier {
		if e.Value.Opened.Before(t.Opened) {
			t.Opened = e.Value.Opened
		}
		if e.Value.LastRaised().After(t.Raised) {
			t.Raised = e.Value.LastRaised()
		}
		t.Remote = t.Remote || e.Value.Remote
		if err := t.inheritWait(d, e.Value); err != nil {
			return err
		}
	}
	t.State = "open"
	if _, err := Write(d, TaskKind, t.draft(TaskKind.Ref(id)), &t); err != nil {
		return err
	}
	for _, e := range earlier {
		if err := e.Value.writeJoined(d, e.Ref.ID); err != nil {
			return err
		}
		if e.Value.Raised.IsZero() { // of a station that stores no alarms
			if err := e.Value.writeAlarm(d, e.Ref.ID, "", ""); err != nil {
				return err
			}
		}
	}
	return nil
}

func (t Task) writeJoined(d *Deed, id ID) error {
	t.State, t.Closed, t.Result = "done", d.Now(), resultJoined
	_, err := Write(d, TaskKind, t.draft(TaskKind.Ref(id)), &t)
	return err
}

func (t Task) writeAlarm(d *Deed, id ID, flag, text string) error {
	ref := AlarmKind.Ref(id)
	if there, err := Exists(d, ref); there || err != nil {
		return err
	}
	a := Alarm{Person: t.Person, At: t.Opened, Flag: flag, Source: t.Words, Path: t.Path, Text: text}
	_, err := Write(d, AlarmKind, t.draft(ref), &a)
	return err
}

func (t Task) draft(ref protocol.Ref) protocol.Draft {
	return protocol.Draft{Ref: ref, Subject: t.Person, Scopes: t.StationScopes()}
}
