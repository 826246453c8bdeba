package order

import (
	"strings"

	"xiangyi/protocol/care"
)

// Whose each kind's records are: see care.Owned.

func (a *Application) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: a.Org, Site: a.Site, Author: a.By}
}

func (*Schedule) BelongsTo(id care.ID) care.Owner { return care.Owner{Place: campusOf(id)} }

func (*Slot) BelongsTo(id care.ID) care.Owner { return care.Owner{Place: campusOf(id), InCare: true} }

// campusOf reads the ID of a schedule or a slot.
func campusOf(id care.ID) care.ID { return id[:max(strings.LastIndex(string(id), "."), 0)] }
