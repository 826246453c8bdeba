package alarm

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// shareWithCalls lets one series of messages serve an alarm and its patient's call. The alarm sends them, timed from
// the earlier of the two. A call that has sent messages goes on, since the alarm's would reach the duty list later.
func (s service) shareWithCalls(r protocol.Reader, e *escalation) (err error) {
	if e.crossing || e.Doctor.Rounds > 0 {
		return nil
	}
	if e.task.Reason == care.CallReason {
		e.shared, err = s.besidePagingAlarm(r, e.task)
		return err
	}
	calls, err := care.CallsBeside(r, s.others, e.task)
	if err != nil {
		return err
	}
	for _, call := range calls {
		if since := waitingSince(call.Value, r.Now()); since.Before(e.Since) {
			e.Since, e.changed = since, true
		}
	}
	return nil
}

func (s service) besidePagingAlarm(r protocol.Reader, call care.Task) (bool, error) {
	alarms, err := s.openAlarms(r, func(t care.Task) bool { return t.Site == call.Site && s.types.NeedsDoctor(t) })
	if err != nil {
		return false, err
	}
	for _, alarm := range alarms {
		if !alarm.Value.AlarmAt(r.Now()).Pages {
			continue
		}
		ahead, err := care.ReadOrNone(r, care.EscalationKind, alarm.Value.EscalationAt(r.Now()).ID)
		if err != nil {
			return false, err
		}
		if ahead.Duty.Rounds >= promptRounds { // hourly messages are too slow for a call
			continue
		}
		calls, err := care.CallsBeside(r, s.others, alarm.Value)
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(calls, func(c care.Found[care.Task]) bool { return c.Value.About == call.About }) {
			return true, nil
		}
	}
	return false, nil
}
