package othercounty

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (a *Ask) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: a.Staff, Site: a.Site} }
