package scripted

import (
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
)

// Staff is a member of staff at their desk, or at the first node's portal. They sign in at their first use.
func (s *Script) Staff(login string) *User {
	if s.staff[login] == nil {
		s.staff[login] = s.use(s.County.OpenStaff(s.Ctx, login))
	}
	return s.staff[login]
}

// ForgetSessions has all staff sign in again at their next use.
func (s *Script) ForgetSessions() { clear(s.staff) }

// SignIn opens a new session at a desk or portal.
func (s *Script) SignIn(at county.Address, login string) *User {
	u := s.Visitor(at)
	Check(s.County.SignIn(s.Ctx, u.Browser, at, login))
	return u
}

// Certify gets somebody a signing certificate, once. A village doctor needs the uplink for it.
func (s *Script) Certify(login string) {
	const mine = "/signature/mine"
	if s.signers[login] {
		return
	}
	s.signers[login] = true
	u := s.Staff(login)
	u.Do(mine, "signature.ask", Fields{"secret.text": county.SigningPassword, "secret.again": county.SigningPassword})
	key := u.Form(mine, "signature.end").Get("id")
	s.Staff("security").Do("/signature/key/"+key, "signature.approve", nil)
	u.Sees(mine, "您可以签名")
}

// Certified reports whether Certify was called for somebody.
func (s *Script) Certified(login string) bool { return s.signers[login] }

// Sign puts somebody's electronic signature to a record.
func (s *Script) Sign(login string, kind protocol.Kind, id string) {
	s.Certify(login)
	s.Staff(login).SignAt("/signature/of/" + string(kind) + "/" + id)
}

// SignAt signs what a page offers for signature.
func (u *User) SignAt(address string) {
	u.Do(address, "signature.sign", Fields{"password.text": county.SigningPassword})
}
