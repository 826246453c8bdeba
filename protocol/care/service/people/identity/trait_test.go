package identity

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// withInstruments gives a terminal a fingerprint reader and a camera.
func withInstruments(t *testing.T) (w *caretest.World, v01 *caretest.Site) {
	w, v01, _ = countyWith(t)
	v01.Do(host("recogniser", kiosk), "identity.sense", Sensing{kiosk, []string{string(care.ByFinger), string(care.ByFace)}})
	return w, v01
}

func agreeTo(s *caretest.Site, who protocol.Actor, p care.ConsentPurpose) {
	s.Do(who, "identity.consent", Agreement{who.ID, p, shipped[p].Version, ""})
}

func errandsAt(t *testing.T, s *caretest.Site) []Errand {
	t.Helper()
	out, err := Errands(t.Context(), s.Engine, kiosk)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// enrolled has somebody enrolled, and gives their place.
func enrolled(t *testing.T, s *caretest.Site, who protocol.Actor, m protocol.Method) int {
	t.Helper()
	agreeTo(s, who, traitConsents[m])
	s.Do(who, "identity.enrol-trait", OwnTrait{who.ID, m})
	all := errandsAt(t, s)
	if len(all) != 1 || all[0].Forget || all[0].Method != m {
		t.Fatalf("the instrument is asked for %+v", all)
	}
	if err := all[0].Done(t.Context(), s.Engine, kiosk, ""); err != nil {
		t.Fatal(err)
	}
	return all[0].Place
}

func TestAFaceIsNeverTheOnlyWay(t *testing.T) {
	_, bare, _ := countyWith(t)
	labels := func(s *caretest.Site) (out []string) {
		for _, tile := range caretest.Show[Ways](s, visitor, "identity.ways", nil).Tiles.Items {
			out = append(out, tile.Label)
		}
		return out
	}
	always := []string{"刷身份证", "手机号和密码", "请村医帮忙"}
	if got := labels(bare); !slices.Equal(got, always) {
		t.Errorf("without an instrument there are %v", got)
	}
	bare.ShowRefused("no-instrument", visitor, "identity.trait-entry", traitInput{Method: care.ByFace})
	_, v01 := withInstruments(t)
	got := labels(v01)
	for _, way := range append(always, "按指纹", "刷脸") {
		if !slices.Contains(got, way) {
			t.Errorf("%s is not among %v", way, got)
		}
	}
	for _, m := range []protocol.Method{care.ByFace, care.ByFinger} {
		if p := caretest.Show[Reading](v01, visitor, "identity.trait-entry", traitInput{Method: m}); p.Other.Href != "/identity/signin" {
			t.Errorf("%s leads to no other way: %+v", m, p.Other)
		}
	}
	v01.Do(host("recogniser", kiosk), "identity.sense", Sensing{Terminal: kiosk}) // both were taken away
	if got := labels(v01); !slices.Equal(got, always) {
		t.Errorf("without its instruments there are %v", got)
	}
}

func TestAFingerOpensTheDoorForWhoAgreed(t *testing.T) {
	w, v01 := withInstruments(t)
	s := byCard(t, v01, SampleCards()[0])
	own := OwnTrait{s.Actor.ID, care.ByFinger}
	v01.Refused("no-consent", s.Actor, "identity.enrol-trait", own)
	agreeTo(v01, s.Actor, care.ConsentFace) // for a face alone
	v01.Refused("no-consent", s.Actor, "identity.enrol-trait", own)
	place := enrolled(t, v01, s.Actor, care.ByFinger)
	v01.Refused("already-known", s.Actor, "identity.enrol-trait", own)

	got, err := ByTrait(t.Context(), v01.Engine, kiosk, care.ByFinger, place)
	if err != nil || got.Actor.ID != s.Actor.ID || got.Actor.Method != care.ByFinger || got.Who != s.Who {
		t.Errorf("signed in as %+v, %v", got, err)
	}
	for _, wrong := range []Sensed{{kiosk, care.ByFinger, place + 1}, {kiosk, care.ByFace, place}, {"v01-k2", care.ByFinger, place}} {
		if _, err := ByTrait(t.Context(), v01.Engine, wrong.Terminal, wrong.Method, wrong.Place); code(err) != "not-recognised" {
			t.Errorf("%+v: %v", wrong, err)
		}
	}
	second := byCard(t, v01, SampleCards()[1])
	if p := enrolled(t, v01, second.Actor, care.ByFinger); p == place {
		t.Error("two people have one place")
	}
	v01.Do(s.Actor, "identity.withdraw", Withdrawal{s.Actor.ID, care.ConsentFinger})
	if _, err := ByTrait(t.Context(), v01.Engine, kiosk, care.ByFinger, place); code(err) != "not-recognised" {
		t.Errorf("after the consent was taken back: %v", err)
	}
	todo := errandsAt(t, v01)
	if len(todo) != 1 || !todo[0].Forget || todo[0].Place != place {
		t.Fatalf("the instrument is asked for %+v", todo)
	}
	if err := todo[0].Done(t.Context(), v01.Engine, kiosk, ""); err != nil || len(errandsAt(t, v01)) != 0 {
		t.Errorf("forgotten: %v, left %v", err, errandsAt(t, v01))
	}
	w.Advance(time.Minute)
	if p := enrolled(t, v01, s.Actor, care.ByFinger); p != place {
		t.Errorf("an empty place is not used again: %d", p)
	}
}

func TestWhoMayNotBeEnrolled(t *testing.T) {
	w, v01 := withInstruments(t)
	s, other := byCard(t, v01, SampleCards()[0]), byCard(t, v01, SampleCards()[1])
	agreeTo(v01, s.Actor, care.ConsentFace)
	weak := s.Actor
	weak.Assurance = 1
	v01.Refused("assurance", weak, "identity.enrol-trait", OwnTrait{s.Actor.ID, care.ByFace}) // the doctor's word
	v01.Refused("not-yours", other.Actor, "identity.enrol-trait", OwnTrait{s.Actor.ID, care.ByFace})
	v01.Refused("not-yours", other.Actor, "identity.drop-trait", OwnTrait{s.Actor.ID, care.ByFace})
	v01.Refused("no-such-way", s.Actor, "identity.enrol-trait", OwnTrait{s.Actor.ID, care.ByCard})
	child := byCard(t, v01, Card{Name: "小石", Number: withChecksum("99010120240105024")})
	v01.Refused("too-young", child.Actor, "identity.enrol-trait", OwnTrait{child.Actor.ID, care.ByFace})

	v01.Do(s.Actor, "identity.enrol-trait", OwnTrait{s.Actor.ID, care.ByFace})
	w.Advance(wantedFor + time.Second) // nobody took it up
	if todo := errandsAt(t, v01); len(todo) != 1 || !todo[0].Forget {
		t.Errorf("an old wish is still to be done: %+v", todo)
	}
	w.Advance(freshSignIn)
	v01.Refused("sign-in-again", s.Actor, "identity.enrol-trait", OwnTrait{s.Actor.ID, care.ByFace}) // the screen was left open
}

// TestNothingOfABodyIsOnRecord holds the record to a number and whose it is: a
// field for a template would be a place where one could rest or travel.
func TestNothingOfABodyIsOnRecord(t *testing.T) {
	var names []string
	for f := range reflect.TypeFor[Trait]().Fields() {
		names = append(names, f.Name)
	}
	if want := []string{"Person", "Method", "Terminal", "Place", "State", "Why", "At", "Rest"}; !slices.Equal(names, want) {
		t.Errorf("a trait holds %v", names)
	}
	_, v01 := withInstruments(t)
	s := byCard(t, v01, SampleCards()[0])
	before := personAt(t, v01, s.Actor.ID)
	enrolled(t, v01, s.Actor, care.ByFace)
	if after := personAt(t, v01, s.Actor.ID); !reflect.DeepEqual(after, before) {
		t.Errorf("the person's own record changed: %+v", after)
	}
}
