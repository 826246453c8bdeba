package safety

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

// BelongsTo includes the reporter's employer, so that anybody can report, and those who were given a part of the work.
func (m *Matter) BelongsTo(care.ID) care.Owner {
	owners := care.Owner{Site: m.Site, Staff: m.By}
	for _, a := range m.Assignments {
		owners.With = append(owners.With, care.StaffKind.Ref(a.Owner))
	}
	return owners
}

func (*Leak) BelongsTo(id care.ID) care.Owner { return care.With(MatterKind.Ref(id)) }
