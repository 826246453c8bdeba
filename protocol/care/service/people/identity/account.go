package identity

import (
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Suspension stops somebody's access, or gives it back.
type Suspension struct {
	ID      care.ID `json:"id"`
	Suspend bool    `json:"suspend,omitzero"`
	Left    bool    `json:"left,omitzero"` // a departure, which also suspends, and ends the holder's commitments
	Reason  string  `json:"reason"`
}

// Check implements care.Checked.
func (in Suspension) Check() error {
	if len([]rune(strings.TrimSpace(in.Reason))) < 2 {
		return protocol.Refuse("reason-missing", "请写明理由").OnField("reason")
	}
	return nil
}

// suspend closes or opens an account. The record stays: it names who signed
// what.
func suspend() care.Action {
	return care.Do(care.Action{
		Name: "identity.suspend-staff", Title: "停用或恢复账号", Roles: []care.Role{care.Security},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in Suspension) error {
		s, err := other(d, in.ID)
		if err != nil {
			return err
		}
		reopened := s.Suspended && !in.Suspend
		switch {
		case in.Left:
			s.Suspended, s.Locked, s.Left = true, false, true
		case in.Suspend:
			s.Lock()
		default:
			s.Suspended, s.Locked, s.Left = false, false, false
		}
		if err := putStaff(d, in.ID, &s); err != nil {
			return err
		}
		if s.Suspended {
			return nil
		}
		ref := staffCredential(s.Login)
		if there, err := care.Exists(d, ref); err != nil || !there {
			return err
		}
		if reopened { // cookies from before the suspension would work again
			if err := signOut(d, ref, in.ID); err != nil {
				return err
			}
		}
		return forgetTries(d, ref) // else it were closed again for the months before
	})
}

// NewPassword is a member of staff's own new password.
type NewPassword struct {
	Secret Secret `json:"secret"`
}

// Check implements care.Checked.
func (in NewPassword) Check() error { return in.Secret.asPassword() }

// setPassword changes one's own password, minutes after a sign-in.
func setPassword() care.Action {
	return care.Do(care.Action{
		Name: "identity.set-password", Title: "修改密码", Roles: care.Staff,
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
		WithoutFactor: true, // a first password is changed before the factor is enrolled
	}, func(d *care.Deed, in NewPassword) error {
		if err := justSignedIn(d, "/identity/password"); err != nil {
			return err
		}
		ref, c, err := account(d, d.Actor.ID)
		if err != nil {
			return err
		}
		if c.needsFactorToChange(d.Actor) {
			return care.FactorNeeded().Offer(factorFirst{}.RedirectPath())
		}
		if in.Secret.used(&c) {
			return protocol.Refuse("password-used", "这个密码用过了。请换一个新的，最近 %d 个都不能再用", mostPast).OnField("secret.text")
		}
		c.keepEnrolmentCode(d)
		c.startFoundingCode(d.Now())
		c.replace(in.Secret.hash)
		c.Set, c.By, c.First = d.Now(), d.Actor.ID, false
		return putAnew(d, protocol.Draft{Ref: ref}, &c)
	})
}

// needsFactorToChange is false before enrolment, when a first password is changed.
func (c *Credential) needsFactorToChange(who care.Actor) bool {
	return care.LacksFactor(who) && c.Factor.on()
}

// factorFirst leads to the second factor, and from there back to the form for a new password.
type factorFirst struct{}

func (factorFirst) RedirectPath() string { return Return{Back: "/identity/password"}.to(FactorPath) }

// Reset is a new first password for somebody who lost theirs.
type Reset struct {
	ID     care.ID `json:"id"`
	Secret Secret  `json:"secret"`
}

// Check implements care.Checked.
func (in Reset) Check() error { return in.Secret.asPassword() }

// resetPassword is the operator's. Of somebody whose role is kept apart it also
// closes the account, until a security officer, who asks the holder, opens it
// again: else an operator would sign in as the other two.
func resetPassword() care.Action {
	return care.Do(care.Action{
		Name: "identity.reset-password", Title: "重设工作人员密码", Roles: []care.Role{care.Operator},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in Reset) error {
		s, err := other(d, in.ID)
		if err != nil {
			return err
		}
		if apart(s.Roles) {
			if err := needReopener(d, in.ID); err != nil {
				return err
			}
		}
		ref, c, err := account(d, in.ID)
		if err != nil {
			return err
		}
		c.keepEnrolmentCode(d)
		c.replace(in.Secret.hash)
		c.Set, c.By, c.First, c.Cleared = d.Now(), d.Actor.ID, true, d.Now()
		if err = putAnew(d, protocol.Draft{Ref: ref}, &c); err != nil || !apart(s.Roles) {
			return err
		}
		s.Lock()
		return putStaff(d, in.ID, &s)
	})
}

// account finds the credential of a member of staff.
func account(r protocol.Reader, id care.ID) (protocol.Ref, Credential, error) {
	s, _, err := care.Read(r, care.StaffKind, id)
	if err != nil {
		return protocol.Ref{}, Credential{}, err
	}
	ref := staffCredential(s.Login)
	c, _, err := care.Read(r, CredentialKind, ref.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("no-account", "这位工作人员在这里没有登录账号，请联系县里的管理员")
	}
	return ref, c, err
}

// unlock forgets the wrong tries. The village doctor, who sees who stands there,
// frees a resident.
func unlock() care.Action {
	return care.Do(care.Action{
		Name: "identity.unlock", Title: "解除居民的登录锁定", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in care.AboutPerson) error {
		ref, err := pinRef(d, in.Person)
		if err != nil {
			return err
		}
		return forgetTries(d, ref)
	})
}

// LockedStaff names a member of staff whose password wrong tries locked.
type LockedStaff struct {
	ID care.ID `json:"id"`
}

func unlockStaff() care.Action {
	return vouching("identity.unlock-staff", "解除工作人员的登录锁定")
}

// keepStaff is for who is on leave, or works where the line has been away for months: the county does not see them sign in.
func keepStaff() care.Action { return vouching("identity.keep-staff", "保留长期不用的账号") }

// vouching makes the two actions by which a security officer says that an account is as it should be.
func vouching(name protocol.ActionName, title string) care.Action {
	return care.Do(care.Action{
		Name: name, Title: title, Roles: []care.Role{care.Security},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in LockedStaff) error {
		if _, err := other(d, in.ID); err != nil {
			return err
		}
		ref, _, err := account(d, in.ID)
		if err != nil {
			return err
		}
		return forgetTries(d, ref)
	})
}

// forgetTries makes the wrong tries before now count no more, and the days without use.
func forgetTries(d *care.Deed, ref protocol.Ref) error {
	c, _, err := care.Read(d, CredentialKind, ref.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return protocol.Refuse("no-pin", "还没有设置过密码")
	}
	if err != nil {
		return err
	}
	c.Cleared = d.Now()
	return care.Put(d, CredentialKind, ref.ID, &c)
}
