package appointment

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Why an appointment could not be kept.
const (
	CauseStopped  = "stopped"  // the session was stopped
	CauseFenced   = "fenced"   // sold behind a fence
	CauseClash    = "clash"    // the slot went to somebody else
	CauseHospital = "hospital" // the hospital sold the slot itself

	CauseHospitalCancelled = "hospital-cancelled" // the hospital cancelled a booking that it had
)

// apologies is what the person is told, beside what to do about it.
var apologies = map[string]string{
	CauseStopped:  "医生停诊",
	CauseFenced:   "号源已由县里收回",
	CauseClash:    "这个时间已约给别人",
	CauseHospital: "医院已另行安排这个时间",

	CauseHospitalCancelled: "医院取消了这个预约",
}

// DisplaceInput says that an appointment cannot be kept.
type DisplaceInput struct {
	Appointment care.ID `json:"appointment"`
	Cause       string  `json:"cause"`
}

// Check implements care.Checked.
func (in DisplaceInput) Check() error {
	if apologies[in.Cause] == "" {
		return protocol.Refuse("cause-wrong", "不知道的原因")
	}
	return nil
}

// displace never loses a sale in silence: the person gets an apology and a way
// to other slots, the scheduler a task that stays open until there is a new
// appointment or the person called it off.
var displace = care.Do(care.Action{
	Name: "appointment.displace", Title: "预约需要重新安排", Roles: []care.Role{care.System, care.Scheduler},
	Purpose: care.ForBooking, Lane: protocol.Administrative, Place: care.InCounty,
}, displaceAppointment)

func displaceAppointment(d *care.Deed, in DisplaceInput) error {
	a, _, err := readAppointment(d, d.Actor, in.Appointment)
	if err != nil {
		return err
	}
	if a.State != Requested && a.State != Booked && a.State != CheckedIn {
		return protocol.Refuse("not-open", "这个预约不用再安排")
	}
	if a.awaitsMove() { // the old booking stands, so there is nothing to rebook
		return turnDown(d, in.Appointment, &a, apologies[in.Cause])
	}
	a.become(d, Displaced, apologies[in.Cause])
	a.Cause = in.Cause
	if err := writeAppointment(d, in.Appointment, &a); err != nil {
		return err
	}
	if err := leave(d, &a, in.Appointment); err != nil {
		return err
	}
	if err := tell(d, in.Appointment, &a, "displaced"); err != nil {
		return err
	}
	task := care.Task{
		Reason: "rebook", For: care.Scheduler, Site: a.Site, About: AppointmentKind.Ref(in.Appointment), Person: a.Person,
		Path:  displacedPath,
		Words: fmt.Sprintf("预约 %s 不能按时就诊（%s）。请确认本人已经知道，并协助改约。", a.Number, a.Reason),
	}
	if a.Start.Before(d.Now().Add(rebookWithin)) { // the person must hear of it before they come
		task.Due = either(a.Start.After(d.Now()), a.Start, d.Now())
	}
	return task.Open(d, rebookTask(in.Appointment))
}

const rebookWithin = 24 * time.Hour

func rebookTask(appointment care.ID) care.ID { return "rebook-" + appointment }

// rebookResult ends the scheduler's task once the patient has another booking, called the visit off, or was seen,
// and is owed no call. A check-in ends nothing: if the session is stopped, the booking is displaced again.
func rebookResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	a, ok, err := settled(r, t.About.ID)
	if err != nil {
		return "", err
	}
	if !ok || !slices.Contains([]State{Rescheduled, Cancelled, Seen}, a.State) {
		return "", nil
	}
	owed, err := callOwed(r, t.About.ID, &a)
	return either(owed, "", string(a.State)), err
}
