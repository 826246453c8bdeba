package record

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (v *Review) BelongsTo(care.ID) care.Owner { return care.Owner{Site: v.Site, Author: v.By} }

func (*Draw) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }
