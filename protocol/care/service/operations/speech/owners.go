package speech

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (p *Phrase) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: p.By, InCare: true} }
