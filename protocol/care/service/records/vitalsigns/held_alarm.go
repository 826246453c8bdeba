package vitalsigns

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// The held critical readings of one device share a task. It has the ID of one that still waits, by which it is
// closed, and leads to the newest, whose page lists them all.

const (
	signSeparator = " | "
	maxSigns      = 4                // in a task's subject
	sameAlarmFor  = 10 * time.Minute // a monitor that repeats a value within this time brings no new evidence

	// maxCompared is how many of the newest held readings a repeat is looked for in, so that each reading of a flood
	// costs the same. A value that comes back after more than these rings again.
	maxCompared = 50

	// maxListed is how many other critical readings a page lists and discards. Each may have a task to close.
	maxListed = protocol.MaxWrites/2 - 2
)

// criticalSign is the critical values of an observation, for its alarm: "血压 205/125 mmHg".
func criticalSign(o *observation.Observation) string {
	pressure, _, _ := summaryOf(o, observation.Pressure)
	critical := observation.Observation{Values: slices.DeleteFunc(slices.Clone(o.Values), func(v observation.Value) bool {
		partOfPair := v.Code == observation.CodeSystolic || v.Code == observation.CodeDiastolic
		return !v.Flag.Alarming() && !(partOfPair && v.Kept() && pressure.Alarming())
	})}
	var parts []string
	for _, f := range brief(&critical) {
		parts = append(parts, strings.TrimSpace(f.Name+" "+f.Figure+" "+f.Unit))
	}
	return strings.Join(parts, " · ")
}

// joinSigns takes signs newest first, and marks where it cut.
func joinSigns(signs []string) string {
	var distinct []string
	for _, sign := range signs {
		if sign == "" || slices.Contains(distinct, sign) {
			continue
		}
		if len(distinct) == maxSigns {
			distinct = append(distinct, "…")
			break
		}
		distinct = append(distinct, sign)
	}
	return strings.Join(distinct, signSeparator)
}

func heldPath(id care.ID) string { return "/exam/unassigned/" + string(id) }

// sharedAlarm returns a device's open task, or the zero Task. A task without a TaskAlarm stays single.
func sharedAlarm(r protocol.Reader, site protocol.Site, device care.ID) (care.Task, error) {
	q := care.TasksByNow.Where(string(care.Doctor), "true", "open")
	urgent, err := care.All(r, care.TaskKind, q)
	if errors.Is(err, protocol.ErrNoIndex) {
		return care.Task{}, nil // while it is built, each reading rings by itself
	}
	if err != nil {
		return care.Task{}, err
	}
	for _, found := range urgent {
		t := found.Value
		if t.Reason != TaskAssign || t.Site != site || t.Alarm.Since.IsZero() {
			continue
		}
		h, err := care.ReadOrNone(r, HeldKind, t.About.ID)
		if err != nil {
			return care.Task{}, err
		}
		if h.Reading.Device == device {
			return t, nil
		}
	}
	return care.Task{}, nil
}

// ringHeld rings for a held critical reading, with t unless its device has a task.
func ringHeld(d *care.Deed, t care.Task, h *Held) error {
	o := &h.Reading
	shared, err := sharedAlarm(d, d.Site(), o.Device)
	if err != nil {
		return err
	}
	if shared.State != "" {
		repeated, err := repeatsAlarm(d, t.About.ID, h)
		if err != nil {
			return err
		}
		if repeated {
			return nil
		}
		t.About = shared.About
	}
	signs := append([]string{criticalSign(o)}, strings.Split(shared.Subject, signSeparator)...)
	return t.Ring(d, assignTask(t.About.ID), joinSigns(signs))
}

func repeatsAlarm(r protocol.Reader, id care.ID, h *Held) (bool, error) {
	o := &h.Reading
	q := HeldByState.Where(string(o.Site), string(Waiting)).Since(o.Received.Add(-sameAlarmFor)).NewestFirst()
	recent, _, err := care.First(r, HeldKind, q, maxCompared)
	sign := criticalSign(o)
	return slices.ContainsFunc(recent, func(f care.Found[Held]) bool {
		sameSource := f.Value.Reading.Device == o.Device && f.Value.Name == h.Name
		return f.Ref.ID != id && sameSource && criticalSign(&f.Value.Reading) == sign
	}), err
}

// otherCritical lists the critical readings of h's device that wait, newest first.
func otherCritical(r protocol.Reader, h *Held, except ...care.ID) ([]care.Found[Held], error) {
	found, err := heldAt(r, h.Site)
	return slices.DeleteFunc(found, func(f care.Found[Held]) bool {
		o := &f.Value.Reading
		sharesAlarm := o.Device == h.Reading.Device && o.Flag.Alarming() && !f.Value.typedWithNote()
		return !sharesAlarm || slices.Contains(except, f.Ref.ID)
	}), err
}

// keepTaken gives an assigned reading's alarm to whoever took or attended it while it was held. It rings anew only if
// the person's own limits make other values critical.
func keepTaken(d *care.Deed, h *Held, id care.ID) error {
	if h.typedWithNote() {
		return nil
	}
	shared, err := sharedAlarm(d, h.Site, h.Reading.Device)
	if err != nil {
		return err
	}
	ref := care.TaskKind.Ref(alarmTask(id))
	t, err := care.ReadOrNone(d, care.TaskKind, ref.ID)
	if err != nil {
		return err
	}
	sameEvidence := t.Untaken() && t.Subject == criticalSign(&h.Reading)
	switch {
	case !sameEvidence:
		return nil
	case shared.Attended.By == d.Actor.ID: // naming the patient does not put off the call for a doctor
		t.Attended, t.Alarm.Since = shared.Attended, shared.AlarmAt(d.Now()).Since
	case shared.TakenBy == d.Actor.ID:
		t.TakenBy, t.Taken, t.Recheck = d.Actor.ID, d.Now(), true
	default:
		return nil
	}
	_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: ref, Subject: t.Person, Scopes: t.StationScopes()}, &t)
	return err
}

// narrowAlarm lets a shared task go on, without ringing anew, for the critical readings of h's device that are left
// once some were dealt with.
func narrowAlarm(d *care.Deed, h *Held, done ...care.ID) error {
	if !h.Reading.Flag.Alarming() || h.typedWithNote() {
		return nil
	}
	t, err := sharedAlarm(d, h.Site, h.Reading.Device)
	if err != nil {
		return err
	}
	others, err := otherCritical(d, h, done...)
	if err != nil {
		return err
	}
	var left []care.ID
	var signs []string
	for _, f := range others {
		hasTask, err := care.Exists(d, care.TaskKind.Ref(assignTask(f.Ref.ID)))
		if err != nil {
			return err
		}
		if !hasTask || f.Ref == t.About {
			left, signs = append(left, f.Ref.ID), append(signs, criticalSign(&f.Value.Reading))
		}
	}
	if t.State == "" || len(left) == 0 {
		return nil
	}
	if slices.Contains(done, t.About.ID) {
		t.About = HeldKind.Ref(left[len(left)-1])
	}
	t.Path, t.Subject = heldPath(left[0]), joinSigns(signs)
	t.Alarm.Renewals++ // wins a merge with a revision that still leads to the finished reading
	d.Hurry()          // the next critical reading builds on this revision, and must not wait for a slower lane
	draft := protocol.Draft{Ref: care.TaskKind.Ref(assignTask(t.About.ID)), Scopes: []protocol.Scope{protocol.SiteScope(h.Site)}}
	_, err = care.Write(d, care.TaskKind, draft, &t)
	return err
}
