package identity

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var narrowedAccounts = care.UpgradePass{
	Name:    "identity.narrowed-accounts",
	Effect:  "these accounts have fewer rights in this release; nothing is changed in them",
	Pending: pendingNarrowed,
}

func pendingNarrowed(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	for f, err := range care.Each(r, care.StaffKind, care.AllStaff) {
		if err != nil {
			return nil, err
		}
		s := &f.Value
		if s.Suspended {
			continue
		}
		add := func(note string) { items = append(items, care.UpgradeItem{About: f.Ref, Note: s.Login + ": " + note}) }
		for _, role := range s.Roles {
			reach, err := care.ReachOf(r, f.Ref.ID, role)
			if err != nil {
				return nil, err
			}
			if reach != nil {
				add(fmt.Sprintf("as %s, is limited to %s and its stations, apart from a cover", role, s.Organisation))
			}
		}
		if s.HasNursingTitle() && care.HasClinicianRole(s.Roles) {
			add("has a nursing title, and prescribes only with a doctor's licence on file")
		}
		if s.IsAssistantPharmacist() && slices.Contains(s.Roles, care.Pharmacist) {
			add("is an assistant pharmacist, and no longer reviews prescriptions")
		}
	}
	return items, nil
}
