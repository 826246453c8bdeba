package identity

import (
	"crypto/subtle"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// CodeTry is a code that somebody typed; Person, which of those with that telephone they are.
type CodeTry struct {
	Code   string  `json:"code"`
	Person care.ID `json:"person,omitzero"`
}

// tryCode compares and counts in one deed, so that many tries at once are not more than five. What it wrote first tells the
// host how it ended: a sign-in; the code's record, with a wrong try more; or nothing, when several have that telephone.
//
// A code that let somebody in is not marked as used: the sign-in says so. The code's record is thus written by urgent
// Changes alone, and the next code need not wait for this sign-in to reach the county.
func tryCode() care.Action {
	return care.Do(care.Action{
		Name: "identity.try-code", Title: "短信验证码登录", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Urgent, Place: care.AtStation,
	}, func(d *care.Deed, in CodeTry) error {
		ref, c, err := codeAt(d, d.Actor.Terminal)
		if err != nil {
			return err
		}
		if len(c.People) == 0 || subtle.ConstantTimeCompare([]byte(c.Code), []byte(in.Code)) != 1 {
			c.Wrong, c.At = c.Wrong+1, d.Now()
			return care.Put(d, care.PhoneCodeKind, ref.ID, &c)
		}
		who := in.Person
		if who == "" && len(c.People) == 1 {
			who = c.People[0]
		}
		if who == "" {
			return nil
		}
		if !slices.Contains(c.People, who) {
			return protocol.Refuse("not-yours", "这不是您本人的记录")
		}
		p, _, err := resident(d, who)
		if err != nil {
			return err
		}
		if err := recognise(d, care.SignIn{Holder: who, Role: care.Resident, Method: care.BySMS}); err != nil {
			return err
		}
		return follow(d, who, p.Home)
	})
}

// codeAt finds the code for which a screen waits, if it still counts.
func codeAt(r protocol.Reader, terminal care.ID) (protocol.Ref, care.PhoneCode, error) {
	over := protocol.Refuse("code-over", "验证码已经失效，请重新获取").Offer("/identity/signin/sms")
	s, err := care.ReadOrNone(r, CodeScreenKind, terminal)
	if err != nil || s.Phone == "" {
		return protocol.Ref{}, care.PhoneCode{}, orElse(err, over)
	}
	ref := care.PhoneCodeKind.Ref(s.Phone)
	c, _, err := care.Read(r, care.PhoneCodeKind, ref.ID)
	if err != nil {
		return ref, c, err
	}
	if age := r.Now().Sub(c.Sent()); c.Terminal != terminal || c.Wrong >= wrongPerCode || age < 0 || age >= codeFor {
		return ref, c, over
	}
	for _, who := range c.People {
		in, err := care.ReadOrNone(r, care.SignInKind, who)
		if err != nil || in.At.After(c.Sent()) {
			return ref, c, orElse(err, over)
		}
	}
	return ref, c, nil
}

func orElse(err error, refusal *protocol.Refusal) error {
	if err != nil {
		return err
	}
	return refusal
}
