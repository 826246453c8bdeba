package report

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (p *Print) BelongsTo(care.ID) care.Owner { return care.Owner{Site: p.Site, Author: p.By} }

func (*Filing) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }
