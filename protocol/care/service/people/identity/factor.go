package identity

import (
	"crypto/subtle"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/otp"
	"xiangyi/protocol/seal"
)

// Factor is the second factor of a member of staff: codes that an app on their
// telephone makes, without a line, and eight on paper for the day when the telephone
// is away or this place's clock is wrong. All come from one secret, which rests
// sealed with the password's hash, and only where its holder works.
type Factor struct {
	Secret string    `json:"secret,omitempty"` // hex; empty: there is none
	Next   string    `json:"next,omitempty"`   // one that its holder did not confirm yet
	Since  time.Time `json:"since,omitzero"`
	Used   []int     `json:"used,omitempty"` // codes on paper that were used

	Computers []Computer `json:"computers,omitempty"` // on which a PIN does instead of a code
}

const (
	paperCodes  = 8
	secretBytes = 20 // RFC 4226 asks for 16 and recommends 20
)

func (f *Factor) on() bool { return f.Secret != "" }

// proof is which code was given: that of a time, or one on paper, counted from 1; or when a computer signed.
type proof struct {
	Step  int64 `json:"step,omitzero"`
	Paper int   `json:"paper,omitzero"`

	Signed int64 `json:"signed,omitzero"` // by a computer's key: when, in milliseconds
}

// proven finds the code among those that count now. One of a time counts once, for
// half a minute before and after; none does while the clock is in doubt.
func (f *Factor) proven(code string, now time.Time, doubt bool, last int64) (proof, bool) {
	secret, err := hex.DecodeString(f.Secret)
	code = strings.Join(strings.Fields(code), "")
	if err != nil || len(secret) != secretBytes {
		return proof{}, false
	}
	is := func(want string) bool { return subtle.ConstantTimeCompare([]byte(code), []byte(want)) == 1 }
	for step := otp.Step(now) - 1; step <= otp.Step(now)+1 && !doubt; step++ {
		if step > last && is(otp.Code(secret, step)) {
			return proof{Step: step}, true
		}
	}
	for n := 1; n <= paperCodes; n++ {
		if !slices.Contains(f.Used, n) && is(paperCode(secret, n)) {
			return proof{Paper: n}, true
		}
	}
	return proof{}, false
}

// paperCode is one of the codes on paper: eight digits, so that nobody takes it for
// one of the app's.
func paperCode(secret []byte, n int) string {
	d := seal.MAC(secret, []byte("paper"), []byte{byte(n)})
	return fmt.Sprintf("%08d", binary.BigEndian.Uint64(d[:8])%100_000_000)
}

// second checks the code or PIN that came with a right password. Without one the sign-in has a single factor. So has
// a PIN on the portal until its holder has enrolled codes: otherwise the password alone could still enrol them.
func second(r protocol.Reader, v Verdict, c *Credential, a Attempts, in Claim) Verdict {
	v.Enrolled = c.Factor.on()
	ok := true
	switch {
	case !v.Enrolled && r.Site() == protocol.County:
	case in.Signed.given():
		if v.Proof, ok = c.Factor.signed(in.Signed, c.Holder, SignInDeed, r.Now(), a.Signed); !ok {
			return Verdict{WrongFactor: wrongPIN()}
		}
	case v.Enrolled && strings.TrimSpace(in.Code) != "":
		if v.Proof, ok = c.Factor.proven(in.Code, r.Now(), timedCodesRefused(r), a.Step); !ok {
			return Verdict{WrongFactor: wrongCode(r)}
		}
	}
	return v
}

func wrongPIN() *protocol.Refusal {
	return protocol.Refuse("pin-wrong", "本机口令有误，请再输入一次").OnField("code")
}

func wrongCode(r protocol.Reader) *protocol.Refusal {
	if timedCodesRefused(r) {
		return protocol.Refuse("code-clock", "本站的时间不准，手机上的动态口令现在不能用，请输入纸上的备用口令").OnField("code")
	}
	return protocol.Refuse("code-wrong", "动态口令有误，请看手机上现在显示的 6 位数字；用过的不能再用").OnField("code")
}

// needFactor refuses a change to an enrolled factor by a session that has not given it.
func needFactor(who protocol.Actor, c *Credential) error {
	if c.Factor.on() && who.Assurance < care.TwoFactors {
		return care.FactorNeeded().Offer(FactorPath)
	}
	return nil
}

// use writes down that a code was used, so that it never is again. Two sign-ins at
// once with one code are one too many.
func use(d *care.Deed, ref protocol.Ref, a *Attempts, p proof) error {
	used := wrongCode(d)
	if p.Signed != 0 {
		if at := time.UnixMilli(p.Signed); at.Equal(a.Signed) {
			return wrongPIN()
		}
		a.Signed = time.UnixMilli(p.Signed).UTC()
		return nil
	}
	if p.Paper == 0 {
		if p.Step <= a.Step && p.Step != 0 {
			return used
		}
		a.Step = max(a.Step, p.Step)
		return nil
	}
	c, _, err := care.Read(d, CredentialKind, ref.ID)
	if err != nil {
		return err
	}
	if slices.Contains(c.Factor.Used, p.Paper) {
		return used
	}
	c.Factor.Used = append(c.Factor.Used, p.Paper)
	return care.Put(d, CredentialKind, ref.ID, &c)
}

// mergeFactor keeps the newer secret, and every code that was used of it.
func mergeFactor(a, b Factor) Factor {
	computers := mergeComputers(a.Computers, b.Computers)
	a.Computers, b.Computers = computers, computers
	if a.Secret != b.Secret {
		if a.Since.Before(b.Since) || a.Since.Equal(b.Since) && a.Secret < b.Secret {
			return b
		}
		return a
	}
	last := func(t, u time.Time) time.Time {
		return slices.MaxFunc([]time.Time{t.UTC(), u.UTC()}, time.Time.Compare)
	}
	a.Next = max(a.Next, b.Next) // nobody confirmed it; the codes that were used stay used
	a.Since = last(a.Since, b.Since)
	a.Used = slices.Compact(sorting.Sorted(slices.Values(append(slices.Clone(a.Used), b.Used...))))
	return a
}

// timedCodesRefused reports whether only paper codes count. The county always accepts timed codes: it knows the last
// step that was used anywhere, and its staff must be able to sign in while its time is in doubt.
func timedCodesRefused(r protocol.Reader) bool {
	return r.Clock().Suspect && r.Site() != protocol.County
}
