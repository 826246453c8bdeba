package care

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// The kinds of the alarm channel that task routing reads. The alarm service owns them.
const (
	KindAlarmSettings protocol.Kind = "alarm-settings"
	KindEscalation    protocol.Kind = "alarm-escalation"
)

// AlarmSettingsRef names the county's one AlarmSettings.
var AlarmSettingsRef = protocol.Ref{Kind: KindAlarmSettings, ID: "county"}

// AlarmSettings says when, and to whom, an untaken alarm moves on.
type AlarmSettings struct {
	DoctorMinutes int           `json:"doctorMinutes"`     // from the alarm to the village doctor's phone
	DutyMinutes   int           `json:"dutyMinutes"`       // from there to the duty list
	RepeatMinutes int           `json:"repeatMinutes"`     // between messages to the duty list
	Duty          []ID          `json:"duty,omitempty"`    // county doctors
	Address       string        `json:"address,omitempty"` // origin of the portal, as a doctor's phone reaches it
	Rest          protocol.Rest `json:",unknown"`
}

var AlarmSettingsKind = Declare[AlarmSettings](KindAlarmSettings, protocol.ClassInternal, protocol.RetainOperational,
	Kind{Decider: Supervisor, Stands: true})

// ReadAlarmSettings fills in the default minutes.
func ReadAlarmSettings(r protocol.Reader) (AlarmSettings, error) {
	s, err := ReadOrNone(r, AlarmSettingsKind, AlarmSettingsRef.ID)
	s.DoctorMinutes = cmp.Or(s.DoctorMinutes, 2)
	s.DutyMinutes = cmp.Or(s.DutyMinutes, 5)
	s.RepeatMinutes = cmp.Or(s.RepeatMinutes, 10)
	return s, err
}

// Escalation is how far an untaken alarm has moved on. Only the county writes it, and it names no patient.
type Escalation struct {
	Since   time.Time      `json:"since"` // when the alarm began, but no later than Arrived
	Arrived time.Time      `json:"arrived"`
	Doctor  EscalationStep `json:"doctor,omitzero"`
	Duty    EscalationStep `json:"duty,omitzero"`
	// Rechecks makes a take of the alarm expire even if it lacks Task.Recheck; see MigrateTake.
	Rechecks bool          `json:"rechecks,omitzero"`
	Rest     protocol.Rest `json:",unknown"`
}

var EscalationKind = Declare[Escalation](KindEscalation, protocol.ClassInternal, protocol.RetainOperational,
	Kind{Decider: Supervisor})

// EscalationStep is the messages to one group of phones.
type EscalationStep struct {
	Rounds    int       `json:"rounds"`
	At        time.Time `json:"at"`                 // of the last round
	Messages  int       `json:"messages"`           // in the last round; zero if nobody has a number
	Delivered bool      `json:"delivered,omitzero"` // a carrier reported one of any round delivered
}

// EscalationRef is the same for a task and for those that replace it while nobody has taken it.
func (t Task) EscalationRef() protocol.Ref { return t.escalationSince(t.waitingSince()) }

// EscalationAt is EscalationRef, except that an alarm which rings again escalates anew.
func (t Task) EscalationAt(now time.Time) protocol.Ref {
	return t.escalationSince(t.AlarmAt(now).Since)
}

func (t Task) escalationSince(since time.Time) protocol.Ref {
	reason := t.Reason
	if t.IsAlarm() {
		reason = AlarmReason
	}
	sum := seal.Sum(fmt.Appendf(nil, "%s %s %s %d", t.Site, t.Person, reason, since.UnixNano()))
	return EscalationKind.Ref(ID(fmt.Sprintf("alarm-%x", sum[:12])))
}

// callBackWait is how long a call-back stays with one circle of addressees.
const callBackWait = 2 * time.Hour

// reach is how far beyond its first addressees an urgent task has spread.
type reach uint8

const (
	reachStation reach = iota // no county doctor lists it
	reachCircle               // its township or department
	reachViewer               // also the viewer: they are on the duty list, or it has reached the whole role
)

// reachOf widens an urgent task by the county's minutes. It does so also where nothing rings, as for an old task.
func (in *TaskInbox) reachOf(t Task) (reach, error) {
	if !t.Now {
		return reachCircle, nil
	}
	settings, err := ReadAlarmSettings(in.r)
	if err != nil {
		return 0, err
	}
	escalation, err := ReadOrNone(in.r, EscalationKind, t.EscalationAt(in.r.Now()).ID)
	if err != nil {
		return 0, err
	}
	since := t.Opened
	if in.escalation != nil {
		escalation = *in.escalation
		if state := t.AlarmAt(in.r.Now()); state.Again { // the whole role lists it by now, but the township is called first
			since = state.Since
		}
	}
	atStation := time.Duration(settings.DoctorMinutes+settings.DutyMinutes) * time.Minute
	inCircle := time.Duration(settings.RepeatMinutes) * time.Minute
	switch {
	case t.IsDoubt() && in.backsUp(t):
		atStation, inCircle = callBackWait, callBackWait
	case t.Remote, !in.backsUp(t):
		atStation = 0
	}
	waited := max(0, in.r.Now().Sub(since))
	onDutyList := in.types.Grade(t) == GradeAlarm && slices.Contains(settings.Duty, in.who.ID)
	switch {
	case waited < atStation && escalation.Duty.Rounds == 0:
		return reachStation, nil
	case onDutyList, waited >= atStation+inCircle:
		return reachViewer, nil
	}
	return reachCircle, nil
}

// CountyAddressees lists the county doctors to whom a task is routed at a stage of its escalation, which need not be
// stored yet.
func CountyAddressees(r protocol.Reader, types TaskTypes, t Task, e Escalation) ([]ID, error) {
	in, err := NewTaskInbox(r, types, Actor{Role: CountyDoctor})
	if err != nil {
		return nil, err
	}
	in.escalation = &e
	if _, err := in.onDuty(CountyDoctor, circle{}); err != nil {
		return nil, err
	}
	var out []ID
	for _, s := range in.staff {
		if !allowed(s.Value.Roles, CountyDoctor) {
			continue
		}
		in.who.ID, in.member = s.Ref.ID, s.Value
		addressed, err := in.Addressed(t)
		if err != nil {
			return nil, err
		}
		if addressed {
			out = append(out, s.Ref.ID)
		}
	}
	return out, nil
}
