package identity

import "xiangyi/protocol/care"

// Whose each kind's records are: see care.Owned.

func (c *Credential) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: c.Holder} }

func (a *Attempts) BelongsTo(care.ID) care.Owner { return care.Owner{Site: a.Site, InCare: true} }

func (p *Presence) BelongsTo(care.ID) care.Owner { return care.Owner{Staff: p.Holder, InCare: true} }

func (*KioskSession) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }

func (b *Bell) BelongsTo(care.ID) care.Owner { return care.Owner{Site: b.Site, InCare: true} }

func (*CodeScreen) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }

func (*PhoneLink) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }

func (*EndedSession) BelongsTo(care.ID) care.Owner { return care.Owner{InCare: true} }

func (c *CardCheck) BelongsTo(care.ID) care.Owner { return care.Owner{Site: c.Site} }

func (*locumReceipt) BelongsTo(id care.ID) care.Owner {
	return care.With(care.LocumKind.Ref(id))
}
