package triage

import (
	"strings"

	"xiangyi/protocol/care"
)

// Whose each kind's records are: see care.Owned.

// BelongsTo gives a route to the campus that its ID begins with.
func (*Route) BelongsTo(id care.ID) care.Owner {
	return care.Owner{Place: id[:max(strings.LastIndex(string(id), "."), 0)]}
}
