package followup

import (
	"cmp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// withdrawReadings takes a voided visit's readings out of the vital signs. A value is filed once a day, so those that
// another visit of the day shares are filed again for that visit.
func (ports Ports) withdrawReadings(d *care.Deed, id care.ID, voided *Visit) error {
	const reason = "随访记录已作废"
	q := VisitsByPerson.For(voided.Person).NewestFirst()
	q.From, q.To = parseDay(voided.Date), parseDay(addDays(voided.Date, 1))
	visits, err := care.All(d, VisitKind, q)
	err = cmp.Or(err, ports.VoidReadings(d, id, reason))
	for _, f := range visits {
		err = cmp.Or(err, ports.VoidReadings(d, refiledID(id, f.Ref.ID), reason))
	}
	for _, f := range visits {
		if v := f.Value; f.Ref.ID != id && v.Voided == "" && v.Date == voided.Date {
			v.Measurements = v.sharedWith(&voided.Measurements)
			err = cmp.Or(err, ports.FileReadings(d, refiledID(f.Ref.ID, id), &v))
		}
	}
	return err
}

// refiledID names the readings that a visit took over from a voided one. Two whole IDs could be too long.
func refiledID(visit, voided care.ID) care.ID {
	return visit + "." + care.ID(seal.Sum([]byte(voided)).String()[:12])
}

func (m *Measurements) sharedWith(o *Measurements) Measurements {
	out := Measurements{
		Pulse:         ifSame(m.Pulse, o.Pulse),
		Temperature:   ifSame(m.Temperature, o.Temperature),
		Weight:        ifSame(m.Weight, o.Weight),
		Glucose:       ifSame(m.Glucose, o.Glucose),
		RandomGlucose: ifSame(m.RandomGlucose, o.RandomGlucose),
		OffScale:      ifSame(m.OffScale, o.OffScale),
	}
	if m.Systolic == o.Systolic && m.Diastolic == o.Diastolic {
		out.Systolic, out.Diastolic = m.Systolic, m.Diastolic
	}
	return out
}

func ifSame[T ~string](a, b T) T {
	if a == b {
		return a
	}
	return ""
}
