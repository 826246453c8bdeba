package followup

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (v *Visit) BelongsTo(care.ID) care.Owner { return care.Owner{Site: v.Site, Author: v.By} }
