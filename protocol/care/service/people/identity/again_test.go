package identity

import (
	"context"
	"encoding/hex"
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/seal"
)

// computer is a browser with its half of a key, and a PIN that somebody typed.
type computer struct{ key *seal.PrivateKey }

type bytesOf struct{ text string }

func (b *bytesOf) Read(p []byte) (int, error) {
	d := seal.Sum([]byte(b.text))
	b.text = d.String()
	return copy(p, d[:]), nil
}

func newComputer(t *testing.T, pin string) computer {
	t.Helper()
	key, err := seal.NewPrivateKey(&bytesOf{"half of a key " + pin})
	if err != nil {
		t.Fatal(err)
	}
	return computer{key}
}

func (c computer) public() string { return hex.EncodeToString(c.key.Public().Marshal()) }

func (c computer) signs(t *testing.T, holder care.ID, deed protocol.ActionName, at time.Time) Signed {
	t.Helper()
	s := Signed{At: at.UnixMilli()}
	sign, err := c.key.SignSame(s.text(holder, deed))
	if err != nil {
		t.Fatal(err)
	}
	s.Sign = hex.EncodeToString(sign)
	return s
}

const acceptance protocol.ActionName = "appointment.call"

// withComputer signs the village doctor in and gives them a PIN at the desk.
func withComputer(t *testing.T, v01 *caretest.Site) (protocol.Actor, computer) {
	t.Helper()
	got, err := ByPassword(context.Background(), v01.Engine, "desk", "vd01", firstWord("vd01"), "")
	if err != nil {
		t.Fatal(err)
	}
	c := newComputer(t, "271828")
	return goesOn(got.Actor, v01.Do(got.Actor, "identity.bind-computer", NewComputer{Public: c.public(), Name: "诊室"})), c
}

func TestADoctorIsRecognisedAnewForEachAcceptance(t *testing.T) {
	w, v01, _ := countyWith(t)
	v01.Cut()
	who, c := withComputer(t, v01)
	try := func(deed string, s Signed) (protocol.Actor, error) {
		return Again(context.Background(), v01.Engine, who, Here{For: acceptance, Deed: deed, Signed: s})
	}
	first := c.signs(t, who.ID, acceptance, w.Now())
	got, err := try("one", first)
	if err != nil || got.Assurance != care.Anew || got.Method != care.ByPINKey || got.ID != who.ID {
		t.Fatalf("%+v, %v", got, err)
	}
	if _, err := try("one", first); err != nil {
		t.Errorf("a form that is sent twice is one deed: %v", err)
	}
	if _, err := try("two", first); code(err) != "pin-wrong" {
		t.Errorf("what was signed for one patient takes the next one in: %v", err)
	}
	w.Advance(time.Minute)
	if _, err := try("three", c.signs(t, who.ID, "identity.signin", w.Now())); code(err) != "pin-wrong" {
		t.Errorf("a sign-in counts as an acceptance: %v", err)
	}
	if _, err := try("four", c.signs(t, who.ID, acceptance, w.Now().Add(-time.Hour))); code(err) != "pin-wrong" {
		t.Errorf("an hour old, it counts: %v", err)
	}
	if _, err := try("five", c.signs(t, who.ID, acceptance, w.Now())); err != nil {
		t.Fatal(err)
	}
	v01.Look(func(r protocol.Reader) error {
		p, rec, err := care.Read(r, PresenceKind, "vd01.v01")
		if p.Deed != "five" || p.Method != care.ByPINKey || p.Signed.Sign == "" || rec.Head().Parents == nil {
			t.Errorf("on record is %+v", p)
		}
		return err
	})
}

