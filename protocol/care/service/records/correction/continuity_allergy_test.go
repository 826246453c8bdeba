package correction_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestManyReportedAllergiesRefuseNoEmergency(t *testing.T) {
	s := newStory(t, factCase{})
	ref := s.ask(nil)
	s.BeforeUpgrade(func() {
		e := consult.Entry{Person: "p1", Case: ref.ID, By: "p1", Role: care.Resident, At: s.Now(), Text: "我对青霉素、头孢、磺胺过敏"}
		for i := range 24 {
			s.station.Seed(protocol.Ref{Kind: consult.KindEntry, ID: care.ID(fmt.Sprint("e", i))}, "p1", &e)
		}
		s.Settle()
	})
	s.station.Do(resident, "consult.send", form{"case": ref.ID, "text": "胸口剧痛，喘不上气，大汗"})
	s.Settle()
	shows(t, s.allergies(s.station, "p1"), "青霉素", "头孢", "磺胺")
}

func TestASevereReactionIsNeverACopy(t *testing.T) {
	for name, tell := range map[string]func(*story){
		"next clause": func(s *story) { s.visit(form{"allergies": "青霉素过敏；当时喉头水肿"}) },
		"letter after a refutation": func(s *story) {
			factCases["allergy"].revoke(s)
			s.letter("青霉素过敏性休克", "无")
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, factCase{})
			s.visit(form{"allergies": "青霉素过敏"})
			tell(s)
			shows(t, s.allergies(s.station, "p1"), "严重")
		})
	}
}
