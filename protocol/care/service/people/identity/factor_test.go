package identity

import (
	"context"
	"encoding/hex"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/codec/otp"
)

var seed = Seed{Seed: hex.EncodeToString([]byte("thirty-two random bytes of hosts"))}

// phone is the app of somebody whose secret comes from seed.
func phone(at time.Time) string {
	return otp.Code([]byte("thirty-two random bytes of hosts")[:secretBytes], otp.Step(at))
}

// enters signs a member of staff in with a code.
func enters(s *caretest.Site, login, code string) (Session, error) {
	return ByBoth(context.Background(), s.Engine, "desk", Claim{Name: login, Text: firstWord(care.ID(login)), Code: code}, "")
}

// handedCode is the enrolment code that the security officer reads on an account's page.
func handedCode(w *caretest.World, id care.ID) string {
	return caretest.Show[StaffPage](w.County(), guard, "identity.staff-page", staffPageInput{ID: id}).EnrolmentCode
}

// begins starts a first enrolment, and gives the session that goes on.
func begins(w *caretest.World, s *caretest.Site, who care.Actor) care.Actor {
	return goesOn(who, s.Do(who, "identity.begin-factor", Seed{Seed: seed.Seed, Enrolment: handedCode(w, who.ID)}))
}

// withFactor has somebody set up their second factor, and gives the codes on paper.
func withFactor(t *testing.T, w *caretest.World, s *caretest.Site, login string) []string {
	t.Helper()
	got, err := enters(s, login, "")
	if err != nil {
		t.Fatal(err)
	}
	got.Actor = begins(w, s, got.Actor)
	paper := caretest.Show[FactorPage](s, got.Actor, "identity.factor-form", Return{}).Setup.Paper
	s.Refused("code-differs", got.Actor, "identity.confirm-factor", Confirmation{"000000"})
	s.Do(got.Actor, "identity.confirm-factor", Confirmation{phone(w.Now())})
	return paper
}

func TestStaffSignInWithAPasswordAndACode(t *testing.T) {
	w, v01, _ := countyWith(t)
	v01.Cut()
	paper := withFactor(t, w, v01, "vd01")
	if got, err := enters(v01, "vd01", ""); err != nil || got.Actor.Assurance != 2 {
		t.Errorf("the desk needs no code: %+v, %v", got, err)
	}
	if _, err := enters(v01, "vd01", phone(w.Now())); code(err) != "code-wrong" {
		t.Errorf("the code that confirmed counts again: %v", err)
	}
	w.Advance(time.Minute)
	now := phone(w.Now())
	got, err := enters(v01, "vd01", now[:3]+" "+now[3:])
	if err != nil || got.Actor.Assurance != 3 {
		t.Fatalf("%+v, %v", got, err)
	}
	if _, err := enters(v01, "vd01", now); code(err) != "code-wrong" {
		t.Errorf("who looked over a shoulder gets in: %v", err)
	}
	if _, err := enters(v01, "vd01", paper[2]); err != nil {
		t.Errorf("a code on paper: %v", err)
	}
	if _, err := enters(v01, "vd01", paper[2]); code(err) != "code-wrong" {
		t.Errorf("it counts twice: %v", err)
	}
	if len(slices.Compact(slices.Sorted(slices.Values(paper)))) != paperCodes {
		t.Errorf("codes on paper: %q", paper)
	}
}

func TestWrongCodesLockLikeWrongPasswords(t *testing.T) {
	w, v01, _ := countyWith(t)
	withFactor(t, w, v01, "vd01")
	w.Advance(time.Minute)
	for range 5 {
		_, _ = enters(v01, "vd01", "") // the right password does not clear the count
		_, _ = enters(v01, "vd01", "123456")
	}
	if _, err := enters(v01, "vd01", phone(w.Now())); code(err) != "locked" {
		t.Errorf("after five wrong codes: %v", err)
	}
}

func TestWhileTheClockIsInDoubtOnlyPaperCounts(t *testing.T) {
	secret := seed.Seed[:2*secretBytes]
	f := Factor{Secret: secret}
	at := time.Date(2030, 1, 7, 8, 0, 0, 0, care.Zone)
	if _, ok := f.proven(phone(at), at, true, 0); ok {
		t.Error("a clock that nobody trusts vouches for a code")
	}
	raw, _ := hex.DecodeString(secret)
	if p, ok := f.proven(paperCode(raw, 8), at, true, 0); !ok || p.Paper != 8 {
		t.Error("the code on paper does not count")
	}
}

// atPortal signs the county doctor in.
func atPortal(t *testing.T, c *caretest.Site, claim Claim) care.Actor {
	t.Helper()
	claim.Name, claim.Text = "d01", firstWord("d01")
	s, err := ByBoth(t.Context(), c.Engine, care.PortalTerminal("n1"), claim, "")
	if err != nil {
		t.Fatal(err)
	}
	return s.Actor
}

