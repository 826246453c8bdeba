package appointment

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// Reactions: what must follow when a Change arrives, from here or from a
// station that was offline for days. Each reads what is true now, asks for what
// is missing, and asks for nothing when nothing is.

// booked are the actions after which an appointment may turn out not to hold.
var booked = []protocol.ActionName{"appointment.book", "appointment.request", "appointment.accept", "appointment.reschedule", "appointment.walk-in",
	HospitalAccept}

// calledOff are those after which something may have to be given up.
var calledOff = []protocol.ActionName{"appointment.cancel", "appointment.reschedule", "appointment.accept", "appointment.book",
	"appointment.displace", "appointment.decline", "conflict.resolve", "conflict.decide", care.SettleAction, HospitalAccept}

func reactions() []care.Reaction {
	county, both := care.InCounty, care.Everywhere
	on := func(names ...protocol.ActionName) []protocol.ActionName { return names }
	all := []care.Reaction{
		{Name: "appointment-plan", Place: county, Do: openPlanned,
			On: on("appointment.plan", "appointment.set-pattern", "appointment.end-holiday", "appointment.cancel-leave",
				"appointment.reopen")},
		{Name: "appointment-resumed", Place: county, On: on(care.SettleAction), Do: planResumed},
		{Name: "appointment-allot", Place: county, On: on("appointment.open", "appointment.confirm-block", "appointment.extra", "appointment.move"), Do: grantAllotted},
		{Name: "appointment-closed", Place: county, On: on("stations.retire"), Do: takeBack},
		{Name: "appointment-holiday", Place: county, On: on("appointment.holiday"), Do: stopHoliday},
		{Name: "appointment-leave", Place: county, On: on("appointment.add-leave", "appointment.cancel-leave"), Do: applyLeave},
		{Name: "appointment-stopped", Place: county, On: on("appointment.stop", "appointment.set-pattern"), Do: tellStopped},
		{Name: "appointment-substitute", Place: county, On: on("appointment.substitute"), Do: tellSubstitute},
		{Name: "appointment-hospital", Place: county, On: on("appointment.hospital-sold", SyncSlot), Do: tellWithdrawn},
		{Name: "appointment-holds", Place: county, On: booked, Do: eachAppointment(holds)},
		{Name: "appointment-merged", Place: county, On: on("conflict.resolve"), Do: eachAppointment(waitsInVain)},
		{Name: "appointment-prompt", Place: county, On: on("appointment.request"), Do: eachAppointment(acceptPromptly)},
		{Name: "appointment-both", Place: county, On: calledOff, Do: eachAppointment(cancelSurplus)},
		{Name: "appointment-release", Place: both, On: calledOff, Do: release},
	}
	for i := range all {
		all[i].Do = patient(all[i].Do)
	}
	return all
}

// patient keeps a reaction from stumbling for ever over a record that names
// something which is not here: then there is nothing to follow up. A host tries
// again what fails, and everybody behind would wait.
func patient(do func(protocol.Reader, protocol.Change) ([]care.Request, error)) func(protocol.Reader, protocol.Change) ([]care.Request, error) {
	return func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		out, err := do(r, c)
		if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrNotFound) {
			return nil, nil
		}
		return out, err
	}
}

// eachAppointment runs a rule on every appointment that a Change wrote, as it
// stands now. One whose conflict waits for a person is left alone.
func eachAppointment(rule func(protocol.Reader, care.ID, *Appointment) ([]care.Request, error)) func(protocol.Reader, protocol.Change) ([]care.Request, error) {
	return func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		var out []care.Request
		for _, w := range c.Writes {
			if w.Ref.Kind != KindAppointment {
				continue
			}
			a, ok, err := settled(r, w.Ref.ID)
			if err != nil {
				return nil, err
			}
			if !ok {
				continue
			}
			more, err := rule(r, w.Ref.ID, &a)
			if err != nil {
				return nil, err
			}
			out = append(out, more...)
		}
		return out, nil
	}
}

