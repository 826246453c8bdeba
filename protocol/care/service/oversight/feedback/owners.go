package feedback

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (s *Survey) BelongsTo(care.ID) care.Owner { return care.Owner{Site: s.Site} }
