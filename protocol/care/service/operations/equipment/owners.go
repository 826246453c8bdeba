package equipment

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (v *Device) BelongsTo(care.ID) care.Owner { return care.Owner{Site: v.Site} }

func (r *Repair) BelongsTo(care.ID) care.Owner { return care.Owner{Site: r.Site} }

func (s *Setting) BelongsTo(care.ID) care.Owner { return care.Owner{Site: s.Site} }
