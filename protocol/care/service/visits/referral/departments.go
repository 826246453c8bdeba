package referral

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// departmentsOf lists those whose referrals a county doctor receives: their own, and each one of their hospital that has
// no doctor with an open account.
func departmentsOf(r protocol.Reader, doctor *care.StaffMember) ([]care.ID, error) {
	size := func(m map[care.ID][]care.ID) int { return cache.SizeOf("", m) }
	unstaffed, err := care.Derived(r, unstaffedKey{}, size, unstaffedDepartments)
	if err != nil {
		return nil, err
	}
	departments := slices.Clone(unstaffed[doctor.Organisation])
	if doctor.Department != "" && !slices.Contains(departments, doctor.Department) {
		departments = append(departments, doctor.Department)
	}
	return departments, nil
}

type unstaffedKey struct{}

// unstaffedDepartments are listed by hospital. A closed department may still have open referrals.
func unstaffedDepartments(r protocol.Reader) (map[care.ID][]care.ID, error) {
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	if err != nil {
		return nil, fmt.Errorf("list the staff: %w", err)
	}
	staffed := map[care.ID]bool{}
	for _, s := range staff {
		if !s.Value.Suspended && slices.Contains(s.Value.Roles, care.CountyDoctor) {
			staffed[s.Value.Department] = true
		}
	}
	departments, err := care.All(r, care.DepartmentKind, care.AllDepartments)
	if err != nil {
		return nil, fmt.Errorf("list the departments: %w", err)
	}
	unstaffed := map[care.ID][]care.ID{}
	for _, d := range departments {
		if !staffed[d.Ref.ID] {
			unstaffed[d.Value.Org] = append(unstaffed[d.Value.Org], d.Ref.ID)
		}
	}
	return unstaffed, nil
}

// incoming lists the referrals in a state to a county doctor's departments, newest first. limit applies to each department.
func (who party) incoming(r protocol.Reader, limit int, state string) (out []*Progress, _ error) {
	for _, department := range who.departments {
		found, err := find(r, limit, ReferralsByDepartment.Where(string(department), state))
		if err != nil {
			return nil, err
		}
		out = append(out, found...)
	}
	sorting.SortStableFunc(out, func(a, b *Progress) int { return b.At.Compare(a.At) })
	return out, nil
}
