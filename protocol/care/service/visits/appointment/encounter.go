package appointment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screen"
)

// encounterPath opens the visit's form for a clinician who attends a patient. It is empty for anybody else.
func encounterPath(l *care.Look, person care.ID) (string, error) {
	path := "/visit/new/" + string(person)
	if !slices.Contains(care.Clinicians, l.Actor.Role) || !l.MayOpen(path) {
		return "", nil
	}
	attends, err := l.Attends(person)
	if !attends {
		return "", err
	}
	return path, err
}

// triageDays is how long before a booking a complaint counts as its reason.
const triageDays = 7

// triageWords are the patient's last complaint that may have led to a booking, without the generated suggestions.
func triageWords(l *care.Look, a *Appointment) (out screen.Summary, _ error) {
	timelines := care.Contributions[chart.TimelineSource](l.Roster())
	at := slices.IndexFunc(timelines, func(t chart.TimelineSource) bool { return t.Kind == riskassessment.KindAssessment })
	if at < 0 {
		return out, nil
	}
	shown, err := l.MayShow(a.Person, care.ConsentHealth)
	if !shown {
		return out, err
	}
	q := riskassessment.AssessmentsByPerson.For(a.Person).Since(a.At.AddDate(0, 0, -triageDays)).Before(a.End)
	last, _, err := care.First(l, riskassessment.AssessmentKind, q.NewestFirst(), 1) // earlier ones are in the chart
	if len(last) == 0 {
		return out, err
	}
	item, err := timelines[at].Item(l, &last[0].Record)
	aboutAnother := item.Title == ""
	if aboutAnother || last[0].Value.Complaint == "" {
		return out, err
	}
	out.Rows = []screen.SummaryRow{
		{Key: "导诊时的自述", Value: last[0].Value.Complaint, Recorded: true},
		{Key: "导诊时间", Value: screen.Stamp(item.At)},
	}
	return out, err
}

// addEncounter gives a clinician the way into the called patient's visit, and the patient's own words. The page of a
// booking cannot show those, since its purpose is not care.
func (row *QueueRow) addEncounter(l *care.Look, a *Appointment) (err error) {
	if row.Encounter, err = encounterPath(l, a.Person); err != nil {
		return err
	}
	if row.Encounter == "" {
		return nil
	}
	words, err := triageWords(l, a)
	if _, refused := protocol.AsRefusal(err); refused {
		return nil
	}
	if len(words.Rows) > 0 {
		row.Triage = &words
	}
	return err
}

var bookedQueue = reception.BookedQueue{InRoom: calledIn}

func calledIn(l *care.Look, person care.ID) (bool, *screen.Summary, error) {
	today := care.StartOfDay(l.Now())
	booked, err := care.All(l, AppointmentKind, AppointmentsByPerson.For(person).Since(today).Before(today.AddDate(0, 0, 1)))
	if err != nil {
		return false, nil, err
	}
	for _, a := range booked {
		q, err := readQueue(l, a.Value.Session)
		if err != nil {
			return false, nil, err
		}
		if place, called := q.Current(); called && place.Appointment == a.Ref.ID {
			var row QueueRow
			err := row.addEncounter(l, &a.Value)
			return true, row.Triage, err
		}
	}
	return false, nil, nil
}