func TestAPasswordAloneChangesNoEnrolledFactor(t *testing.T) {
	w, _, _ := countyWith(t)
	c := w.County()
	withFactor(t, w, c, "d01")
	w.Advance(time.Minute)
	holder := atPortal(t, c, Claim{Code: phone(w.Now())})
	c.Do(holder, "identity.begin-factor", seed) // a new phone, not yet confirmed
	w.Advance(time.Minute)
	atDesk, err := enters(c, "d01", "")
	if err != nil {
		t.Fatal(err)
	}
	for _, thief := range []care.Actor{atDesk.Actor, atPortal(t, c, Claim{})} {
		if page := caretest.Show[FactorPage](c, thief, "identity.factor-form", Return{}); page.Setup != nil || page.Ask == nil {
			t.Errorf("at %s the page shows %+v", thief.Terminal, page)
		}
		c.Refused("factor-needed", thief, "identity.confirm-factor", Confirmation{phone(w.Now())})
	}
	thief := atPortal(t, c, Claim{})
	c.Refused("factor-needed", thief, "identity.begin-factor", seed)
	caretest.Show[factorFirst](c, thief, "identity.password-form", nil)
	c.Refused("factor-needed", thief, "identity.set-password", NewPassword{secret("Not-yours-2030")})
}

func TestAPortalSessionIsRaisedByACode(t *testing.T) {
	w, _, _ := countyWith(t)
	c := w.County()
	stale := atPortal(t, c, Claim{})
	if _, err := AddFactor(t.Context(), c.Engine, stale, "123456", Signed{}); code(err) != "code-missing" {
		t.Errorf("before enrolment: %v", err)
	}
	paper := withFactor(t, w, c, "d01")
	if _, err := AddFactor(t.Context(), c.Engine, stale, paper[0], Signed{}); code(err) != "signed-out" {
		t.Errorf("a session from before the enrolment: %v", err)
	}
	who := atPortal(t, c, Claim{})
	for given, want := range map[string]protocol.Code{"": "code-missing", "000000": "code-wrong"} {
		if _, err := AddFactor(t.Context(), c.Engine, who, given, Signed{}); code(err) != want {
			t.Errorf("code %q: %v", given, err)
		}
	}
	if s, err := AddFactor(t.Context(), c.Engine, who, paper[0], Signed{}); err != nil || care.LacksFactor(s.Actor) {
		t.Errorf("%+v, %v", s, err)
	}
}

func TestALostFactorIsEnrolledAgainAfterAReset(t *testing.T) {
	w, _, _ := countyWith(t)
	c := w.County()
	paper := withFactor(t, w, c, "d01")
	c.Refused("role", chief, "identity.free-factor", LockedStaff{"d01"})
	c.Do(guard, "identity.free-factor", LockedStaff{"d01"})
	w.Advance(30 * 24 * time.Hour)
	who := atPortal(t, c, Claim{Code: paper[0]})
	if !care.LacksFactor(who) {
		t.Error("a code of the lost factor still counts")
	}
	c.Do(begins(w, c, who), "identity.confirm-factor", Confirmation{phone(w.Now())})
}

func TestFactorsThatWereChangedApartKeepEveryUsedCode(t *testing.T) {
	at := time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)
	one, two := Factor{Secret: "aa", Since: at, Used: []int{1, 3}}, Factor{Secret: "aa", Since: at, Used: []int{3, 2}}
	if got := mergeFactor(one, two).Used; !slices.Equal(got, []int{1, 2, 3}) || !slices.Equal(mergeFactor(two, one).Used, got) {
		t.Errorf("used: %v", got)
	}
	newer := Factor{Secret: "bb", Since: at.Add(time.Hour)}
	freed := Factor{Since: at} // while the holder changed the password elsewhere
	begun := two
	begun.Next = "cc" // elsewhere its holder begins another
	if got := mergeFactor(one, begun); !slices.Equal(got.Used, []int{1, 2, 3}) || got.Next != "cc" || !reflect.DeepEqual(got, mergeFactor(begun, one)) {
		t.Errorf("a code that was used counts again: %+v", got)
	}
	if ab, ba := mergeFactor(freed, Factor{}), mergeFactor(Factor{}, freed); !ab.Since.Equal(at) || !reflect.DeepEqual(ab, ba) {
		t.Errorf("%+v one way, %+v the other", ab, ba)
	}
	if mergeFactor(one, newer).Secret != "bb" || mergeFactor(newer, one).Secret != "bb" {
		t.Error("the older secret won")
	}
}

func TestNoSecretOfAFactorIsShownAgain(t *testing.T) {
	w, v01, _ := countyWith(t)
	withFactor(t, w, v01, "vd01")
	got, err := enters(v01, "vd01", func() string { w.Advance(time.Minute); return phone(w.Now()) }())
	if err != nil {
		t.Fatal(err)
	}
	page := caretest.Show[FactorPage](v01, got.Actor, "identity.factor-form", Return{})
	if page.Setup != nil || !strings.Contains(page.Notice.Title, "已开通") {
		t.Errorf("%+v", page)
	}
	v01.Refused("not-begun", got.Actor, "identity.confirm-factor", Confirmation{phone(w.Now())})
	v01.Refused("salt-missing", got.Actor, "identity.begin-factor", Seed{Seed: "-"})
	v01.Refused("role", protocol.Actor{ID: "p1", Role: care.Resident}, "identity.begin-factor", seed)
}
