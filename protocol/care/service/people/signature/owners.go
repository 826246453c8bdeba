package signature

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (k *Key) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: k.Holder, Public: true} }

func (*Tries) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true, InCare: true} }

func (c *Challenge) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: c.Holder} }