func TestWhoFoundAnOpenScreenGetsFiveTries(t *testing.T) {
	w, v01, _ := countyWith(t)
	who, c := withComputer(t, v01)
	guess := newComputer(t, "123123") // the same computer makes another key of another PIN
	for i := range 5 {
		if _, err := Again(context.Background(), v01.Engine, who, Here{For: acceptance, Deed: string(rune('a' + i)), Signed: guess.signs(t, who.ID, acceptance, w.Now())}); code(err) != "pin-wrong" {
			t.Fatalf("try %d: %v", i, err)
		}
		w.Advance(time.Second)
	}
	right := Here{For: acceptance, Deed: "right", Signed: c.signs(t, who.ID, acceptance, w.Now())}
	if _, err := Again(context.Background(), v01.Engine, who, right); code(err) != "locked" {
		t.Errorf("after five wrong ones: %v", err)
	}
	w.Advance(lockFor)
	right = Here{For: acceptance, Deed: "later", Signed: c.signs(t, who.ID, acceptance, w.Now())}
	if _, err := Again(context.Background(), v01.Engine, who, right); err != nil {
		t.Errorf("half an hour later: %v", err)
	}
}

func TestWithoutAPINTheTelephonesCodeDoesAndWithoutBothTheWayIsShown(t *testing.T) {
	w, v01, _ := countyWith(t)
	deeds := 0
	in := func(code string) error {
		deeds++
		_, err := Again(context.Background(), v01.Engine, doctor, Here{For: acceptance, Deed: fmt.Sprint("deed ", deeds), Code: code})
		return err
	}
	r, ok := protocol.AsRefusal(in(""))
	if !ok || r.Code != "nothing-set" || r.Next != "/identity/computer" {
		t.Fatalf("%+v", r)
	}
	withFactor(t, w, v01, "vd01")
	if err := in(""); code(err) != "again-missing" {
		t.Error(err)
	}
	if err := in(phone(w.Now())); code(err) != "code-wrong" {
		t.Errorf("the code that confirmed counts again: %v", err)
	}
	w.Advance(time.Minute)
	if err := in(phone(w.Now())); err != nil {
		t.Error(err)
	}
}

func TestStaffSignInWithAKeyOfTheirComputer(t *testing.T) {
	w, v01, _ := countyWith(t)
	who, c := withComputer(t, v01)
	w.Settle()
	in := func(s *caretest.Site, signed Signed) (Session, error) {
		return ByBoth(context.Background(), s.Engine, "desk", Claim{Name: "vd01", Text: firstWord("vd01"), Signed: signed}, "")
	}
	w.Advance(time.Second)
	signed := c.signs(t, who.ID, SignInDeed, w.Now())
	if got, err := in(v01, signed); err != nil || got.Actor.Assurance != 3 {
		t.Fatalf("%+v, %v", got, err)
	}
	if _, err := in(v01, signed); code(err) != "pin-wrong" {
		t.Errorf("what was overheard opens again: %v", err)
	}
	w.Advance(time.Second)
	if _, err := in(v01, newComputer(t, "000111").signs(t, who.ID, SignInDeed, w.Now())); code(err) != "pin-wrong" {
		t.Errorf("another PIN opens: %v", err)
	}
	v01.Do(who, "identity.end-computer", OldComputer{c.public()[2:18]})
	w.Advance(time.Second)
	if _, err := in(v01, c.signs(t, who.ID, SignInDeed, w.Now())); code(err) != "pin-wrong" {
		t.Errorf("a computer that was given away opens: %v", err)
	}
}

func TestAPasswordThatSomebodySawBindsNoComputer(t *testing.T) {
	w, v01, _ := countyWith(t)
	withFactor(t, w, v01, "vd01")
	w.Advance(time.Minute)
	c := newComputer(t, "314159")
	got, err := enters(v01, "vd01", phone(w.Now()))
	if err != nil {
		t.Fatal(err)
	}
	password := got.Actor
	password.Assurance = 2
	v01.Refused("factor-needed", password, "identity.bind-computer", NewComputer{Public: c.public()})
	holder := goesOn(got.Actor, v01.Do(got.Actor, "identity.bind-computer", NewComputer{Public: c.public()}))
	v01.Refused("no-script", holder, "identity.bind-computer", NewComputer{Public: "04ff"})
}
