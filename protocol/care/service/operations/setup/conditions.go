package setup

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

// search stops at the first record of a kind that matches.
func search[T any](r protocol.Reader, c care.Collection[T], match func(care.ID, T) (bool, error)) (bool, error) {
	for f, err := range care.Each(r, c, care.AllOf(c.Kind().Kind)) {
		if err != nil {
			return false, err
		}
		if found, err := match(f.Ref.ID, f.Value); found || err != nil {
			return found, err
		}
	}
	return false, nil
}

func exists[T any](c care.Collection[T], match func(T) bool) condition {
	return func(r protocol.Reader) (bool, error) {
		return search(r, c, func(_ care.ID, v T) (bool, error) { return match(v), nil })
	}
}

// indexed holds when an index has an entry. The record stays encrypted, so this needs no clearance.
func indexed(q protocol.Query) condition {
	return func(r protocol.Reader) (bool, error) { return care.Any(r, q) }
}

// staffed holds when each role has an active account. A role that is listed twice needs two.
func staffed(roles ...care.Role) condition {
	return func(r protocol.Reader) (bool, error) {
		open := slices.Clone(roles)
		return search(r, care.StaffKind, func(_ care.ID, s care.StaffMember) (bool, error) {
			for _, role := range s.Roles {
				if i := slices.Index(open, role); i >= 0 && !s.Suspended {
					open = slices.Delete(open, i, i+1)
				}
			}
			return len(open) == 0, nil
		})
	}
}

func credentialed(r protocol.Reader) (bool, error) {
	return search(r, care.StaffKind, func(id care.ID, _ care.StaffMember) (bool, error) {
		dossier, err := care.ReadOrNone(r, care.DossierKind, care.StaffDossier(id).ID)
		has := func(sort care.PaperSort) bool {
			return slices.ContainsFunc(dossier.Papers, func(p care.Paper) bool { return p.Sort == sort })
		}
		return has(care.Qualification) && (has(care.Registration) || has(care.Filing)), err
	})
}

func credentialsRequired(r protocol.Reader) (bool, error) {
	policy, err := care.ReadOrNone(r, care.DossierPolicyKind, care.DossierPolicyRef.ID)
	return policy.From != "", err
}

// serviceApproved does not count the two items that every county starts with.
func serviceApproved(r protocol.Reader) (bool, error) {
	return search(r, care.ItemKind, func(id care.ID, item care.Item) (bool, error) {
		return item.State == care.ItemOnline && id != "appointment" && id != "report", nil
	})
}

func stored(kind protocol.Kind, id care.ID) condition {
	return func(r protocol.Reader) (bool, error) { return care.Exists(r, protocol.Ref{Kind: kind, ID: id}) }
}

func allOf(conditions ...condition) condition {
	return func(r protocol.Reader) (bool, error) {
		for _, holds := range conditions {
			if ok, err := holds(r); !ok {
				return false, err
			}
		}
		return true, nil
	}
}

func (x Indexes) medicinesEntered(r protocol.Reader) (bool, error) {
	drafted, err := care.Any(r, x.MedicineDraftsByState.Where("review"))
	if err != nil {
		return false, err
	}
	approved, err := care.Any(r, chart.AllMedicines)
	return drafted || approved, err
}

func (x Indexes) signingKeyApproved(r protocol.Reader) (bool, error) {
	return care.Any(r, x.SigningKeysByState.Where("good"))
}

// rosterEntered holds when the hospital or a health centre has an account beside the administrators'.
func rosterEntered(r protocol.Reader) (bool, error) {
	return search(r, care.StaffKind, func(_ care.ID, s care.StaffMember) (bool, error) {
		if slices.ContainsFunc(s.Roles, func(role care.Role) bool { return slices.Contains(care.Apart, role) }) || s.Organisation == "" {
			return false, nil
		}
		employer, err := care.ReadOrNone(r, care.OrganisationKind, s.Organisation)
		return employer.IsCampus(), err
	})
}

func pricesEntered(r protocol.Reader) (bool, error) {
	forAll, err := indexed(billing.PricesByPlace.For(billing.CountyList))(r)
	if err != nil {
		return false, err
	}
	if forAll {
		return true, nil
	}
	return atAStation(billing.PricesByPlace)(r)
}
