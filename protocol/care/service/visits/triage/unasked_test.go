package triage_test

import "testing"

func TestAnUnknownQuestionOrValueIsRefused(t *testing.T) {
	v := newVillage(t)
	id := v.describe(cough)
	for question, value := range map[string]string{"x": "yes", "now:RF99": "yes", "signs:now": "yes", "unconscious": "yes", "signs": "x"} {
		v.Refused("choice-unknown", anna, "triage.answer", in{"id": id, "question": question, "value": value})
	}
}
