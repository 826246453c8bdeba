package consult_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/care/service/visits/triage"
)

func TestAnotherPersonsFileIsVoidedInTheAskersChart(t *testing.T) {
	voice := care.Blob{Ref: strings.Repeat("cd", 32), Type: "audio/wav", Size: 9000}
	for action, in := range map[protocol.ActionName]form{
		"consult.ask": request(form{"photo": photo}), "triage.leave-voice": {"voice": voice},
	} {
		for who, void := range map[string]bool{"": false, screening.ChoiceRefiled: true, "other adult": true, "other adult refiled": true} {
			t.Run(string(action)+" "+who, func(t *testing.T) {
				f := setUp(t)
				f.county.Seed(care.ItemRef(triage.Item), "", &care.Item{State: care.ItemOnline})
				f.Settle()
				id := f.station.Do(patient, action, in).Asks
				for _, choice := range strings.Fields(who) {
					f.do(f.station, patient, "triage.confirm", form{"id": id, "question": "who", "value": "yes", "choice": choice})
					if choice == "adult" {
						f.denyAll(id)
					}
				}
				f.denyAll(id)
				f.county.Look(func(r protocol.Reader) error {
					files, err := care.All(r, attachment.MediaKind, attachment.AllMedia)
					if len(files) != 1 || (files[0].Value.Fault != nil) != void {
						t.Errorf("the files are %+v", files)
					}
					return err
				})
			})
		}
	}
}

// denyAll answers no to a screening's open questions.
func (f *fixture) denyAll(screening care.ID) {
	for {
		open := caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": screening}).Question
		if open == "" {
			return
		}
		f.do(f.station, patient, "triage.confirm", form{"id": screening, "question": open, "value": "no"})
	}
}

func TestAnotherPersonsFileIsVoidedThoughTheQuestionsAreNotFinished(t *testing.T) {
	for name, answers := range map[string][]string{
		"abandoned": {"who:other"},
		"emergency": {"who:other", "who:adult", "signs:breath"},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			id := f.county.Do(patient, "consult.ask", request(form{"photo": photo})).Asks
			for _, answer := range answers {
				question, choice, _ := strings.Cut(answer, ":")
				f.do(f.county, patient, "triage.confirm", form{"id": id, "question": question, "value": "yes", "choice": choice})
			}
			page := caretest.Show[triage.ConfirmPage](f.county, patient, "triage.question", form{"id": id})
			if name == "emergency" && page.Question != "" {
				f.do(f.county, patient, "triage.confirm", form{"id": id, "question": page.Question, "value": "yes"})
			}
			f.station.Look(func(r protocol.Reader) error {
				if s, err := care.ReadOrNone(r, screening.ScreeningKind, id); (s.Urgency == "emergency") != (name == "emergency") {
					t.Errorf("the urgency is %s: %v", s.Urgency, err)
				}
				if files, err := care.All(r, attachment.MediaKind, attachment.AllMedia); len(files) != 1 || files[0].Value.Fault == nil {
					t.Errorf("the files are %+v: %v", files, err)
				}
				errands, err := media.Errands(r, "v01")
				if len(errands) != 1 {
					t.Errorf("the station does not fetch the photo for its doctor: %+v", errands)
				}
				return err
			})
		})
	}
}
