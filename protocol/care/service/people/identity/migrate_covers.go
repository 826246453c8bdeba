package identity

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const actKeepVacancies protocol.ActionName = "identity.keep-vacancies"

var vacancyCovers = care.UpgradePass{
	Name: "identity.vacancy-covers",
	Effect: "These accounts reach other organisations because the county employs nobody in their role. They keep that as a " +
		"cover, which is a fault until the security officer keeps or ends it.",
	Pending: pendingCovers,
}

func pendingCovers(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	staff, err := allStaff(r)
	if err != nil {
		return nil, err
	}
	for _, role := range care.LocalRoles {
		vacant, err := care.FormerVacancies(r, role)
		if err != nil {
			return nil, err
		}
		for _, f := range staff {
			if len(vacant) == 0 || f.Value.Suspended || !slices.Contains(f.Value.Roles, role) {
				continue
			}
			covered, err := care.Exists(r, care.CoverRef(f.Ref.ID, role))
			if err != nil {
				return nil, err
			}
			local, err := employedLocally(r, &f.Value)
			if err != nil {
				return nil, err
			}
			if local && !covered {
				items = append(items, care.UpgradeItem{
					About:   f.Ref,
					Note:    fmt.Sprintf("%s: as %s, covers %v", f.Value.Login, role, vacant),
					Request: request(care.Machine("identity"), actKeepVacancies, &CoverDecision{Staff: f.Ref.ID, Role: role}, ""),
				})
			}
		}
	}
	return items, nil
}

func keepVacancies(d *care.Deed, in CoverDecision) error {
	covered, err := care.Exists(d, care.CoverRef(in.Staff, in.Role))
	if err != nil {
		return err
	}
	vacant, err := care.FormerVacancies(d, in.Role)
	if err != nil {
		return err
	}
	if covered || len(vacant) == 0 {
		return nil
	}
	return putCover(d, &care.Cover{Staff: in.Staff, Role: in.Role, Places: vacant, Undecided: true})
}
