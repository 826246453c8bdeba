package media

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (u *Upload) BelongsTo(care.ID) care.Owner { return care.Owner{Site: u.Site} }
