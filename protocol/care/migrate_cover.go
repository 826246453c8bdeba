package care

import (
	"errors"
	"slices"

	"xiangyi/protocol"
)

// Release 0.6 gave the local holders of a role every organisation that no colleague reached. The pass
// identity.vacancy-covers turns that into covers, and until the upgrade is finished it is computed as 0.6 did.

var vacancyCovers = MigrationNamed("identity.vacancy-covers")

// coverOf reads the cover of a member of staff of a village or township.
func coverOf(r protocol.Reader, staff ID, role Role) (Cover, error) {
	cover, _, err := Read(r, CoverKind, CoverRef(staff, role).ID)
	if !errors.Is(err, protocol.ErrNotFound) {
		return cover, err
	}
	upgraded, err := vacancyCovers.Reached(r)
	if err != nil {
		return Cover{}, err
	}
	if upgraded || r.Site() != protocol.County {
		return Cover{}, nil
	}
	places, err := FormerVacancies(r, role)
	return Cover{Places: places}, err
}

// FormerVacancies lists what release 0.6 added to the reach of every local holder of a role.
func FormerVacancies(r protocol.Reader, role Role) ([]ID, error) {
	if !allowed(LocalRoles, role) || role == Director {
		return nil, nil
	}
	holders, err := accountsIn(r, role)
	if err != nil {
		return nil, err
	}
	places, err := All(r, OrganisationKind, AllOrganisations)
	if err != nil {
		return nil, err
	}
	for i := range holders {
		s := &holders[i].Value
		if role == Pharmacist && (HasClinicianRole(s.Roles) || s.IsAssistantPharmacist()) {
			continue
		}
		p, err := employedPost(r, s.Organisation)
		if err != nil {
			return nil, err
		}
		if p == nil {
			return nil, nil
		}
		places = slices.DeleteFunc(places, func(f Found[Organisation]) bool { return p.includes(f.Ref.ID, &f.Value) })
	}
	vacant := []ID{WholeCounty.ID}
	for i := range places {
		vacant = append(vacant, places[i].Ref.ID)
	}
	return vacant, nil
}
