package consult_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/triage"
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
		r.answerQuestions(asked.Asks, false)
		return r.station.Do(patient, "consult.send", form{"case": asked.About.ID, "text": text})
	}
	return r.channels()[entry](patient, text)
}

// answerQuestions denies everything, but ticks the tile for a wrong dose if told to. It reports whether the signs were shown.
func (f *fixture) answerQuestions(id care.ID, tick bool) (shown bool) {
	for id != "" {
		question := caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": id}).Question
		answer := form{"id": id, "question": question, "value": "no"}
		if question == screening.SignsQuestion {
			if shown = true; tick {
				answer["value"], answer["choice"] = "yes", "exposure"
			}
		}
		id = f.station.Do(patient, "triage.confirm", answer).Asks
	}
	return shown
}

func TestEveryEntryShowsTheScreenForAPossibleWrongDose(t *testing.T) {
	for _, entry := range []string{"triage", "advice", "consultation", "pre-visit form", "renewal", "medicines in use", "message"} {
		for _, tick := range []bool{true, false} {
			t.Run(fmt.Sprint(entry, " ", tick), func(t *testing.T) {
				r := newRenewal(t, 0)
				if !r.answerQuestions(r.sendThrough(entry, "白的那个整双份要紧不").Asks, tick) {
					t.Fatal("the screen is not shown")
				}
				r.station.Look(func(at protocol.Reader) error {
					open, err := care.OpenAlarms(at, patient.ID)
					if rings := len(open) == 1 && !open[0].Value.IsDoubt(); rings != tick {
						t.Errorf("%d tasks are open; an alarm rings: %v", len(open), rings)
					}
					return err
				})
			})
		}
	}
}

func TestAMedicinesNameInAMessageAsksNothing(t *testing.T) {
	if r := newRenewal(t, 0); r.sendThrough("message", "氨氯地平").Asks != "" {
		t.Error("a question follows")
	}
}
