package identity

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// comes signs the village doctor in, as often as somebody knows the word.
func comes(t *testing.T, s *caretest.Site, word string) care.Actor {
	t.Helper()
	got, err := ByPassword(t.Context(), s.Engine, "v01-desk", "vd01", word, "")
	if err != nil {
		t.Fatal(err)
	}
	return got.Actor
}

// goesOn is a session after a deed in it, as its host keeps it.
func goesOn(who care.Actor, a care.Answer) care.Actor {
	who.Under = a.Under
	return who
}

func TestANewPasswordEndsTheOtherSessions(t *testing.T) {
	w, v01, _ := countyWith(t)
	first := firstWord("vd01")
	thief, holder, elsewhere := comes(t, v01, first), comes(t, v01, first), comes(t, w.County(), first)
	old := holder
	old.Under = "" // of a program that kept no marks
	holder = goesOn(holder, v01.Do(holder, "identity.set-password", NewPassword{secret("Mine-alone-2030")}))
	v01.ShowRefused("signed-out", thief, "identity.find", Search{Q: "wang"})
	v01.Refused("signed-out", thief, "identity.set-password", NewPassword{secret("Stolen-now-2030")})
	caretest.Show[Found](w.County(), elsewhere, "identity.find", Search{Q: "wang"}) // it has not heard of it
	w.Settle()
	w.County().ShowRefused("signed-out", elsewhere, "identity.find", Search{Q: "wang"})
	for _, who := range []care.Actor{holder, old, comes(t, v01, "Mine-alone-2030")} {
		caretest.Show[Found](v01, who, "identity.find", Search{Q: "wang"})
	}
	w.County().Do(chief, "identity.reset-password", Reset{"vd01", secret("Given-anew-2030")})
	w.Settle()
	v01.ShowRefused("signed-out", holder, "identity.find", Search{Q: "wang"})
}

func TestAnotherFactorOrAccountEndsTheOtherSessions(t *testing.T) {
	w, c := countyWithProvider(t)
	session := func() care.Actor {
		s, err := ByPassword(t.Context(), c.Engine, "portal", "d01", firstWord("d01"), "")
		if err != nil {
			t.Fatal(err)
		}
		return s.Actor
	}
	for name, deed := range map[string]func(){
		"an account of the hospital's": func() { c.Do(chief, "identity.bind-account", Binding{"d01", "hz-17"}) },
		"no such account any more":     func() { c.Do(chief, "identity.bind-account", Binding{"d01", ""}) },
		"the factor taken away":        func() { c.Do(guard, "identity.free-factor", LockedStaff{"d01"}) },
	} {
		before := session()
		deed()
		if _, err := c.Try(before, "identity.set-password", NewPassword{secret("short")}); code(err) != "signed-out" {
			t.Errorf("%s: a session from before is answered %v", name, err)
		}
	}
	before := session()
	withFactor(t, w, c, "d01")
	c.Refused("signed-out", before, "identity.set-password", NewPassword{secret("short")})
}

func TestAPINThatIsGoneLetsNobodyStay(t *testing.T) {
	_, v01, _ := countyWith(t)
	card := withPIN(t, v01, SampleCards()[2], "13800138000", somebodysPIN)
	in, err := pin(v01, "13800138000", somebodysPIN)
	if err != nil {
		t.Fatal(err)
	}
	v01.Do(doctor, "identity.drop-pin", care.AboutPerson{Person: in.Actor.ID})
	v01.ShowRefused("signed-out", in.Actor, "identity.mine", nil)
	caretest.Show[Me](v01, card.Actor, "identity.mine", nil) // it was not the PIN that let them in
}

func TestChangedAtTwoPlacesApartBothAreSignedOut(t *testing.T) {
	w, v01, _ := countyWith(t)
	v01.Cut()
	here := comes(t, v01, firstWord("vd01"))
	here = goesOn(here, v01.Do(here, "identity.set-password", NewPassword{secret("Mine-alone-2030")}))
	w.Advance(time.Minute)
	w.County().Do(chief, "identity.reset-password", Reset{"vd01", secret("Given-anew-2030")})
	there := comes(t, w.County(), "Given-anew-2030")
	v01.Restore()
	w.Settle()
	v01.ShowRefused("signed-out", here, "identity.find", Search{Q: "wang"})
	w.County().ShowRefused("signed-out", there, "identity.find", Search{Q: "wang"})
	caretest.Show[Found](v01, comes(t, v01, "Given-anew-2030"), "identity.find", Search{Q: "wang"})
}
