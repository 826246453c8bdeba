package care

import (
	"strings"

	"xiangyi/protocol"
)

// Whose each kind's records are: see Owned.

func (s *StaffMember) BelongsTo(ID) Owner { return Owner{Place: s.Organisation} }

func (*Organisation) BelongsTo(id ID) Owner { return Owner{Place: id} }

func (t *Terminal) BelongsTo(ID) Owner { return Owner{Place: t.Organisation, Site: t.Site} }

func (p *Person) BelongsTo(ID) Owner { return Owner{Site: p.Home, With: []protocol.Ref{WholeCounty}} }

func (l *Locum) BelongsTo(ID) Owner { return Owner{Site: l.Site} }

func (b *Bulk) BelongsTo(ID) Owner { return Owner{Staff: b.By, Site: b.Site} }

func (c *Cover) BelongsTo(ID) Owner { return Owner{Staff: c.Staff, Public: true} }

func (s *SignIn) BelongsTo(ID) Owner { return Owner{Site: s.Site, Author: s.By, InCare: true} }

func (w *WayIn) BelongsTo(ID) Owner { return Owner{Staff: w.Holder, InCare: true} }

func (i *IdentityChange) BelongsTo(ID) Owner { return Owner{Site: i.Station} }

func (s *StationAccess) BelongsTo(ID) Owner { return Owner{Site: s.Site, Author: s.By} }

func (m *MoveOut) BelongsTo(ID) Owner { return Owner{Site: m.Site, Author: m.By} }

func (r *Retraction) BelongsTo(ID) Owner { return Owner{Site: r.Site, Author: r.By} }

func (*Escalation) BelongsTo(ID) Owner { return Owner{Public: true} }

// BelongsTo gives a task to whoever reaches its record, or was given the work.
func (t *Task) BelongsTo(ID) Owner {
	owners := Owner{Place: t.Organisation, Site: t.Site, Author: t.By, Staff: t.Staff}
	if t.About.Kind != KindTask {
		owners.With = []protocol.Ref{t.About}
	}
	return owners
}

// BelongsTo reads the ID that StaffDossier or OrganisationDossier made.
func (*Dossier) BelongsTo(id ID) Owner {
	kind, holder, _ := strings.Cut(string(id), ".")
	return With(protocol.Ref{Kind: protocol.Kind(kind), ID: ID(holder)})
}