// settled reads an appointment when it is known what became of it: here, and
// not in a conflict that only a person can decide.
func settled(r protocol.Reader, id care.ID) (Appointment, bool, error) {
	rec, err := r.Get(AppointmentKind.Ref(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return Appointment{}, false, nil
	}
	if err != nil {
		return Appointment{}, false, err
	}
	v, ok := merge.Fold(rec.Heads, mergeAppointment)
	if !ok {
		return Appointment{}, false, nil
	}
	var a Appointment
	return a, true, protocol.Decode(v, &a)
}

// holds checks an appointment that arrived against what the county knows: a
// stopped session, a fence, a slot that went to somebody else, a second
// appointment of the same person, another doctor.
func holds(r protocol.Reader, id care.ID, a *Appointment) ([]care.Request, error) {
	if a.State != Requested && a.State != Booked && a.State != CheckedIn {
		return nil, nil
	}
	cause, err := broken(r, id, a)
	if err != nil {
		return nil, err
	}
	if cause != "" {
		return []care.Request{ask("appointment.displace", DisplaceInput{id, cause})}, nil
	}
	var out []care.Request
	session, err := readSession(r, a.Session)
	if err == nil && session.Doctor != a.Doctor {
		out = append(out, ask("appointment.new-doctor", ByAppointment{id}))
	}
	if err != nil {
		return nil, err
	}
	twice, err := doubled(r, id, a)
	if twice {
		out = append(out, ask("appointment.doubled", ByAppointment{id}))
	}
	return out, err
}

// waitsInVain displaces a check-in at a station that had not heard of the session's stop.
func waitsInVain(r protocol.Reader, id care.ID, a *Appointment) ([]care.Request, error) {
	session, err := readSession(r, a.Session)
	if a.State != CheckedIn || session.State != SessionStopped {
		return nil, err
	}
	return []care.Request{ask("appointment.displace", DisplaceInput{id, CauseStopped})}, nil
}

// broken is why an appointment cannot be kept, or empty.
func broken(r protocol.Reader, id care.ID, a *Appointment) (string, error) {
	session, err := readSession(r, a.Session)
	if err != nil {
		return "", err
	}
	if session.State == SessionStopped {
		return CauseStopped, nil
	}
	if a.State == Requested {
		return "", nil
	}
	if a.Numbers != "" {
		return unkept(r, id, a)
	}
	s, rec, err := readSlot(r, a.Slot)
	switch {
	case err != nil:
		return "", err
	case s.State == SlotWithdrawn:
		return CauseHospital, nil
	case s.Appointment == id:
		return "", nil
	}
	return lost(r, &rec, id)
}

// lost tells why a slot that an appointment was written into is not its own: it
// was sold behind a fence, or twice.
func lost(r protocol.Reader, rec *protocol.Record, id care.ID) (string, error) {
	history, err := r.History(rec.Ref)
	for _, h := range history {
		var s Slot
		if err := h.Decode(&s); err != nil {
			return "", err
		}
		if s.Appointment == id && h.Fence < rec.Custodian().Fence {
			return CauseFenced, nil
		}
	}
	return CauseClash, err
}

// doubled reports whether the person has another appointment in the session,
// made at a place that did not know of the first.
func doubled(r protocol.Reader, id care.ID, a *Appointment) (bool, error) {
	c, rec, err := care.Read(r, GuardKind, guardID(a.Person, a.Session))
	if errors.Is(err, protocol.ErrNotFound) || err == nil && !rec.Conflicted() {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if c.Appointment == "" || c.Appointment == id {
		return false, nil
	}
	other, _, err := settled(r, c.Appointment)
	if a.awaitsMove() {
		return false, err
	}
	movedTwice := a.Previous != "" && a.Previous == other.Previous // cancelSurplus ends one of them
	return !movedTwice, err
}

// acceptPromptly answers a request for a free slot of the county at once, where
// the department wants it so or the request is direct.
func acceptPromptly(r protocol.Reader, id care.ID, a *Appointment) ([]care.Request, error) {
	if a.State != Requested || a.Slot == "" {
		return nil, nil
	}
	if a.Direct { // the action looks at the slot, so that the loser of a race is answered too
		return []care.Request{ask("appointment.accept", AcceptInput{id, a.Slot})}, nil
	}
	dep, err := readDepartment(r, a.Department)
	if err != nil || !dep.Prompt {
		return nil, err
	}
	s, session, err := slotAndSession(r, a.Slot)
	if err != nil {
		return nil, err
	}
	ok, err := canSell(r, a.Slot, &s, &session)
	if err != nil || !ok {
		return nil, err
	}
	return []care.Request{ask("appointment.accept", AcceptInput{id, a.Slot})}, nil
}

func slotAndSession(r protocol.Reader, id care.ID) (Slot, Session, error) {
	s, _, err := readSlot(r, id)
	if err != nil {
		return s, Session{}, err
	}
	session, err := readSession(r, s.Session)
	return s, session, err
}

// cancelSurplus ends the bookings that reschedules at other sites made of an appointment. A cancellation wins over all
// of them, and of several reschedules the merge keeps one.
func cancelSurplus(r protocol.Reader, id care.ID, a *Appointment) (out []care.Request, err error) {
	if a.Next == "" {
		return nil, nil
	}
	all, err := care.All(r, AppointmentKind, AppointmentsByPerson.For(a.Person))
	for _, f := range all {
		kept := a.State != Cancelled && f.Ref.ID == a.Next
		if f.Value.Previous != id || kept {
			continue
		}
		surplus, last, err := Current(r, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		reason := "原预约已取消"
		if a.State != Cancelled {
			reason = "改约了两次，以后一次为准"
		}
		if last.Changeable(r.Now()) {
			out = append(out, ask("appointment.cancel", CancelInput{surplus, reason}))
		}
	}
	return out, err
}

// release asks for every slot that this site holds and whose appointment was
// given up elsewhere.
func release(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	var out []care.Request
	seen := map[care.ID]bool{"": true}
	for _, w := range c.Writes {
		id := w.Ref.ID
		switch w.Ref.Kind {
		case KindAppointment:
			a, ok, err := settled(r, id)
			if err != nil {
				return nil, err
			}
			if !ok {
				continue
			}
			id = a.Slot
		case KindSlot:
		default:
			continue
		}
		idle, err := idle(r, id)
		if err != nil {
			return nil, err
		}
		if idle && !seen[id] {
			out = append(out, ask("appointment.release", BySlot{id}))
		}
		seen[id] = true
	}
	return out, nil
}

// idle reports whether a slot of this site is kept for an appointment that does
// not need it.
func idle(r protocol.Reader, slot care.ID) (bool, error) {
	if slot == "" || doubtful(r) {
		return false, nil
	}
	there, err := care.Exists(r, SlotKind.Ref(slot))
	if err != nil || !there {
		return false, err
	}
	s, _, err := readSlot(r, slot)
	if err != nil || s.State != SlotBooked || s.Holder != r.Site() {
		return false, err
	}
	a, ok, err := settled(r, s.Appointment)
	return ok && (!a.Holding() || a.Slot != slot), err
}

// releaseSlot frees one such slot.
var releaseSlot = care.Do(care.Action{
	Name: "appointment.release", Title: "放回号源", Roles: []care.Role{care.System},
	Purpose: care.ForOperations, Lane: protocol.Administrative,
}, func(d *care.Deed, in BySlot) error {
	free, err := idle(d, in.Slot)
	if err != nil || !free {
		return err
	}
	s, _, err := readSlot(d, in.Slot)
	if err != nil {
		return err
	}
	s.State, s.Appointment = s.vacant(), ""
	return writeSlot(d, in.Slot, &s)
})

// doubledTask opens a task for somebody who holds two places in one session.
var doubledTask = care.Do(care.Action{
	Name: "appointment.doubled", Title: "同一次出诊约了两个号", Roles: []care.Role{care.System},
	Purpose: care.ForBooking, Lane: protocol.Administrative, Place: care.InCounty,
}, func(d *care.Deed, in ByAppointment) error {
	a, _, err := readAppointment(d, d.Actor, in.Appointment)
	if err != nil {
		return err
	}
	return care.Task{
		Reason: "doubled", For: care.Scheduler, Site: a.Site, About: AppointmentKind.Ref(in.Appointment), Person: a.Person,
		Path:  "/appointment/mine/" + string(in.Appointment),
		Words: "同一个人在两个地方约了同一次出诊。请联系本人，取消其中一个。",
	}.Open(d, "doubled-"+in.Appointment)
})
