package record_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/record"
)

func TestNoSectionCanStateAnAllergyThatTheHistoryOmits(t *testing.T) {
	for _, s := range care.NoteSections {
		if s.Safety == care.NotRead || s.Safety == care.ReadAsAllergies || s.Name == "code" {
			continue
		}
		w := record.Words{Complaint: "咽痛", Illness: "两天", Allergies: "无", Findings: "咽红", Diagnosis: "咽炎", Plan: "多饮水"}
		*s.Text(w.Text()) += "，青霉素过敏"
		if refusal, ok := protocol.AsRefusal(w.Check()); !ok || refusal.Code != "allergy-omitted" {
			t.Errorf("an allergy in %s gives %v", s.Name, w.Check())
		}
		for _, w.Allergies = range []string{"青霉素", "无；否认青霉素类过敏"} {
			if err := w.Check(); err != nil {
				t.Errorf("%s beside %s: %v", s.Name, w.Allergies, err)
			}
		}
	}
}
