package dashboard

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Whose each kind's records are: see care.Owned.

func (*entry) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }

func (*checkpoint) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }

func (f *finding) BelongsTo(care.ID) care.Owner {
	return care.Owner{Site: f.Site, Author: f.By, Staff: f.Owner}
}

// BelongsTo reads the ID that totalID made. A doctor's work in the portal belongs to their employer too.
func (*total) BelongsTo(id care.ID) care.Owner {
	_, rest, _ := strings.Cut(strings.TrimPrefix(string(id), byDoctor), ".")
	site, doctor, _ := strings.Cut(rest, ".")
	if protocol.Site(site) == protocol.County {
		return care.With(care.WholeCounty, care.StaffKind.Ref(care.ID(doctor)))
	}
	return care.Owner{Site: protocol.Site(site)}
}
