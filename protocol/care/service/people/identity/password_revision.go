package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// StaffPassword describes the password with which a member of staff can sign in at this site. A station keeps its
// keystore's slots in step with it. The zero value means that they cannot sign in here.
type StaffPassword struct {
	Login    string
	Revision string // changes with the password, and reveals nothing of it
	hash     string
}

// Matches reports whether text is that password.
func (p StaffPassword) Matches(text string) bool { return matches(p.hash, text) }

// PasswordOf reads it. The error is protocol.ErrNotFound if this site does not hold the account.
func PasswordOf(r protocol.Reader, holder care.ID) (StaffPassword, error) {
	s, _, err := care.Read(r, care.StaffKind, holder)
	if err != nil {
		return StaffPassword{}, err
	}
	c, _, err := care.Read(r, CredentialKind, staffCredential(s.Login).ID)
	if err != nil {
		return StaffPassword{}, err
	}
	v, err := atWork(r, Verdict{OK: c.Hash != "", Holder: holder})
	if _, refused := protocol.AsRefusal(err); refused {
		return StaffPassword{}, nil
	}
	if err != nil {
		return StaffPassword{}, err
	}
	if !v.OK {
		return StaffPassword{}, nil
	}
	return StaffPassword{Login: CanonicalLogin(s.Login), Revision: seal.Sum([]byte(c.Hash)).String(), hash: c.Hash}, nil
}

// CanonicalLogin is a typed login as accounts store it.
func CanonicalLogin(typed string) string { return login(typed) }
