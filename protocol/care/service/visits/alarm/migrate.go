package alarm

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// staysOffChannel reports whether the county only moved, merged or joined a task from before alarms rang.
func staysOffChannel(t care.Task, c *protocol.Change, w *protocol.Write) bool {
	rearranged := c.Site == protocol.County && (len(w.Parents) > 0 || t.IsJoint())
	return rearranged && t.Alarm.Since.IsZero()
}

// isLateTake reports whether a station of release 0.6 has sent a take since the upgrade. t is as it was stored.
func (s service) isLateTake(t care.Task, c *protocol.Change) bool {
	return c.Site != protocol.County && c.Actor.ID == t.TakenBy && s.types.AwaitsReview(t)
}

// followTake stores Escalation.Rechecks for such a take, so that it expires however late it arrived.
func (s service) followTake(d *care.Deed, t care.Task) error {
	if t.State != "open" || !s.types.NeedsDoctor(t) {
		return nil
	}
	onChannel, err := t.OnAlarmChannel(d)
	if err != nil {
		return err
	}
	if !onChannel {
		return nil
	}
	e, err := s.readEscalation(d, t)
	if err != nil {
		return err
	}
	return e.write(d)
}

// waitingSince does not trust the Opened of a task without a TaskAlarm: it can be that of a doubt that was joined to it.
func waitingSince(t care.Task, now time.Time) time.Time {
	state := t.AlarmAt(now)
	if t.Alarm.Since.IsZero() && !state.Again {
		return t.LastRaised()
	}
	return state.Since
}

// reportedSign finds the sign of a task without a Subject in the report behind it.
func reportedSign(r protocol.Reader, t care.Task) (string, error) {
	q := care.AlarmsByPerson.For(t.Person).Since(t.Opened.Truncate(time.Second)).NewestFirst()
	reports, err := care.All(r, care.AlarmKind, q)
	for _, report := range reports {
		if doubt := (care.Task{Words: report.Value.Source}).IsDoubt(); !doubt {
			return cmp.Or(care.SignOf(report.Value.Flag), t.Words), nil
		}
	}
	return t.Words, err
}
