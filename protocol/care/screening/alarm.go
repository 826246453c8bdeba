package screening

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/triage"
)

// An alarm never waits for WhoQuestion. It is raised under the asker, who can say afterwards that somebody else is ill.

const otherPatientAlarmWords = "居民说生病的是别人，请马上联系本人，问清病人是谁、在哪里。"

// AwaitsPatient reports whether a doctor was called before the asker had said who is ill.
func (s *Screening) AwaitsPatient() bool {
	called := s.Urgency == triage.Emergency || !s.Alerted.IsZero()
	return called && s.Complaint.Screen && s.Complaint.last(WhoQuestion) < 0
}

// NoteOtherPatient adds to the screening's open alarm that the asker is not the patient. The alarm rings again, since
// the doctor who took it may be looking for the wrong person.
func (s *Screening) NoteOtherPatient(d *care.Deed, id care.ID) error {
	open, err := care.OpenAlarms(d, s.Person)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(open, func(t care.Found[care.Task]) bool { return !t.Value.IsDoubt() }) {
		return nil
	}
	return care.AlarmAbout(s.Person, otherPatientAlarmWords).RaiseAlarm(d, "sign-"+id+".who", s.Flag, s.Complaint.Account())
}

// SavePatient stores a late answer to WhoQuestion. The result stays as it is.
func (s *Screening) SavePatient(d *care.Deed, id care.ID) error {
	if err := s.cancelUnregistered(d); err != nil {
		return err
	}
	return s.write(d, id)
}

// OnlyAboutOthers reports whether the resident has said, of an open alarm and of each that was joined to it, that
// somebody else is ill. An alarm without that answer may be their own.
func OnlyAboutOthers(r protocol.Reader, open care.Found[care.Task]) (bool, error) {
	q := care.TasksByPerson.Where(string(open.Value.Person), "done")
	done, err := care.All(r, care.TaskKind, q)
	if err != nil {
		return false, err
	}
	alarms := slices.DeleteFunc(done, func(t care.Found[care.Task]) bool {
		joined := t.Value.Joined() && !t.Value.Opened.Before(open.Value.Opened)
		return !joined || !t.Value.IsAlarm() || t.Value.IsDoubt()
	})
	alarms = slices.DeleteFunc(append(alarms, open), func(t care.Found[care.Task]) bool { return t.Value.IsJoint() })
	for _, t := range alarms {
		about, err := complaintOf(r, t)
		if err != nil {
			return false, err
		}
		screening, err := OtherPatient(r, t.Value.Person, about)
		if err != nil {
			return false, err
		}
		if screening == "" {
			return false, nil
		}
	}
	return len(alarms) > 0, nil
}

// complaintOf is the record that raised an alarm. The task of an unanswered question names its screening only in its
// ID; see Screening.Alert.
func complaintOf(r protocol.Reader, t care.Found[care.Task]) (protocol.Ref, error) {
	screenings, err := Recent(r, t.Value.Person)
	if err != nil {
		return protocol.Ref{}, err
	}
	for i := range screenings {
		if strings.HasPrefix(string(t.Ref.ID)+".", "sign-"+string(screenings[i].Ref.ID)+".") {
			return screenings[i].Value.About, nil
		}
	}
	return t.Value.About, nil
}
