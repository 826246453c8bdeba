package consult_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/triage"
	rules "xiangyi/protocol/triage"
)

// sendThrough enters a text on one of the channels, or in a field of a consultation.
func (r *renewal) sendThrough(entry, text string) care.Answer {
	switch entry {
	case "renewal":
		in := r.basedOn("consult-document/" + r.document)
		in["text"] = text
		return r.station.Do(patient, "consult.renew", in)
	case "medicines in use":
		return r.station.Do(patient, "consult.ask", request(form{"taking": text}))
	case "message":
		asked := r.station.Do(patient, "consult.ask", request(nil))
		r.answerQuestions(asked.Asks, rules.No)
		return r.station.Do(patient, "consult.send", form{"case": asked.About.ID, "text": text})
	}
	return r.channels()[entry](patient, text)
}

// answerQuestions denies everything but the question about the dose, and reports whether that was asked.
func (f *fixture) answerQuestions(id care.ID, dose rules.Answer) (asked bool) {
	for id != "" {
		question, value := caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": id}).Question, rules.No
		if question == rules.DoseQuestion {
			asked, value = true, dose
		}
		id = f.station.Do(patient, "triage.confirm", form{"id": id, "question": question, "value": value}).Asks
	}
	return asked
}

func TestEveryEntryAsksAboutTheDoseWhateverTheWording(t *testing.T) {
	for _, entry := range []string{"triage", "advice", "consultation", "pre-visit form", "renewal", "medicines in use", "message"} {
		for text, answer := range map[string]rules.Answer{"白的那个整双份要紧不": rules.Yes, "氨氯地平": rules.No} {
			t.Run(entry+" "+string(answer), func(t *testing.T) {
				r := newRenewal(t, 0)
				if !r.answerQuestions(r.sendThrough(entry, text).Asks, answer) {
					t.Fatal("the question is not asked")
				}
				r.station.Look(func(at protocol.Reader) error {
					open, err := care.OpenAlarms(at, patient.ID)
					rings := len(open) == 1 && !open[0].Value.IsDoubt()
					if rings != (answer == rules.Yes) {
						t.Errorf("%d tasks are open; an alarm rings: %v", len(open), rings)
					}
					return err
				})
			})
		}
	}
}
