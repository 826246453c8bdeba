package triage

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screening"
)

// patientQuestion is the page on which the viewer can say whom their latest alarm is about, or "".
func patientQuestion(l *care.Look) (string, error) {
	if l.Actor.Role != care.Resident {
		return "", nil
	}
	all, err := screening.Recent(l, care.Self(l.Actor))
	if _, refused := protocol.AsRefusal(err); refused { // the address is shown without consent too
		return "", nil
	}
	if err != nil {
		return "", err
	}
	l.Saw(care.Self(l.Actor), 1)
	at := slices.IndexFunc(all, func(s care.Found[screening.Screening]) bool {
		return s.Value.By == l.Actor.ID && s.Value.AwaitsPatient()
	})
	if at < 0 {
		return "", nil
	}
	return screening.ConfirmPath(all[at].Ref.ID), nil
}

// namePatient takes the answer to who is ill after an emergency. The complaint is not assessed again, since no answer
// ends an alarm.
func (s service) namePatient(d *care.Deed, sc *screening.Screening, in Answer) error {
	if in.Question != screening.WhoQuestion {
		return emergencyRefusal(sc.Flag)
	}
	if in.Choice == screening.ChoiceRefiled { // the record is not withdrawn: its alarm is open, and has the number to ring
		in.Choice = screening.ChoiceOther
	}
	if !sc.Complaint.Add(screening.Reply{Question: in.Question, Value: in.Value}, in.Choice, nil) {
		return unknownChoice()
	}
	if err := sc.SavePatient(d, in.ID); err != nil {
		return err
	}
	if sc.About.Kind == riskassessment.KindAssessment {
		if err := s.nameAssessedPatient(d, sc); err != nil {
			return err
		}
	}
	other, err := sc.Complaint.AboutAnother(d, sc.Person, sc.At)
	if err != nil {
		return err
	}
	if !other {
		return nil
	}
	return sc.NoteOtherPatient(d, in.ID)
}

// nameAssessedPatient copies the answer to the assessment, and lets the asker book again if no alarm is their own.
func (s service) nameAssessedPatient(d *care.Deed, sc *screening.Screening) error {
	a, err := find(d, sc.About.ID)
	if err != nil {
		return err
	}
	a.SetAnswers(sc.Complaint)
	if err := care.Put(d, riskassessment.AssessmentKind, sc.About.ID, &a); err != nil {
		return err
	}
	other, err := a.AboutAnother(d)
	if err != nil {
		return err
	}
	if !other {
		return nil
	}
	own, err := hasOwnAlarm(d, a.Person)
	if err != nil {
		return err
	}
	if own {
		return nil
	}
	return s.releaseBooking(d, &a, "求助人说生病的是别人")
}

func hasOwnAlarm(r protocol.Reader, person care.ID) (bool, error) {
	open, err := care.OpenAlarms(r, person)
	if err != nil {
		return false, err
	}
	for _, t := range open {
		if t.Value.IsDoubt() {
			continue
		}
		others, err := screening.OnlyAboutOthers(r, t)
		if err != nil {
			return false, err
		}
		if !others {
			return true, nil
		}
	}
	return false, nil
}
