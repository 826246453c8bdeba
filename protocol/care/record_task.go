package care

import (
	"time"

	"xiangyi/protocol"
)

// KindTask is the kind of work that only a person can finish: a conflict to
// decide, a visit to rebook, a reading to assign.
const KindTask protocol.Kind = "task"

// Task is one piece of such work. Its ID is derived from its cause, so that it
// opens once.
type Task struct {
	Reason string        `json:"reason"` // of its TaskType
	For    Role          `json:"for"`
	Site   protocol.Site `json:"site,omitempty"`
	About  protocol.Ref  `json:"about"`
	Person ID            `json:"person,omitempty"`
	Heads  []string      `json:"heads,omitempty"` // revisions to choose between
	Words  string        `json:"words"`           // zh-CN, what happened and what to do
	Path   string        `json:"path,omitempty"`  // of the page where it is done
	Now    bool          `json:"now,omitzero"`    // somebody may be in danger: it stands before all else
	Remote bool          `json:"remote,omitzero"` // an emergency reported from outside the station; see OpenEmergency
	Opened time.Time     `json:"opened"`
	Since  time.Time     `json:"since,omitzero"`  // when its cause began, if that is known to be before Opened
	Raised time.Time     `json:"raised,omitzero"` // of its newest alarm; see RaiseAlarm
	Closed time.Time     `json:"closed,omitzero"`
	By     ID            `json:"by,omitempty"`
	Result string        `json:"result,omitempty"`
	State  string        `json:"state"`            // open, done
	ByRule bool          `json:"by_rule,omitzero"` // the engine closed it; see TaskRule

	Subject string    `json:"subject,omitempty"` // what it concerns, in a few words: a medicine, a test, a device
	Fen     Fen       `json:"fen,omitzero"`
	Due     time.Time `json:"due,omitzero"` // zero: as its type says

	// These narrow For, as long as somebody on duty matches; see TaskInbox.
	Organisation ID `json:"organisation,omitempty"`
	Department   ID `json:"department,omitempty"`
	Staff        ID `json:"staff,omitempty"`
	Except       ID `json:"except,omitempty"` // the author of what is to be checked

	TakenBy   ID        `json:"taken_by,omitempty"`
	Taken     time.Time `json:"taken_at,omitzero"`
	Handovers int       `json:"handovers,omitzero"` // times taken or given back; it orders revisions without a clock

	Recheck  bool       `json:"recheck,omitzero"`  // a doctor took this alarm, so it rings again if it stays open
	Attended Attendance `json:"attended,omitzero"` // of an alarm that no doctor has answered; see AlarmAt

	Alarm TaskAlarm       `json:"alarm,omitzero"`
	Also  []protocol.Site `json:"also_at,omitempty"` // stations that the person visits, where an alarm rings too

	Crossed protocol.HLC `json:"crossed,omitzero"` // from when TaskType.Sides looks for work done apart, if it needs that

	Rest protocol.Rest `json:",unknown"`
}

// Count is how many people or things wait, and where they are seen to.
type Count struct {
	Label string // zh-CN
	Icon  string
	Path  string
	Count int

	Figure bool // a statistic ("今日接诊") rather than waiting work
}

var (
	TaskKind      = Declare[Task](KindTask, protocol.ClassHealth, protocol.RetainClinical, Kind{Subject: "person", Merge: mergeTasks})
	TasksByFor    = TaskKind.Index(protocol.Index{Name: "for", Fields: []string{"for", "state"}, Time: "opened"})
	TasksBySite   = TaskKind.Index(protocol.Index{Name: "site", Fields: []string{"for", "site", "state"}, Time: "opened"})
	TasksByNow    = TaskKind.Index(protocol.Index{Name: "now", Fields: []string{"for", "now", "state"}, Time: "opened"})
	TasksByReason = TaskKind.Index(protocol.Index{Name: "reason", Fields: []string{"for", "reason", "state"}, Time: "opened"})
	TasksByAbout  = TaskKind.Index(protocol.Index{Name: "about", Fields: []string{"about.id"}})
	TasksByPerson = TaskKind.Index(protocol.Index{Name: "person", Fields: []string{"person", "state"}})
)

// Open writes the task unless it was opened before. New code uses TaskType.Open.
func (t Task) Open(d *Deed, id ID, scopes ...protocol.Scope) error {
	if t.For == Doctor && t.Site == "" { // of a person without a station: the portal lists it under the county
		t.Site = protocol.County
	}
	ref := TaskKind.Ref(id)
	if there, err := Exists(d, ref); there || err != nil {
		return err
	}
	t.Opened, t.State = d.Now(), "open"
	if t.Now {
		t.Alarm = TaskAlarm{At: t.Opened, Since: t.Opened}
	}
	_, err := Write(d, TaskKind, protocol.Draft{Ref: ref, Subject: t.Person, Scopes: scopes}, &t)
	return err
}

func (t Task) close(d *Deed, id ID, result string) error {
	t.State, t.Closed, t.By, t.Result = "done", d.Now(), d.Actor.ID, result
	_, err := Write(d, TaskKind, protocol.Draft{Ref: TaskKind.Ref(id)}, &t)
	return err
}
