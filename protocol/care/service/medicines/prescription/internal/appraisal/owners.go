package appraisal

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (a *Appraisal) BelongsTo(care.ID) care.Owner { return care.Owner{Site: a.Site, Author: a.By} }

func (*Sample) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }
