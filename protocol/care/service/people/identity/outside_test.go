package identity

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// hospitals is the name of somebody at the hospital's provider.
func hospitals(subject string) OutsideName { return OutsideName{"https://id.example", subject} }

// byHospital signs in who proved such an account at the portal.
func byHospital(t *testing.T, c *caretest.Site, subject, code string, role care.Role) (Session, error) {
	return ByBoth(t.Context(), c.Engine, "portal", Claim{Account: hospitals(subject), Code: code}, role)
}

func countyWithProvider(t *testing.T) (*caretest.World, *caretest.Site) {
	w, _, _ := countyWith(t)
	c := w.County()
	c.Refused("no-provider", chief, "identity.bind-account", Binding{"d01", "hz-17"})
	c.Do(setup, "identity.offer", Offering{Issuer: "https://id.example"})
	return w, c
}

func TestAnAccountOfTheHospitalsIsOneFactorAndNeverTwo(t *testing.T) {
	w, c := countyWithProvider(t)
	if _, err := byHospital(t, c, "hz-17", "", ""); code(err) != "not-bound" {
		t.Fatalf("an account that nobody bound: %v", err)
	}
	c.Do(chief, "identity.bind-account", Binding{"d01", " hz-17 "})
	s, err := byHospital(t, c, "hz-17", "", "")
	if err != nil || s.Actor.ID != "d01" || s.Actor.Method != care.ByAccount || s.Actor.Assurance != 2 {
		t.Fatalf("%+v, %v", s, err)
	}
	if _, err := ByBoth(t.Context(), c.Engine, "portal", Claim{Account: OutsideName{"https://elsewhere.example", "hz-17"}}, ""); code(err) != "not-bound" {
		t.Errorf("the same name at another provider: %v", err)
	}
	withFactor(t, w, c, "d01")
	w.Advance(time.Minute)
	if s, err := byHospital(t, c, "hz-17", "", ""); err != nil || s.Actor.Assurance != 2 {
		t.Errorf("without the code: %+v, %v", s, err)
	}
	if s, err = byHospital(t, c, "hz-17", phone(w.Now()), ""); err != nil || s.Actor.Assurance != 3 {
		t.Errorf("%+v, %v", s, err)
	}
	for range 5 {
		_, _ = byHospital(t, c, "hz-17", "123456", "")
	}
	w.Advance(time.Minute)
	if _, err := byHospital(t, c, "hz-17", phone(w.Now()), ""); code(err) != "locked" {
		t.Errorf("after five wrong codes: %v", err)
	}
}

func TestWhoIsSuspendedOrUnboundStaysOut(t *testing.T) {
	_, c := countyWithProvider(t)
	c.Refused("role", guard, "identity.bind-account", Binding{"d01", "hz-17"})
	c.Refused("own-account", chief, "identity.bind-account", Binding{"o01", "hz-17"})
	c.Do(chief, "identity.bind-account", Binding{"d01", "hz-17"})
	c.Refused("bound-already", chief, "identity.bind-account", Binding{"vd01", "hz-17"})
	c.Do(guard, "identity.suspend-staff", Suspension{ID: "d01", Suspend: true, Reason: "离职"})
	if _, err := byHospital(t, c, "hz-17", "", ""); code(err) != "not-bound" {
		t.Errorf("a suspended account: %v", err)
	}
	c.Do(guard, "identity.suspend-staff", Suspension{ID: "d01", Reason: "回来上班"})
	c.Do(chief, "identity.bind-account", Binding{"d01", "hz-18"})
	if _, err := byHospital(t, c, "hz-17", "", ""); code(err) != "not-bound" {
		t.Errorf("the account before: %v", err)
	}
	c.Do(chief, "identity.bind-account", Binding{ID: "d01"})
	if _, err := byHospital(t, c, "hz-18", "", ""); code(err) != "not-bound" {
		t.Errorf("an account that was taken off: %v", err)
	}
}

// An operator could else come in as the security officer with an account of their own at the hospital.
func TestWhoAdministersIsLetInByASecurityOfficerAfterABinding(t *testing.T) {
	_, c := countyWithProvider(t)
	c.Do(chief, "identity.bind-account", Binding{"e01", "hz-1"})
	if _, err := byHospital(t, c, "hz-1", "", ""); code(err) != "not-bound" || !closed(c, "e01") {
		t.Errorf("the operator is in as the security officer: %v", err)
	}
}

func TestACountyIsFoundedOnceAndByTwo(t *testing.T) {
	w := caretest.New(t, placesOf(), Service())
	c := w.County()
	c.Do(setup, "places.add", &care.Organisation{Code: "c1", Name: "示范县人民医院"})
	first := func(id care.ID, role care.Role) Enrolment {
		return Enrolment{ID: id, Login: string(id), Name: "梁示例", Organisation: "c1", Roles: roles(role), Secret: secret(firstWord(id))}
	}
	operator, security := first("o01", care.Operator), first("e01", care.Security)
	c.Refused("founders-missing", setup, FoundCounty, Founding{[]Enrolment{operator}})
	both := operator
	both.Roles = roles(care.Operator, care.Security)
	c.Refused("roles-apart", setup, FoundCounty, Founding{[]Enrolment{both}})
	twice := security
	twice.Login = operator.Login
	c.Refused("login-taken", setup, FoundCounty, Founding{[]Enrolment{operator, twice}})
	c.Do(setup, FoundCounty, Founding{[]Enrolment{operator, security}}) // the refusals left nobody behind
	c.Refused("founded-already", setup, FoundCounty, Founding{[]Enrolment{first("o02", care.Operator), first("e02", care.Security)}})
	for _, login := range []string{"o01", "e01"} {
		if s, err := ByPassword(t.Context(), c.Engine, "portal", login, firstWord(protocol.ID(login)), ""); err != nil || !s.First {
			t.Errorf("%s: %+v, %v", login, s, err)
		}
	}
}
