package privacy

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (r *Request) BelongsTo(care.ID) care.Owner { return care.Owner{Site: r.Site, Author: r.By} }
