package identity

import (
	"cmp"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/seal"
)

// Computer is one on which a member of staff has a PIN. What the browser keeps and the PIN make an SM2 key together; the
// host knows the public half, so that neither a copied disk nor a PIN that was overheard signs anything by itself.
type Computer struct {
	Key   string    `json:"key"` // the public half in hex
	Name  string    `json:"name,omitempty"`
	Since time.Time `json:"since"`
	Ended time.Time `json:"ended,omitzero"`
}

const (
	mostComputers = 8
	signedFor     = 2 * time.Minute // how old what was signed may be
)

// id names a computer: the first digits of its key, as the browser names it too.
func (c *Computer) id() string { return c.Key[2:18] }

// Signed is what a computer and a PIN sign: who is there, for what, and when by the host's clock (one pass with a time,
// GB/T 15843.3).
type Signed struct {
	At   int64  `json:"at,omitzero"`   // milliseconds
	Sign string `json:"sign,omitzero"` // DER in hex
}

func (s Signed) given() bool { return s.Sign != "" }

// text is what was signed.
func (s Signed) text(holder care.ID, deed protocol.ActionName) []byte {
	return []byte(strings.Join([]string{"xiangyi/here/1", string(holder), string(deed), strconv.FormatInt(s.At, 10)}, "\n"))
}

// signed finds the computer by whose key something was signed just now. What was signed before the last that counted, does not.
func (f *Factor) signed(s Signed, holder care.ID, deed protocol.ActionName, now, last time.Time) (proof, bool) {
	at, sign := time.UnixMilli(s.At), make([]byte, len(s.Sign)/2)
	if _, err := hex.Decode(sign, []byte(s.Sign)); err != nil || now.Sub(at).Abs() > signedFor {
		return proof{}, false
	}
	if !at.After(last) && last.Sub(now) <= signedFor { // a last one that is to come says that the clock was set back
		return proof{}, false
	}
	for _, c := range f.Computers {
		raw, err := hex.DecodeString(c.Key)
		if err != nil || !c.Ended.IsZero() {
			continue
		}
		key, err := seal.ParsePublicKey(raw)
		if err == nil && key.Verify(s.text(holder, deed), sign) == nil {
			return proof{Signed: s.At}, true
		}
	}
	return proof{}, false
}

// computers lists those that count.
func (f *Factor) computers() []Computer {
	return slices.DeleteFunc(slices.Clone(f.Computers), func(c Computer) bool { return !c.Ended.IsZero() })
}

// endComputers: none of them opens anything from now on.
func (f *Factor) endComputers(now time.Time) {
	for i := range f.Computers {
		if f.Computers[i].Ended.IsZero() {
			f.Computers[i].Ended = now
		}
	}
}

// mergeComputers keeps every computer of either, and every end.
func mergeComputers(a, b []Computer) []Computer {
	out := slices.Clone(a)
	for _, c := range b {
		i := slices.IndexFunc(out, func(o Computer) bool { return o.Key == c.Key })
		switch {
		case i < 0:
			out = append(out, c)
		case out[i].Ended.IsZero() || !c.Ended.IsZero() && c.Ended.Before(out[i].Ended):
			out[i].Ended = c.Ended
		}
	}
	sorting.SortFunc(out, func(x, y Computer) int { return cmp.Or(x.Since.Compare(y.Since), cmp.Compare(x.Key, y.Key)) })
	return out
}

// NewComputer is the input of identity.bind-computer.
type NewComputer struct {
	Public string `json:"public"`
	Name   string `json:"name,omitzero"`
}

// Check implements care.Checked.
func (in NewComputer) Check() error {
	raw, err := hex.DecodeString(in.Public)
	if err == nil {
		_, err = seal.ParsePublicKey(raw)
	}
	if err != nil {
		return protocol.Refuse("no-script", "这个浏览器不能设本机口令，请用手机上的动态口令").Offer("/identity/factor")
	}
	return nil
}

// bindComputer gives the holder a PIN on the computer before which they signed in minutes ago. Who has a code on the telephone
// signed in with it: a password that somebody saw binds no computer of theirs.
func bindComputer() care.Action {
	return care.Do(care.Action{
		Name: "identity.bind-computer", Title: "设置本机口令", Roles: care.Staff, Purpose: care.ForIdentity, Lane: protocol.Administrative, Assured: 2,
	}, func(d *care.Deed, in NewComputer) error {
		if err := justSignedIn(d, "/identity/computer"); err != nil {
			return err
		}
		ref, c, err := account(d, d.Actor.ID)
		if err != nil {
			return err
		}
		if c.Factor.on() && d.Actor.Assurance < care.TwoFactors {
			return care.FactorNeeded().Offer(Return{Back: "/identity/computer"}.to(FactorPath))
		}
		if len(c.Factor.computers()) >= mostComputers {
			return protocol.Refuse("too-many", "已经在 %d 台电脑上设过，请先停用不用的", mostComputers)
		}
		name := []rune(strings.TrimSpace(in.Name))
		c.Factor.Computers = append(c.Factor.Computers, Computer{Key: strings.ToLower(in.Public), Name: string(name[:min(len(name), 30)]), Since: d.Now()})
		return putAnew(d, protocol.Draft{Ref: ref}, &c)
	})
}

// OldComputer is the input of identity.end-computer.
type OldComputer struct {
	ID string `json:"id"`
}

// endComputer is for a computer that was given away, or whose PIN somebody knows.
func endComputer() care.Action {
	return care.Do(care.Action{
		Name: "identity.end-computer", Title: "停用本机口令", Roles: care.Staff, Purpose: care.ForIdentity, Lane: protocol.Administrative, Assured: 2,
	}, func(d *care.Deed, in OldComputer) error {
		ref, c, err := account(d, d.Actor.ID)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(c.Factor.Computers, func(o Computer) bool { return o.id() == in.ID && o.Ended.IsZero() })
		if i < 0 {
			return protocol.Refuse("ended-already", "这个口令已经停用")
		}
		c.Factor.Computers[i].Ended = d.Now()
		return putAnew(d, protocol.Draft{Ref: ref}, &c)
	})
}
