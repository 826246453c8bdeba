package delivery

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

// Other services' pages show whether their records were delivered.
func (*Joined) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }

func (*Message) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }

func (*Queue) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }
