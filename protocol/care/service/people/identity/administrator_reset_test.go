package identity

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestPortalRefusesAResetThatNobodyCanComplete(t *testing.T) {
	w, _, _ := countyWith(t)
	c := w.County()
	c.Refused("nobody-reopens", chief, "identity.reset-password", Reset{"e01", secret("Another-one-2030")})
	if _, err := ByPassword(t.Context(), c.Engine, "portal", "e01", firstWord("e01"), ""); err != nil {
		t.Fatalf("the refused reset changed the account: %v", err)
	}
	second := Enrolment{ID: "e02", Name: "韦安", Organisation: "c1", Login: "e02", Secret: secret("Begin-here-2030")}
	c.Do(chief, "identity.enrol-staff", &second)
	c.Do(guard, "identity.assign-roles", Rights{"e02", []string{"security"}})
	c.Do(chief, "identity.reset-password", Reset{"e01", secret("Another-one-2030")})
	c.Refused("nobody-reopens", chief, "identity.reset-password", Reset{"e02", secret("Another-one-2030")})
}

func TestNodeResetsPasswordLockSuspensionAndFactor(t *testing.T) {
	w, _, _ := countyWith(t)
	c := w.County()
	signIn := func(password string) (Session, error) {
		return ByPassword(t.Context(), c.Engine, "portal", "o01", password, "")
	}
	before, err := signIn(firstWord("o01"))
	if err != nil {
		t.Fatal(err)
	}
	begins(w, c, before.Actor)
	_, err = c.Model.Do(t.Context(), protocol.Order{Action: "test.factor"}, func(tx protocol.Tx) error {
		ref, credential, err := account(tx, "o01")
		if err != nil {
			return err
		}
		credential.Factor = Factor{Secret: credential.Factor.Next, Since: tx.Now()}
		return care.Put(tx, CredentialKind, ref.ID, &credential)
	})
	if err != nil {
		t.Fatal(err)
	}
	if s, err := signIn(firstWord("o01")); err != nil || !s.Enrolled {
		t.Fatalf("the account has no second factor: %v", err)
	}
	for try := 0; code(err) != "locked"; try++ {
		if _, err = signIn("Wrong-guess-1"); try > 20 {
			t.Fatalf("wrong passwords do not lock: %v", err)
		}
	}
	c.Do(guard, "identity.suspend-staff", Suspension{ID: "o01", Suspend: true, Reason: "核查"})

	reset := AdministratorReset{Login: "O01", Secret: secret("From-the-node-2030"), EnrolmentCode: "1234-5678-9012"}
	c.Refused("role", guard, ResetAdministrator, reset)
	c.Refused("no-such-administrator", setup, ResetAdministrator, AdministratorReset{Login: "vd01", Secret: reset.Secret})
	c.Do(setup, ResetAdministrator, reset)
	if got := handedCode(w, "o01"); got != reset.EnrolmentCode {
		t.Errorf("the enrolment code is %q, want the printed one", got)
	}
	if s, err := signIn("From-the-node-2030"); err != nil || !s.First || s.Enrolled || s.Actor.Role != care.Operator {
		t.Errorf("after the reset: %+v, %v", s, err)
	}
	if _, err := signIn(firstWord("o01")); code(err) != "wrong-password" {
		t.Errorf("the old password: %v", err)
	}
	c.Refused("signed-out", before.Actor, "identity.reset-password", Reset{"d01", secret("Another-one-2030")})
}
