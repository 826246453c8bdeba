package notifiable

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (c *Card) BelongsTo(care.ID) care.Owner { return care.Owner{Site: c.Site, Author: c.By} }

func (*Filer) BelongsTo(id care.ID) care.Owner { return care.Owner{Place: id, Public: true} }
