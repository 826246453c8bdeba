package vitalsigns

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// wordsMismatch tells apart the review task whose reason is in a note, and not in the reading.
const wordsMismatch = "病历里的体征已改写，与这条测量记录对不上，请复核"

// alarmResult ends the alarm of a reading that staff withdrew, or corrected to values that are not critical. After the
// system's correction a clinician still has to decide.
func alarmResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	h, err := care.ReadOrNone(r, HeldKind, t.About.ID)
	if err != nil {
		return "", err
	}
	switch { // a note's reading that was never filed
	case h.State == Deferred:
		return string(observation.EnteredInError), nil
	case h.State == Discarded && h.typedWithNote():
		return string(Discarded), nil
	}
	o, rec, err := findRef(r, t.About)
	if err != nil {
		return "", err
	}
	stands := o.Counts() && (o.Flag.Alarming() || rec.Conflicted())
	if stands || o.CorrectedBy == "" {
		return "", nil
	}
	return string(observation.EnteredInError), nil
}

// reviewResult ends the review of a reading that was withdrawn, or whose question a revision has settled.
func reviewResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	o, rec, err := findRef(r, t.About)
	if err != nil {
		return "", err
	}
	if !o.Counts() {
		return string(observation.EnteredInError), nil
	}
	corrected := o.Corrected.After(t.Opened)
	revised := len(rec.Head().Parents) > 0 && !rec.Conflicted()
	if !revised || t.Words == wordsMismatch && !corrected {
		return "", nil
	}
	p, _, err := care.Read(r, care.ResidentKind, o.Person)
	if err != nil {
		return "", err
	}
	switch {
	case !o.Flag.Alarming() && reviewReasonOf(&o, &p) != "":
		return "", nil
	case corrected:
		return string(observation.EnteredInError), nil
	}
	return "answered", nil
}

// assignResult ends the task of a held reading that was assigned or discarded. An alarm stays while it is the only one
// for other critical readings of the device.
func assignResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	h, _, err := care.Read(r, HeldKind, t.About.ID)
	if err != nil {
		return "", err
	}
	if h.State == Waiting {
		return "", nil
	}
	if !t.Now {
		return string(h.State), nil
	}
	others, err := otherCritical(r, &h)
	if err != nil {
		return "", err
	}
	result := string(h.State)
	for _, other := range others {
		own, err := care.ReadOrNone(r, care.TaskKind, assignTask(other.Ref.ID))
		if err != nil {
			return "", err
		}
		if other.Value.State != Waiting { // the running action has just dealt with it
			continue
		}
		if own.State == "open" {
			return string(h.State), nil
		}
		result = ""
	}
	return result, nil
}

// sharedAlarmOf names the reading under whose ID a held critical reading's device has its alarm.
func sharedAlarmOf(r protocol.Reader, written protocol.Ref) ([]care.ID, error) {
	h, _, err := care.Read(r, HeldKind, written.ID)
	if err != nil {
		return nil, err
	}
	if h.State == Waiting || !h.Reading.Flag.Alarming() {
		return nil, nil
	}
	t, err := sharedAlarm(r, h.Site, h.Reading.Device)
	if t.State == "" {
		return nil, err
	}
	return []care.ID{t.About.ID}, err
}
