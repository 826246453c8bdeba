package care

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
)

// KindCover is the kind of the security officer's grants that widen a member of staff's reach.
const KindCover protocol.Kind = "reach-cover"

// Cover is what one member of staff reaches in one role besides their employer's places. An ended one is empty.
type Cover struct {
	Staff  ID   `json:"staff"`
	Role   Role `json:"role"`
	Whole  bool `json:"whole,omitzero"`   // everything, as if the county employed them
	Places []ID `json:"places,omitempty"` // WholeCounty among them gives what is the county's own

	Undecided bool          `json:"undecided,omitzero"` // an upgrade kept it, and the security officer has yet to decide
	By        ID            `json:"by"`
	At        time.Time     `json:"at"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	CoverKind = Declare[Cover](KindCover, protocol.ClassInternal, protocol.RetainAudit,
		Kind{Decider: Security, Stands: true})
	AllCovers = CoverKind.Index(protocol.Index{Name: "all"})
)

// InForce reports whether the cover gives anything.
func (c *Cover) InForce() bool { return c.Whole || len(c.Places) > 0 }

// CoverRef names the cover of a member of staff in a role.
func CoverRef(staff ID, role Role) protocol.Ref {
	return CoverKind.Ref(staff + "." + ID(role))
}

// CoversInForce lists the covers that have not ended.
func CoversInForce(r protocol.Reader) ([]Found[Cover], error) {
	all, err := All(r, CoverKind, AllCovers)
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // the kind is new to this store, which has none yet
	}
	return slices.DeleteFunc(all, func(f Found[Cover]) bool { return !f.Value.InForce() }), err
}

// HasUndecidedCovers reports whether a cover waits for the security officer's decision.
func HasUndecidedCovers(r protocol.Reader) (bool, error) {
	all, err := CoversInForce(r)
	return slices.ContainsFunc(all, func(f Found[Cover]) bool { return f.Value.Undecided }), err
}
