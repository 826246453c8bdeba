package identity

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/seal"
)

func TestAPasswordCostsWhatWasPromisedAndMatchesOnlyItself(t *testing.T) {
	cheap := usual
	usual = cost(seal.UsualCost)
	defer func() { usual = cheap }()
	salt := []byte("0123456789abcdef")
	hash := derive("Correct-horse-9", salt)
	if !strings.HasPrefix(hash, "$argon2id$v=19$m=19456,t=2,p=1$") {
		t.Errorf("hash %s", hash)
	}
	if !matches(hash, "Correct-horse-9") || matches(hash, "correct-horse-9") || matches(hash, "") {
		t.Error("it matches something else, or not itself")
	}
	if derive("Correct-horse-9", []byte("fedcba9876543210")) == hash {
		t.Error("another salt gives the same hash")
	}
	if matches(nobody(), "") || matches(nobody(), "Correct-horse-9") {
		t.Error("somebody is nobody")
	}
	usual = cheap
	if !matches(hash, "Correct-horse-9") {
		t.Error("a hash made at another cost no longer opens")
	}
}

func TestAHashThatNobodyMadeOpensNothingAndCostsNothing(t *testing.T) {
	for _, h := range []string{"", "x", "$argon2id$v=19$m=19456,t=2,p=1$AA", "$argon2i$v=19$m=64,t=1,p=1$AAAA$AAAA",
		"$argon2id$v=19$m=4294967295,t=1,p=1$AAAA$AAAA", "$argon2id$v=19$m=64,t=0,p=1$AAAA$AAAA", "$argon2id$v=19$m=64,t=1,p=1$!$!", "$argon2id$v=19$m=64,t=1,p=1$AAAA$AAAA"} {
		if matches(h, "") || matches(h, "word") {
			t.Errorf("%q opens", h)
		}
	}
	if matches(derive("w", []byte("0123456789abcdef")), strings.Repeat("w", maxSecretBytes+1)) {
		t.Error("a text over the limit is hashed")
	}
}

func TestNoneOfTheLastFivePasswordsIsTakenAgain(t *testing.T) {
	w, v01, _ := countyWith(t)
	word := firstWord("vd01")
	in := func() protocol.Actor {
		got, err := ByPassword(context.Background(), v01.Engine, "desk", "vd01", word, "")
		if err != nil {
			t.Fatal(err)
		}
		return got.Actor
	}
	taken := func(text string) NewPassword { // as the form sends it: hashed before others wait
		hidden := caretest.Show[Entry](v01, in(), "identity.password-form", Return{}).Hidden
		s := secret(text)
		s.Past = hidden[len(hidden)-1].Value
		return NewPassword{s}
	}
	v01.Refused("password-used", in(), "identity.set-password", taken(word))
	for i := range 6 {
		next := fmt.Sprintf("Another-%d-2030", i)
		v01.Do(in(), "identity.set-password", taken(next))
		word = next
		v01.Refused("password-used", in(), "identity.set-password", taken("Another-0-2030"))
		v01.Refused("password-used", in(), "identity.set-password", NewPassword{secret(word)})
		w.Advance(time.Minute)
	}
	v01.Do(in(), "identity.set-password", taken("Another-6-2030"))
	word = "Another-6-2030"
	v01.Do(in(), "identity.set-password", taken("Another-0-2030")) // it was six before
}

func TestWhoAdministersChangesThePasswordEveryNinetyDays(t *testing.T) {
	w, v01, _ := countyWith(t)
	first := func(s *caretest.Site, login string) bool {
		got, err := ByPassword(context.Background(), s.Engine, "desk", login, "Mine-alone-2030", "")
		if err != nil {
			t.Fatal(err)
		}
		return got.First
	}
	for login, s := range map[string]*caretest.Site{"o01": w.County(), "vd01": v01} {
		got, err := ByPassword(context.Background(), s.Engine, "desk", login, firstWord(care.ID(login)), "")
		if err != nil {
			t.Fatal(err)
		}
		s.Do(got.Actor, "identity.set-password", NewPassword{secret("Mine-alone-2030")})
	}
	w.Advance(89 * 24 * time.Hour)
	if first(w.County(), "o01") {
		t.Error("asked too early")
	}
	w.Advance(24 * time.Hour)
	if !first(w.County(), "o01") {
		t.Error("an administrator keeps a password for more than 90 days")
	}
	if first(v01, "vd01") {
		t.Error("a village doctor must change a good password")
	}
}

func TestARehearsedPasswordPassesTheCheckAndOpensNothing(t *testing.T) {
	const text = "Correct-horse-9"
	var s Secret
	if err := protocol.Decode(fmt.Appendf(nil, `{"text":%q,"again":%[1]q,"salt":%q}`, text, RehearsalSalt), &s); err != nil {
		t.Fatal(err)
	}
	if err := s.asPassword(); err != nil {
		t.Error(err)
	}
	if matches(s.hash, text) {
		t.Error("the password was hashed")
	}
}
