package ending

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (s *Step) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: s.Staff} }

func (*scan) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }
