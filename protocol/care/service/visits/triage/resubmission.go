package triage

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

type resubmissionInput struct {
	ID      care.ID `json:"id"` // of a screening
	Patient string  `json:"patient"`
}

var resubmissionView = care.Show(care.View{
	Name: "triage.resubmission", Personal: true, Roles: care.Roles(care.Resident), Errand: care.ErrandAny, Purpose: care.ForCare,
}, func(l *care.Look, in resubmissionInput) (screening.Resubmission, error) {
	sc, err := findScreening(l, l.Actor, in.ID)
	if err != nil {
		return screening.Resubmission{}, err
	}
	if err := needAnswerable(l, &sc); err != nil {
		return screening.Resubmission{}, err
	}
	enquiry, declared := sc.Enquiry(l.Roster())
	if !declared {
		return screening.Resubmission{}, unknownChoice()
	}
	l.Saw(sc.Person, 1)
	again, err := enquiry.Resubmit(l, sc.About.ID, care.ID(in.Patient))
	again.Back = sc.Path
	return again, err
})

// withdraw refuses a record that cannot be resubmitted, such as a consultation that a doctor has accepted.
func withdraw(d *care.Deed, sc *screening.Screening, id care.ID) error {
	enquiry, declared := sc.Enquiry(d.Roster())
	if !declared {
		return unknownChoice()
	}
	if _, err := enquiry.Resubmit(d, sc.About.ID, sc.Person); err != nil {
		return err
	}
	return sc.Withdraw(d, id)
}

// resubmit needs no patient, since triage takes them from the session.
func (s service) resubmit(r protocol.Reader, id, _ care.ID) (screening.Resubmission, error) {
	a, err := find(r, id)
	if err != nil {
		return screening.Resubmission{}, err
	}
	const next = casePath + "{about}"
	if a.Voice != "" {
		voice, _, err := s.media.Attached(r, a.Voice)
		return screening.Resubmission{Action: "triage.leave-voice", Input: voiceMessage{voice}, Next: next}, err
	}
	in := Description{Text: a.Complaint}
	for i, id := range a.Symptoms { // a description takes one chosen symptom, and the others in words
		if i == 0 {
			in.Symptom = id
		} else if symptom := rules.Default().Symptom(id); symptom != nil {
			in.Text = strings.TrimSpace(in.Text + "\n" + symptom.Name.ZH)
		}
	}
	return screening.Resubmission{Action: "triage.describe", Input: in, Next: next}, nil
}
