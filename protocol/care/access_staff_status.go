package care

import (
	"errors"
	"slices"

	"xiangyi/protocol"
)

// inOffice refuses staff whose account was closed, or who lost their role, after they had signed in. A session lasts twelve hours, and
// travels in the browser: whoever was sent away would go on reading until it ends. Whoever has no record was never let in by a host.
func inOffice(r protocol.Reader, who protocol.Actor) error {
	if who.ID == "" || !slices.Contains(Staff, who.Role) {
		return nil
	}
	rec, err := r.Get(StaffKind.Ref(who.ID))
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, h := range rec.Heads { // of several the strictest counts
		var s StaffMember
		if err := h.Decode(&s); err != nil {
			return err
		}
		if s.Roles, err = RolesHere(r, who.ID, s.Roles); err != nil {
			return err
		}
		if s.Suspended || !slices.Contains(s.Roles, who.Role) {
			return protocol.Refuse("out-of-office", "您的账号已停用，或不再有这个身份，请重新登录").Offer("/identity/signin")
		}
	}
	return nil
}
