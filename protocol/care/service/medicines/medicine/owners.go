package medicine

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (*Draft) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }

func (*RuleSetDraft) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }
