package shipping

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (c *Courier) BelongsTo(care.ID) care.Owner { return care.Owner{Place: c.Place} }
