package identity

import (
	"context"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
	"xiangyi/protocol/seal"
)

// KindPresence is the kind of what tells that staff were recognised anew for a deed.
const KindPresence protocol.Kind = "presence"

// Presence is the last time at one site. ID: holder.site; its history has one revision for each patient that somebody took in.
type Presence struct {
	Holder care.ID             `json:"holder"`
	Role   care.Role           `json:"role"`
	For    protocol.ActionName `json:"for"`
	Deed   string              `json:"deed"`   // the key of the Change that it was given for
	Method protocol.Method     `json:"method"` // pin-key, code
	Signed Signed              `json:"signed,omitzero"`
	At     time.Time           `json:"at"`
	Rest   protocol.Rest       `json:",unknown"`
}

var PresenceKind = care.Declare[Presence](KindPresence, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Merge: merge.Latest("at")})

// Here is the input of identity.again: who says to be there, for which deed, and what shows it.
type Here struct {
	Holder care.ID             `json:"holder"`
	Role   care.Role           `json:"role"`
	For    protocol.ActionName `json:"for"`
	Deed   string              `json:"deed"`
	Code   string              `json:"code,omitzero"`
	Signed Signed              `json:"signed,omitzero"`
}

// again recognises a member of staff once more, for one deed.
func again() care.Action {
	return care.Do(care.Action{
		Name: "identity.again", Title: "接诊前核对本人", Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Here) error {
		if err := mayActAs(d, in.Holder, in.Role); err != nil {
			return err
		}
		ref, _, err := account(d, in.Holder)
		if err != nil {
			return err
		}
		c, wait, err := usable(d, ref)
		if err != nil {
			return err
		}
		if wait > 0 {
			return locked(wait)
		}
		a, err := attempts(d, ref.ID)
		if err != nil {
			return err
		}
		method, given, err := in.prove(d, &c, &a)
		if err != nil {
			return err
		}
		if err := use(d, ref, &a, given); err != nil {
			return err
		}
		a.Wrong, a.WrongFactors, a.Last, a.Locked = 0, 0, d.Now(), time.Time{}
		if err := putAttempts(d, ref, a); err != nil {
			return err
		}
		p := Presence{Holder: in.Holder, Role: in.Role, For: in.For, Deed: in.Deed, Method: method, Signed: in.Signed, At: d.Now()}
		return care.Put(d, PresenceKind, in.Holder+"."+care.ID(d.Site()), &p)
	})
}

// prove looks at what was given, or says what could be.
func (in *Here) prove(d *care.Deed, c *Credential, a *Attempts) (protocol.Method, proof, error) {
	switch {
	case in.Signed.given():
		if p, ok := c.Factor.signed(in.Signed, in.Holder, in.For, d.Now(), a.Signed); ok {
			return care.ByPINKey, p, nil
		}
		return "", proof{}, wrongPIN().OnField(againField)
	case !c.Factor.on() && len(c.Factor.computers()) == 0:
		return "", proof{}, protocol.Refuse("nothing-set", "接诊前要核对是您本人。请先在这台电脑上设一个 6 位口令，只要一分钟").Offer("/identity/computer")
	case in.Code == "" || !c.Factor.on():
		return "", proof{}, protocol.Refuse("again-missing", "接诊前要核对是您本人，请输入口令").OnField(againField)
	}
	if p, ok := c.Factor.proven(in.Code, d.Now(), timedCodesRefused(d), a.Step); ok {
		return care.ByCode, p, nil
	}
	return "", proof{}, wrongCode(d).OnField(againField)
}

const againField = "again.code"

// wrongCodes are the refusals that count like a wrong password.
var wrongCodes = []protocol.Code{"pin-wrong", "code-wrong", "code-clock"}

// Again recognises somebody who is signed in once more, for one deed, and gives who does that deed. key is the deed's own, so
// that a form which is sent twice is asked once.
func Again(ctx context.Context, door Door, who protocol.Actor, in Here) (protocol.Actor, error) {
	in.Holder, in.Role = who.ID, who.Role
	raw, err := protocol.Encode(in)
	if err != nil {
		return who, err
	}
	key := ""
	if in.Deed != "" {
		given := seal.Sum([]byte(in.Code), []byte{0}, []byte(in.Signed.Sign))
		key = in.Deed + "-" + given.String()[:16]
	}
	_, err = door.Do(ctx, care.Request{Actor: host("door", who.Terminal), Name: "identity.again", Input: raw, Key: key})
	if refusal, refused := protocol.AsRefusal(err); refused && slices.Contains(wrongCodes, refusal.Code) {
		if _, e := run(ctx, door, host("door", who.Terminal), "identity.failed", Failed{Staff: true, Holder: who.ID, Factor: true}); e != nil {
			return who, e
		}
	}
	if err != nil {
		return who, err
	}
	who.Assurance, who.Method = care.Anew, care.ByCode
	if in.Signed.given() {
		who.Method = care.ByPINKey
	}
	return who, nil
}
