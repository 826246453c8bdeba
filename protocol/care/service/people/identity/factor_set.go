package identity

import (
	"encoding/hex"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Seed is the input of identity.begin-factor: random bytes in hex that the host puts
// in, over whatever the browser sent.
type Seed struct {
	Seed      string `json:"seed"`
	Enrolment string `json:"enrolment,omitzero"` // the EnrolmentCode, unless a factor is being replaced
}

// beginFactor makes a secret for the holder's app. The one before, if any, holds until
// the new one is confirmed.
func beginFactor() care.Action {
	return care.Do(care.Action{
		Name: "identity.begin-factor", Title: "开通动态口令", Roles: care.Staff, Purpose: care.ForIdentity, Lane: protocol.Administrative,
		WithoutFactor: true,
	}, func(d *care.Deed, in Seed) error {
		raw, err := hex.DecodeString(in.Seed)
		if err != nil || len(raw) < secretBytes {
			return protocol.Refuse("salt-missing", "系统没有准备好，请重试")
		}
		if err := justSignedIn(d, FactorPath); err != nil {
			return err
		}
		ref, c, err := account(d, d.Actor.ID)
		if err != nil {
			return err
		}
		if err := needFactor(d.Actor, &c); err != nil {
			return err
		}
		if err := c.needEnrolmentCode(d, in.Enrolment); err != nil {
			return err
		}
		c.Factor.Next = hex.EncodeToString(raw[:secretBytes])
		if !c.Factor.on() { // other sessions have given only the password, and must not see the secret
			return putAnew(d, protocol.Draft{Ref: ref}, &c)
		}
		return care.Put(d, CredentialKind, ref.ID, &c)
	})
}

// Confirmation is the input of identity.confirm-factor.
type Confirmation struct {
	Code string `json:"code"`
}

// confirmFactor turns the factor on, once the holder's app shows the right code.
func confirmFactor() care.Action {
	return care.Do(care.Action{
		Name: "identity.confirm-factor", Title: "确认动态口令", Roles: care.Staff, Purpose: care.ForIdentity, Lane: protocol.Administrative,
		WithoutFactor: true, ProvesFactor: true,
	}, func(d *care.Deed, in Confirmation) error {
		ref, c, err := account(d, d.Actor.ID)
		if err != nil {
			return err
		}
		if err := needFactor(d.Actor, &c); err != nil {
			return err
		}
		if c.Factor.Next == "" {
			return protocol.Refuse("not-begun", "请先按“开通动态口令”").Offer(FactorPath)
		}
		next := Factor{Secret: c.Factor.Next, Since: d.Now(), Computers: c.Factor.Computers}
		a, err := attempts(d, ref.ID)
		if err != nil {
			return err
		}
		p, ok := next.proven(in.Code, d.Now(), timedCodesRefused(d), a.Step)
		if !ok {
			return protocol.Refuse("code-differs", "口令有误。请看手机上现在显示的 6 位数字，并核对手机的时间").OnField("code")
		}
		if p.Paper > 0 {
			next.Used = []int{p.Paper}
		}
		if !c.Factor.on() { // a password alone set these PINs, and they would now open the portal
			next.endComputers(d.Now())
		}
		c.Factor = next
		if err = putAnew(d, protocol.Draft{Ref: ref}, &c); err != nil || p.Step == 0 {
			return err
		}
		a.Step, a.Last = p.Step, d.Now()
		return putAttempts(d, ref, a)
	})
}

// freeFactor is for who lost the telephone and the paper: the security officer, who
// asks the holder in person, removes the factor. The holder enrols again, with a new enrolment code.
func freeFactor() care.Action {
	return care.Do(care.Action{
		Name: "identity.free-factor", Title: "取消动态口令，重新开通", Roles: []care.Role{care.Security},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in LockedStaff) error {
		if _, err := other(d, in.ID); err != nil {
			return err
		}
		ref, c, err := account(d, in.ID)
		if err != nil {
			return err
		}
		c.removeFactor(d, "")
		return putAnew(d, protocol.Draft{Ref: ref}, &c)
	})
}
