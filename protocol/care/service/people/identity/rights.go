package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Rights are the roles of a member of staff. Who gives them cannot make
// accounts, and who makes accounts cannot give them: nobody alone makes
// themself a second person who may do more.
type Rights struct {
	ID    care.ID  `json:"id"`
	Roles []string `json:"roles"`
}

// Check implements care.Checked.
func (in Rights) Check() error {
	if len(in.Roles) == 0 {
		return protocol.Refuse("roles-missing", "请至少选择一个身份").OnField("roles")
	}
	return care.CheckRoles(in.Roles)
}

type rightsInput struct {
	Rights
	Phone string `json:"phone,omitzero"` // for alarms; a new clinician without one is refused
}

// assignRoles gives somebody else their roles. Sessions in a role that is taken
// away end when their host looks again.
func assignRoles() care.Action {
	return care.Do(care.Action{
		Name: "identity.assign-roles", Title: "分配身份", Roles: []care.Role{care.Security},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in rightsInput) error {
		s, err := other(d, in.ID)
		if err != nil {
			return err
		}
		wasClinician := care.HasClinicianRole(s.Roles)
		s.Roles = rolesOf(in.Roles)
		if err := checkTeamRoles(d, &s); err != nil {
			return err
		}
		if err := putStaff(d, in.ID, &s); err != nil {
			return err
		}
		if wasClinician && in.Phone == "" { // a missing number is then a fault, which must not block other changes
			return nil
		}
		return setAlarmPhone(d, in.ID, in.Phone)
	})
}

var teamRolesFeature = care.MigrationNamed("identity.team-roles")

// teamRoles wait for teamRolesFeature.
var teamRoles = []care.Role{care.Nurse, care.Cashier, care.Director}

// checkTeamRoles refuses a role that a rollback would not know, or that its holder has nowhere to work in.
func checkTeamRoles(r protocol.Reader, s *care.StaffMember) error {
	if !slices.ContainsFunc(s.Roles, func(role care.Role) bool { return contains(teamRoles, role) }) {
		return nil
	}
	upgraded, err := teamRolesFeature.Reached(r)
	if err != nil {
		return err
	}
	if !upgraded {
		return protocol.Refuse("roles-upgrade", "县平台完成升级后，才能分配这个身份").OnField("roles")
	}
	employer, err := organisation(r, s.Organisation)
	if err != nil {
		return err
	}
	atDesk := contains(s.Roles, care.Nurse) || contains(s.Roles, care.Cashier)
	if atDesk && employer.Site == "" {
		return protocol.Refuse("roles-no-station", "护士和收费员在工作台办公，所在机构要先有站点").OnField("roles")
	}
	return nil
}

// apart tells whether somebody holds one of the roles that are kept apart.
func apart(roles []care.Role) bool {
	return slices.ContainsFunc(roles, func(r care.Role) bool { return slices.Contains(care.Apart, r) })
}
