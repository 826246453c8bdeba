package care

import (
	"time"

	"xiangyi/protocol"
)

// recentTake is the age up to which a take without Task.Recheck is followed like any other. It is longer than
// RingAgainAfter, so that the county has time to note it in Escalation.Rechecks.
const recentTake = 2 * RingAgainAfter

// MigrateTake converts a take that release 0.6 or earlier wrote, which has neither a role nor Task.Recheck. A nurse's
// becomes an Attendance, and a doctor's expires as usual. One from long before the upgrade stays as it is, so that an
// upgrade pages nobody for it; see AwaitsReview. Whoever loads a task to show, take or escalate its alarm calls this.
func (types TaskTypes) MigrateTake(r protocol.Reader, t Task) (Task, error) {
	if t.State != "open" || t.TakenBy == "" || !types.NeedsDoctor(t) {
		return t, nil
	}
	followed, err := t.takeIsFollowed(r)
	if err != nil {
		return t, err
	}
	if !followed {
		return t, nil
	}
	// Recheck does not prove a doctor: a station of 0.6 keeps the field when its nurse takes the task over.
	taker, err := ReadOrNone(r, StaffKind, t.TakenBy)
	if err != nil {
		return t, err
	}
	if len(taker.Roles) > 0 && !HasClinicianRole(taker.Roles) {
		attended := Attendance{By: t.TakenBy, At: t.Taken}
		t.release()
		t.Attended = attended
		return t, nil
	}
	t.Recheck = true
	return t, nil
}

func (t Task) takeIsFollowed(r protocol.Reader) (bool, error) {
	if t.Recheck || r.Now().Sub(t.Taken) < recentTake {
		return true, nil
	}
	for _, since := range []time.Time{t.waitingSince(), t.Taken.Add(RingAgainAfter)} {
		e, err := ReadOrNone(r, EscalationKind, t.escalationSince(since).ID)
		if err != nil {
			return false, err
		}
		if e.Rechecks {
			return true, nil
		}
	}
	return false, nil
}

// OnAlarmChannel is false for a task that was stored before alarms rang, which has no TaskAlarm. It stays listed and
// never rings. One that a station sends late joins the channel when it reaches the county.
func (t Task) OnAlarmChannel(r protocol.Reader) (bool, error) {
	if !t.Alarm.Since.IsZero() {
		return true, nil
	}
	return Exists(r, t.EscalationRef())
}
