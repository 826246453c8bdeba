package appointment

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// careSteps gives a booking step for each current appointment, and a clinic step once it is confirmed.
func careSteps(r protocol.Reader, person care.ID, since time.Time) (out []parts.CareStep, err error) {
	found, err := care.All(r, AppointmentKind, AppointmentsByPerson.For(person).Since(care.StartOfDay(since)))
	for i := range found {
		a := found[i].Value
		current := (a.Live() || a.State == Displaced) && !a.Start.Before(care.StartOfDay(r.Now()))
		if !current && (a.State != Seen || a.Changed.Before(since)) {
			continue
		}
		step := parts.CareStep{Stage: parts.StageBooking, Done: a.Holding(), At: a.Start, Org: a.Org, Department: a.Department}
		step.Label, step.Icon = a.State.Mark().Text, "calendar-check"
		step.Path = "/appointment/mine/" + string(found[i].Ref.ID)
		if a.Live() && current {
			n, err := lookUp(r, a.Org, a.Department, a.Doctor)
			if err != nil {
				return nil, err
			}
			step.Subject, step.Due, step.Booked = n.Doctor, a.Start, true
		}
		step.Note = strings.Join(a.notes(), "\n")
		out = append(out, step)
		if a.Holding() {
			step.Stage, step.Done, step.About = parts.StageClinic, a.State == Seen, found[i].Ref
			step.Label, step.Icon, step.Due = "按预约去看病", "stethoscope", a.Start
			if a.Turn > 0 {
				step.Turn = turn(a.Turn)
			}
			if a.reassigned() {
				step.Label, step.Changed = changedWords, true
			}
			out = append(out, step)
		}
	}
	return out, err
}

var bookingHold = parts.BookingHold{
	Set: func(d *care.Deed, person care.ID, flag string) error {
		if _, raised, err := alarmOf(d, person); raised || err != nil {
			return err
		}
		a := Alarm{Flag: flag, At: d.Now(), Site: d.Site()}
		_, err := care.Write(d, AlarmKind, protocol.Draft{Ref: AlarmKind.Ref(person), Subject: person}, &a)
		return err
	},
	Clear: func(d *care.Deed, person care.ID, set time.Time, finding string) error {
		all, err := care.ReadLinked(d, AlarmKind, person)
		for i := 0; i < len(all) && err == nil; i++ {
			if a := &all[i].Value; a.At.Equal(set) {
				a.Cleared, a.By, a.Finding = d.Now(), d.Actor.ID, finding
				err = care.Put(d, AlarmKind, all[i].Ref.ID, a)
			}
		}
		return err
	},
}
