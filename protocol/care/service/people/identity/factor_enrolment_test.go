package identity

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestAPasswordAloneEnrolsNoFactor(t *testing.T) {
	w, v01, _ := countyWith(t)
	for _, site := range []*caretest.Site{v01, w.County()} {
		thief := comes(t, site, firstWord("vd01"))
		for _, typed := range []string{"", "0000-0000-0000", handedCode(w, "d01")} {
			site.Refused("enrolment-code", thief, "identity.begin-factor", Seed{Seed: seed.Seed, Enrolment: typed})
		}
		site.Refused("not-begun", thief, "identity.confirm-factor", Confirmation{phone(w.Now())})
	}
}

func TestAPasswordAloneSeesNoPendingSecret(t *testing.T) {
	w, _, _ := countyWith(t)
	c := w.County()
	earlier := atPortal(t, c, Claim{})
	begins(w, c, atPortal(t, c, Claim{}))
	c.ShowRefused("signed-out", earlier, "identity.factor-form", Return{})
	later := atPortal(t, c, Claim{})
	if page := caretest.Show[FactorPage](c, later, "identity.factor-form", Return{}); page.Setup != nil || page.Code == nil {
		t.Errorf("the page shows %+v", page)
	}
	c.Refused("not-begun", later, "identity.confirm-factor", Confirmation{phone(w.Now())})
}

func TestAPINFromBeforeTheEnrolmentOpensNothing(t *testing.T) {
	w, v01, _ := countyWith(t)
	withComputer(t, v01)
	withFactor(t, w, v01, "vd01")
	w.Settle()
	runAs(t, w.County(), care.Machine("test"), func(d *care.Deed) error {
		_, c, err := account(d, "vd01")
		if len(c.Factor.Computers) != 1 || len(c.Factor.computers()) != 0 {
			t.Errorf("computers: %+v", c.Factor.Computers)
		}
		return err
	})
}

func TestOnlyTheSecurityOfficerGetsTheEnrolmentCode(t *testing.T) {
	w, _, _ := countyWith(t)
	c := w.County()
	in := Enrolment{ID: "n01", Login: "n01", Name: "倪示例", Organisation: "c1", Secret: secret(firstWord("n01"))}
	in.EnrolmentCode = "1111-1111-1111"
	c.Refused("roles-elsewhere", chief, "identity.enrol-staff", in)
	in.EnrolmentCode = ""
	c.Do(chief, "identity.enrol-staff", in)
	c.Do(guard, "identity.assign-roles", Rights{ID: "n01", Roles: []string{"scheduler"}})
	issued := handedCode(w, "n01")
	listed := func() string {
		return fmt.Sprint(caretest.Show[EnrolmentCodes](c, guard, "identity.enrolment-codes", nil))
	}
	if len(digits(issued)) != enrolmentDigits || !strings.Contains(listed(), issued) {
		t.Fatalf("code %q, list %s", issued, listed())
	}
	c.ShowRefused("role", chief, "identity.enrolment-codes", nil)
	if page := caretest.Show[StaffPage](c, chief, "identity.staff-page", staffPageInput{ID: "n01"}); page.EnrolmentCode != "" {
		t.Error("the operator sees the code")
	}

	holder, err := enters(c, "n01", "")
	if err != nil {
		t.Fatal(err)
	}
	c.Do(holder.Actor, "identity.set-password", NewPassword{secret("Chosen-by-me-2030")})
	c.Do(chief, "identity.reset-password", Reset{ID: "n01", Secret: secret(firstWord("n01"))})
	if now := handedCode(w, "n01"); now != issued {
		t.Errorf("new passwords changed the code from %s to %s", issued, now)
	}
	withFactor(t, w, c, "n01")
	if handedCode(w, "n01") != "" || strings.Contains(listed(), "n01") {
		t.Error("the code outlasts the enrolment")
	}
	c.Do(guard, "identity.free-factor", LockedStaff{"n01"})
	if again := handedCode(w, "n01"); again == "" || again == issued {
		t.Errorf("after a lost phone the code is %q, and was %s", again, issued)
	}
}

func TestANewEnrolmentCodeOutlastsAPasswordChangedOffline(t *testing.T) {
	w, v01, _ := countyWith(t)
	v01.Cut()
	w.County().Do(guard, "identity.free-factor", LockedStaff{"vd01"})
	issued := handedCode(w, "vd01")
	v01.Do(comes(t, v01, firstWord("vd01")), "identity.set-password", NewPassword{secret("Chosen-by-me-2030")})
	v01.Restore()
	w.Settle()
	if now := handedCode(w, "vd01"); now != issued {
		t.Errorf("the code is %s, want %s", now, issued)
	}
}

func TestAnEnrolmentCodeExpiresAndTheOfficerSeesANewOne(t *testing.T) {
	const day = 24 * time.Hour
	reset := AdministratorReset{Login: "o01", Secret: secret(firstWord("o01") + "-2"), EnrolmentCode: "1234-5678-9012"}
	founder := Enrolment{
		ID: "n01", Login: "n01", Name: "倪示例", Organisation: "c1", Roles: []string{"security"},
		Secret: secret(firstWord("n01")), EnrolmentCode: "1111-2222-3333",
	}
	w, _, _ := countyWith(t)
	c := w.County()
	c.Do(care.Machine("setup"), "identity.enrol-staff", founder)
	w.Advance(30 * day)
	first, err := enters(c, "n01", "")
	if err != nil {
		t.Fatal(err)
	}
	c.Do(first.Actor, "identity.set-password", NewPassword{secret("Chosen-by-me-2030")})
	c.Do(care.Machine("console"), ResetAdministrator, reset)
	handed := map[care.ID]string{"vd01": handedCode(w, "vd01"), "n01": founder.EnrolmentCode, "o01": reset.EnrolmentCode}
	accepted := func(id care.ID, typed string) (yes bool) {
		runAs(t, c, care.Machine("test"), func(d *care.Deed) error {
			_, credential, err := account(d, id)
			yes = credential.needEnrolmentCode(d, typed) == nil
			return err
		})
		return yes
	}

	w.Advance(EnrolmentDays * day)
	c.Do(comes(t, c, firstWord("vd01")), "identity.set-password", NewPassword{secret("Chosen-by-me-2030")})
	for id, code := range handed {
		if !accepted(id, code) {
			t.Errorf("the code of %s is refused on its last day", id)
		}
	}
	w.Advance(day)
	for id, code := range handed {
		if accepted(id, code) {
			t.Errorf("the code of %s does not expire", id)
		}
		if !accepted(id, handedCode(w, id)) {
			t.Errorf("the new code of %s is refused", id)
		}
	}
	holder := comes(t, c, "Chosen-by-me-2030")
	c.Refused("enrolment-code", holder, "identity.begin-factor", Seed{Seed: seed.Seed, Enrolment: handed["vd01"]})
	begins(w, c, holder)
}
