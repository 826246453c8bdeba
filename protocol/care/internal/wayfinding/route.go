package wayfinding

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// RouteKind declares routes.
var RouteKind = care.Declare[Route](KindRoute, protocol.ClassPublic, protocol.RetainOperational,
	care.Kind{Decider: care.Scheduler, Stands: true})

// Route says how to reach the place of a stage, and how to prepare.
type Route struct {
	Route string        `json:"route,omitempty"`
	Note  string        `json:"note,omitempty"` // empty: the stage's default
	Rest  protocol.Rest `json:",unknown"`
}

// BelongsTo gives a route to the campus that its ID begins with.
func (*Route) BelongsTo(id care.ID) care.Owner {
	return care.Owner{Place: id[:max(strings.LastIndex(string(id), "."), 0)]}
}
