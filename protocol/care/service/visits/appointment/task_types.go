package appointment

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

var taskTypes = care.TaskTypeList{
	{
		Reason: "rebook",
		Label:  "联系改约",
		For:    []care.Role{care.Scheduler},
		Paths:  []string{displacedPath},
		Within: rebookWithin,
		Sides:  bookingSides,

		ListPath:  displacedPath,
		OpenWhile: care.TaskRule{Reads: []protocol.Kind{KindAppointment, kindPhoneCall}, Result: rebookResult},
	},
	{
		Reason:        "doubled",
		Label:         "重复预约",
		For:           []care.Role{care.Scheduler},
		Paths:         []string{"/appointment/mine/{id}"},
		Within:        24 * time.Hour,
		ClosesAtDeath: true,
		ClosedByHand:  true,
		Sides:         bookingSides,
	},
}

// bookingSides gives a person's bookings in one session, and why the county could not keep one that was made apart.
func bookingSides(l *care.Look, _ care.ID, t care.Task) (sides []care.CrossingSide, _ error) {
	a, _, err := care.Read(l, AppointmentKind, t.About.ID)
	if err != nil {
		return nil, err
	}
	if t.Reason == "rebook" {
		session, err := l.Get(SessionKind.Ref(a.Session))
		if err != nil {
			return nil, err
		}
		afterStop := a.Cause == CauseStopped && !a.At.Before(care.DateOf(session.Head()))
		if !afterStop && a.Cause != CauseFenced && a.Cause != CauseClash {
			return nil, nil
		}
		sides = append(sides, care.CrossingSide{Site: protocol.County, At: t.Opened, Did: apologies[a.Cause]})
	}
	all, err := care.All(l, AppointmentKind, AppointmentsByPerson.For(a.Person))
	for _, f := range all {
		if b := f.Value; f.Ref == t.About || b.Session == a.Session && b.Holding() {
			sides = append(sides, care.CrossingSide{Site: b.Site, By: b.By, At: b.At, Did: "预约", What: screen.Stamp(b.Start) + " " + b.Number})
		}
	}
	return sides, err
}
