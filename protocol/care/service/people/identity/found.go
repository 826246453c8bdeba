package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// FoundCounty is the action by which a new county gets its first people.
const FoundCounty protocol.ActionName = "identity.found"

// Founding is its input: an operator and a security officer at least, since neither makes a useful account alone.
type Founding struct {
	People []Enrolment `json:"people"`
}

// Check implements care.Checked.
func (in Founding) Check() error {
	var roles []string
	for _, e := range in.People {
		if err := e.Check(); err != nil {
			return err
		}
		roles = append(roles, e.Roles...)
	}
	if !slices.Contains(roles, string(care.Operator)) || !slices.Contains(roles, string(care.Security)) {
		return protocol.Refuse("founders-missing", "第一批人员里要有系统管理员和安全管理员")
	}
	return nil
}

// found enters them all, or nobody; and never where somebody works already.
func found() care.Action {
	return care.Do(care.Action{
		Name: FoundCounty, Title: "县里的第一批人员", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Founding) error {
		_, there, err := care.One(d, care.StaffKind, care.AllStaff)
		if err != nil {
			return err
		}
		if there {
			return protocol.Refuse("founded-already", "县里已经有工作人员了，请让系统管理员在平台上新增")
		}
		for i := range in.People {
			if err := enter(d, &in.People[i]); err != nil {
				return err
			}
		}
		return nil
	})
}
