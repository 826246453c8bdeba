package visit

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (s *OrderSet) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: s.Doctor, Site: s.Site} }
