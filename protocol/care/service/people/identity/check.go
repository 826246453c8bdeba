package identity

import (
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/idnumber"
)

// Claim is what somebody at a screen says: who they are, and the word that
// only they know. Name is a member of staff's login or a resident's telephone.
// Without a word, which nobody has, a check only looks for locks.
type Claim struct {
	Staff bool   `json:"staff,omitzero"`
	Name  string `json:"name"`
	Text  string `json:"text"`
	Code  string `json:"code,omitzero"` // of the second factor

	Signed Signed `json:"signed,omitzero"` // by the computer's key, in place of a code

	Account OutsideName `json:"account,omitzero"` // of staff: proven to the host by the hospital's provider, in place of name and word
	Holder  care.ID     `json:"holder,omitzero"`  // of staff: proven by their session, likewise
}

// provenByHost reports whether the first factor needs no password here.
func (in *Claim) provenByHost() bool { return in.Account.given() || in.Holder != "" }

// Verdict is what a check found.
type Verdict struct {
	OK     bool
	Holder care.ID
	Roles  []care.Role   // of staff, in the order in which they were given
	First  bool          // somebody else set the password, or it is an old one of who administers: it must be changed now
	Locked time.Duration // for how long no more tries are taken; 0: not locked

	Under care.ID // the mark of how they sign in, as the credential stood that was compared

	Proof       proof             // which code of the second factor was given
	Enrolled    bool              // the account has codes
	WrongFactor *protocol.Refusal // the password is right, and the code or PIN is not
}

// check compares a claim with the credentials. It is a view, since it takes
// tens of milliseconds and an action would hold up the committer; what came of
// it is recorded by identity.signin or identity.failed. Only hosts run it:
// anybody else would try without being counted.
func check() care.View {
	return care.Show(care.View{
		Name: "identity.check", Roles: []care.Role{care.System}, Purpose: care.ForIdentity,
	}, func(l *care.Look, in Claim) (Verdict, error) {
		var out Verdict
		refs, err := candidates(l, in)
		if err != nil {
			return out, err
		}
		tried, matched := false, Credential{}
		for _, ref := range refs {
			c, wait, err := usable(l, ref)
			if err != nil {
				return out, err
			}
			out.Locked = max(out.Locked, wait)
			if c.Hash == "" || wait > 0 || in.Text == "" && !in.provenByHost() {
				continue
			}
			tried = true
			if !in.provenByHost() && !matches(c.Hash, in.Text) {
				continue
			}
			if out.OK { // two people of one telephone with one PIN: neither is let in
				return Verdict{}, nil
			}
			out.OK, out.Holder, matched = true, c.Holder, c
		}
		if !tried && in.Text != "" {
			matches(nobody(), in.Text)
		}
		if !out.OK {
			return out, nil
		}
		out.Locked = 0
		if out.Under, err = care.WayInNow(l, out.Holder); err != nil || !in.Staff {
			return out, err
		}
		if out, err = atWork(l, out); err != nil || !out.OK {
			return out, err
		}
		out.First = matched.First || !in.provenByHost() && matched.stale(out.Roles, l.Now())
		a, err := attempts(l, refs[0].ID)
		if err != nil {
			return Verdict{}, err
		}
		return second(l, out, &matched, a, in), nil
	})
}

// atWork adds the roles of a member of staff; who is suspended is not let in.
func atWork(r protocol.Reader, v Verdict) (Verdict, error) {
	s, _, err := care.Read(r, care.StaffKind, v.Holder)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return Verdict{}, err
	}
	if err != nil || s.Suspended || len(s.Roles) == 0 {
		return Verdict{}, nil
	}
	if v.Roles, err = care.RolesHere(r, v.Holder, s.Roles); err != nil {
		return Verdict{}, err
	}
	if len(v.Roles) == 0 {
		return Verdict{}, protocol.Refuse("not-covering", "您不在本站任职，今天也不在本站代班，请联系县里的管理人员")
	}
	return v, nil
}

// mostAtOnePhone bounds how many of one telephone's people are tried: a whole
// family may share it.
const mostAtOnePhone = 8

// stale reports whether who administers has had a password for too long (GB/T 22239 8.1.4.1 asks for a change from time to
// time). Others keep theirs: whoever must change it every season writes it on the wall.
func (c *Credential) stale(roles []care.Role, now time.Time) bool {
	return apart(roles) && now.Sub(c.Set) >= passwordFor
}

// candidates lists the credentials that a claim may mean.
func candidates(r protocol.Reader, in Claim) ([]protocol.Ref, error) {
	if in.Holder != "" {
		ref, _, err := account(r, in.Holder)
		return []protocol.Ref{ref}, err
	}
	if in.Account.given() {
		return boundTo(r, in.Account)
	}
	if in.Staff {
		ref := staffCredential(login(in.Name))
		if !ref.ID.Valid() {
			return nil, nil
		}
		return []protocol.Ref{ref}, nil
	}
	phone, err := idnumber.ParsePhone(in.Name)
	if err != nil {
		return nil, nil
	}
	// Each one is another guess at a PIN.
	found, _, err := care.First(r, care.ResidentKind, care.ResidentsByPhone.Where(string(phone)), mostAtOnePhone)
	var out []protocol.Ref
	for _, f := range found {
		ref, err := pinRef(r, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		out = append(out, ref)
	}
	return out, err
}

func login(text string) string { return strings.ToLower(strings.TrimSpace(text)) }

// usable reads a credential and how long it is locked here. Nothing there is a
// credential without a hash.
func usable(r protocol.Reader, ref protocol.Ref) (Credential, time.Duration, error) {
	c, _, err := care.Read(r, CredentialKind, ref.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return Credential{}, 0, nil
	}
	if err != nil {
		return Credential{}, 0, err
	}
	a, err := attempts(r, ref.ID)
	return c, a.lockedFor(c.Cleared, r.Now()), err
}

func attempts(r protocol.Reader, credential care.ID) (Attempts, error) {
	a, _, err := care.Read(r, AttemptsKind, attemptsRef(credential, r.Site()).ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return Attempts{Credential: credential, Site: r.Site()}, nil
	}
	return a, err
}

// lockedFor gives how long a lock still holds. One that reaches further than a
// lock can means that the clock was set back: it does not hold.
func (a Attempts) lockedFor(cleared, now time.Time) time.Duration {
	left := a.Locked.Sub(now)
	if left <= 0 || left > lockFor || !cleared.Before(a.Last) {
		return 0
	}
	return left
}
