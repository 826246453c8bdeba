package identity

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// ResetAdministrator is the way back when the administrators cannot help each other. A node runs it only for root or
// its own user, who can read the county's secrets anyway.
const ResetAdministrator protocol.ActionName = "identity.reset-administrator"

// AdministratorReset is its input.
type AdministratorReset struct {
	Login  string `json:"login"`
	Secret Secret `json:"secret"`

	EnrolmentCode string `json:"enrolmentCode,omitzero"` // from NewEnrolmentCode
}

// Check implements care.Checked.
func (in AdministratorReset) Check() error {
	if err := checkEnrolmentCode(in.EnrolmentCode); err != nil {
		return err
	}
	return in.Secret.asPassword()
}

// resetAdministrator sets a first password, lifts lock and suspension, removes the second factors and ends all sessions.
func resetAdministrator() care.Action {
	return care.Do(care.Action{
		Name: ResetAdministrator, Title: "在节点上重置管理员账号", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in AdministratorReset) error {
		all, err := administrators(d)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(all, func(f care.Found[care.StaffMember]) bool { return f.Value.Login == login(in.Login) })
		if i < 0 {
			var logins []string
			for _, f := range all {
				logins = append(logins, f.Value.Login)
			}
			return protocol.Refuse("no-such-administrator", "没有这个登录名的管理员。现有的管理员是：%s", strings.Join(logins, ", "))
		}
		id, member := all[i].Ref.ID, all[i].Value
		ref, c, err := account(d, id)
		if err != nil {
			return err
		}
		c.replace(in.Secret.hash)
		c.Set, c.By, c.First, c.Cleared = d.Now(), d.Actor.ID, true, d.Now()
		c.removeFactor(d, in.EnrolmentCode)
		if err := putAnew(d, protocol.Draft{Ref: ref}, &c); err != nil {
			return err
		}
		member.Suspended, member.Locked, member.Left = false, false, false
		return putStaff(d, id, &member)
	})
}

// administrators lists the operators, security officers and auditors that have an account.
func administrators(r protocol.Reader) ([]care.Found[care.StaffMember], error) {
	all, err := everybodyAtWork(r)
	return slices.DeleteFunc(all, func(f care.Found[care.StaffMember]) bool {
		return f.Value.Login == "" || !apart(f.Value.Roles)
	}), err
}

// needReopener refuses to suspend an administrator for a reset unless another security officer can reopen the account.
func needReopener(r protocol.Reader, id care.ID) error {
	all, err := administrators(r)
	if err != nil {
		return err
	}
	for _, f := range all {
		if f.Ref.ID != id && !f.Value.Suspended && slices.Contains(f.Value.Roles, care.Security) {
			return nil
		}
	}
	return protocol.Refuse("nobody-reopens",
		"重设后账号会停用，而现在没有其他安全管理员可以恢复它。请在县中心节点上运行 xyctl admin reset")
}
