package alarm

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	// settleTime lets the news that an alarm was taken follow the alarm itself after an outage.
	settleTime = 20 * time.Second
	// After promptRounds the phones are told hourly, so that one forgotten alarm does not use up the provider's daily
	// quota for those numbers.
	promptRounds = 6

	// A message that the provider has not accepted within acceptTime counts as failed, as one that it throttles.
	acceptTime = 10 * time.Second

	// A dangerous crossing moves on at a call-back's pace, and its messages end.
	crossingDoctorMinutes = 30
	crossingDutyMinutes   = 120
	crossingDutyRounds    = 3
)

// step is a group of phones. Its value is part of a notice's ID.
type step string

const (
	noStep     step = ""
	doctorStep step = "doctor"
	dutyStep   step = "duty"
)

// arrived puts an alarm on the channel when it reaches the county.
func (s service) arrived(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	var tasks []care.ID
	for _, w := range c.Writes {
		if w.Ref.Kind != care.KindTask {
			continue
		}
		t, err := readTask(r, w.Ref.ID)
		if err != nil {
			return nil, err
		}
		if s.mayEscalate(t) && t.Untaken() && !staysOffChannel(t, &c, &w) || s.isLateTake(t, &c) {
			tasks = append(tasks, w.Ref.ID)
		}
	}
	return requests("alarm.escalate", tasks)
}

// dueSteps finds the paging alarms whose escalation has changed or must go on.
func (s service) dueSteps(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	alarms, err := s.openAlarms(r, s.mayEscalate)
	if err != nil {
		return nil, err
	}
	var due []care.ID
	for _, t := range alarms {
		if !t.Value.AlarmAt(r.Now()).Pages {
			continue
		}
		e, err := s.readEscalation(r, t.Value)
		if err != nil {
			return nil, err
		}
		if e.crossing && !e.begun { // its arrival showed that it is none
			continue
		}
		if e.changed || e.due(r.Now()) != noStep {
			due = append(due, t.Ref.ID)
		}
	}
	return requests("alarm.escalate", due)
}

// escalate stores a step and its notices in one Change, so that a new leader neither repeats nor skips it.
func (s service) escalate(d *care.Deed, in taskInput) error {
	t, err := s.readAlarm(d, in.Task)
	if err != nil {
		return err
	}
	if !s.mayEscalate(t) {
		return nil
	}
	if !t.AlarmAt(d.Now()).Pages {
		return s.followTake(d, t)
	}
	e, err := s.readEscalation(d, t)
	if err != nil {
		return err
	}
	if e.crossing && !e.begun {
		sides, unreadable := s.types.Of(t).SidesFor(d, in.Task, t)
		if len(sides) == 0 && unreadable == nil { // one that cannot be read counts as a crossing
			return nil
		}
	}
	for next := e.due(d.Now()); next != noStep; next = e.due(d.Now()) {
		if err := e.notify(d, s.types, next); err != nil {
			return err
		}
	}
	return e.write(d)
}

func (e *escalation) write(d *care.Deed) error {
	if !e.changed {
		return nil
	}
	_, err := care.Write(d, care.EscalationKind, protocol.Draft{Ref: e.ref, Scopes: e.task.StationScopes()}, &e.Escalation)
	return err
}

// escalation is the stored record with what decides its next step.
type escalation struct {
	care.Escalation
	ref      protocol.Ref
	task     care.Task
	settings care.AlarmSettings
	noDoctor bool // every message of the last round to the station's doctors failed, or there was none
	noDuty   bool // the last round to the county's doctors had messages, and all failed
	changed  bool
	crossing bool // it does not ring
	begun    bool // it has been stored
	shared   bool // it is a call for which its patient's alarm sends the messages
}

func (s service) readEscalation(r protocol.Reader, t care.Task) (*escalation, error) {
	ref := t.EscalationAt(r.Now())
	stored, err := care.ReadOrNone(r, care.EscalationKind, ref.ID)
	if err != nil {
		return nil, err
	}
	settings, err := care.ReadAlarmSettings(r)
	if err != nil {
		return nil, err
	}
	e := &escalation{
		Escalation: stored,
		ref:        ref,
		task:       t,
		settings:   settings,
		crossing:   !s.types.Rings(t),
		begun:      !stored.Arrived.IsZero(),
	}
	if !e.Rechecks {
		e.Rechecks, e.changed = true, true
	}
	if e.crossing {
		e.settings.DoctorMinutes = crossingDoctorMinutes
		e.settings.DutyMinutes, e.settings.RepeatMinutes = crossingDutyMinutes, crossingDutyMinutes
	}
	if err := e.skipSilentDesk(r); err != nil {
		return nil, err
	}
	if !e.begun {
		e.Since, e.Arrived, e.changed = waitingSince(t, r.Now()), r.Now(), true
	}
	if err := s.shareWithCalls(r, e); err != nil {
		return nil, err
	}
	// Neither a station's clock that runs ahead, nor a county's that is set back, may postpone a step.
	for _, at := range []*time.Time{&e.Since, &e.Arrived, &e.Doctor.At, &e.Duty.At} {
		if at.After(r.Now()) {
			*at, e.changed = r.Now(), true
		}
	}
	e.noDoctor, err = e.collectReceipts(r, doctorStep)
	if err != nil {
		return nil, err
	}
	dutyFailed, err := e.collectReceipts(r, dutyStep)
	e.noDuty = dutyFailed && e.Duty.Messages > 0
	return e, err
}

func (e *escalation) state(of step) *care.EscalationStep {
	if of == doctorStep {
		return &e.Doctor
	}
	return &e.Duty
}

func (e *escalation) due(now time.Time) step {
	next, from, minutes := dutyStep, e.Duty.At, e.settings.RepeatMinutes
	switch {
	case e.shared, now.Sub(e.Arrived) < settleTime, e.crossing && e.Duty.Rounds >= crossingDutyRounds:
		return noStep
	case e.Doctor.Rounds == 0:
		next, from, minutes = doctorStep, e.Since, e.settings.DoctorMinutes
	case e.Duty.Rounds == 0 && e.noDoctor, e.Duty.Rounds == 1 && e.noDuty:
		return dutyStep
	case e.Duty.Rounds == 0:
		from, minutes = e.Doctor.At, e.settings.DutyMinutes
	case e.Duty.Rounds >= promptRounds:
		minutes = maxMinutes
	}
	if now.Sub(from) < time.Duration(minutes)*time.Minute {
		return noStep
	}
	return next
}

func (e *escalation) noticeReason(of step, n int) string {
	return fmt.Sprintf("%s-%d-%d", of, e.state(of).Rounds, n)
}

// collectReceipts notes a delivered message, for the station's pages. It reports whether all of the last round failed.
func (e *escalation) collectReceipts(r protocol.Reader, of step) (allFailed bool, _ error) {
	state, failed := e.state(of), 0
	for n := range state.Messages {
		deliveries, err := care.Deliveries(r, care.NoticeRef(e.ref, e.noticeReason(of, n)))
		if err != nil {
			return false, err
		}
		for _, delivery := range deliveries {
			if delivery.State == care.DeliveryAcknowledged && !state.Delivered {
				state.Delivered, e.changed = true, true
			}
			if hasFailed(&delivery, r.Now()) {
				failed++
			}
		}
	}
	return failed >= state.Messages, nil
}

func hasFailed(d *care.Delivery, now time.Time) bool {
	if d.State == care.DeliverySent {
		return now.Sub(d.At) >= acceptTime
	}
	return d.State == care.DeliveryParked || d.State == care.DeliveryInDoubt
}
