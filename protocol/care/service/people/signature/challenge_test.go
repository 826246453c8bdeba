package signature

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/seal"
)

func TestOnlyTheHolderOfAValidCertificateSignsAChallenge(t *testing.T) {
	s := newScene(t)
	const password = "qianming2026"
	key := s.certified(doctor, password)
	lock := caretest.Show[string](s.county, doctor, LockView, nil)
	given := func(text string) Attested {
		return Attested{"consult.accept", "key-1", Password{Text: text, Lock: lock}}
	}

	s.county.Refused("no-certificate", other, Attest, given(password))
	s.county.Do(doctor, Attest, given(password))
	s.county.Look(func(r protocol.Reader) error {
		c, _, err := care.Read(r, ChallengeKind, doctor.ID+"."+care.ID(protocol.County))
		if err != nil {
			return err
		}
		cert, err := seal.ParseCertificate([]byte(c.Certificate))
		if err != nil || c.Deed != "key-1" || c.For != "consult.accept" {
			t.Fatalf("%+v, %v", c, err)
		}
		signature := c.Signature
		c.Signature = nil
		text, err := protocol.Encode(&c)
		if err != nil {
			return err
		}
		return cert.Public().Verify(text, signature)
	})
	for range mostWrong {
		s.county.Refused(wrongPassword, doctor, Attest, given("cuowu2026"))
		s.settle()
	}
	s.county.Refused("password-locked", doctor, Attest, given(password))
	s.county.Do(officer, End, Ending{Key: key, Reason: "遗失"})
	s.county.Refused("no-certificate", doctor, Attest, given(password))
}
