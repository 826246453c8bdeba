package consult

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

// triagedComplaint is what the viewer told triage about the patient in this sitting, or "".
func triagedComplaint(l *care.Look, person care.ID) (string, error) {
	all, err := screening.Recent(l, person)
	at := slices.IndexFunc(all, func(s care.Found[screening.Screening]) bool { return s.Value.About.Kind == "triage" })
	if at < 0 {
		return "", err
	}
	s := &all[at].Value
	if s.By != l.Actor.ID || l.Now().Sub(s.At) > screening.Sitting || s.Urgency == triage.Emergency {
		return "", nil
	}
	if other, err := s.Complaint.AboutAnother(l, person, s.At); other || err != nil {
		return "", err
	}
	var parts []string
	for _, id := range s.Complaint.Symptoms {
		if symptom := triage.Default().Symptom(id); symptom != nil {
			parts = append(parts, symptom.Name.ZH)
		}
	}
	if text := s.Complaint.Text; text != "" && text != care.Withheld {
		parts = append(parts, text)
	}
	return strings.Join(parts, "，"), nil
}
