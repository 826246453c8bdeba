package care

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
)

// FollowType is a reason for which a station holds a person's record. See docs/reference/security.md#what-a-station-holds.
type FollowType string

// The types.
const (
	FollowHome      FollowType = "home" // the station's own claim; Person.Home decides
	FollowVisit     FollowType = "visit"
	FollowCard      FollowType = "card"
	FollowLookup    FollowType = "lookup"
	FollowEmergency FollowType = "emergency"
	FollowProxy     FollowType = "proxy"
	FollowMoved     FollowType = "moved"
	FollowLinked    FollowType = "linked"
	FollowSeparated FollowType = "separated"
	FollowEarlier   FollowType = "earlier" // stored without a basis, and not reviewed yet
	FollowApproved  FollowType = "approved"
	FollowTownship  FollowType = "township" // a township holds its villages' residents for an outage; it opens nothing
	FollowCheckIn   FollowType = "check-in"
)

// OpensChart reports whether the type lets the station's clinicians read the whole chart.
func (t FollowType) OpensChart() bool {
	opening := []FollowType{FollowCard, FollowLookup, FollowMoved, FollowEarlier, FollowApproved, FollowCheckIn}
	return slices.Contains(opening, t)
}

// VisitPeriod is how long a station keeps the record of somebody who belongs to another.
const VisitPeriod = 30 * 24 * time.Hour

// VisitEnd is the end of a VisitPeriod that begins now.
func VisitEnd(r protocol.Reader) time.Time {
	return r.Now().Add(VisitPeriod).UTC().Truncate(24 * time.Hour)
}

// FollowBasis is one reason, with its period.
type FollowBasis struct {
	Type  FollowType `json:"type"`
	By    ID         `json:"by,omitempty"` // staff
	At    time.Time  `json:"at,omitzero"`
	Until time.Time  `json:"until,omitzero"` // zero: no end

	// After a separation, what was written between these two stays readable until it is reviewed.
	LinkedFrom  protocol.HLC `json:"linkedFrom,omitzero,string"`
	LinkedUntil protocol.HLC `json:"linkedUntil,omitzero,string"`

	Rest protocol.Rest `json:",unknown"`
}

// NewFollowBasis is a basis that begins with an action.
func NewFollowBasis(d *Deed, t FollowType, until time.Time) FollowBasis {
	b := FollowBasis{Type: t, At: d.Now(), Until: until}
	if allowed(Staff, d.Actor.Role) {
		b.By = d.Actor.ID
	}
	return b
}

// Stands reports whether the basis has not expired.
func (b FollowBasis) Stands(now time.Time) bool { return b.Until.IsZero() || b.Until.After(now) }

// Follow is a protocol.Follow with its bases, at most one of each type. Replication goes by Until and Ended, which Save
// derives from the bases; the access rule goes by the bases.
type Follow struct {
	Site  protocol.Site  `json:"site"`
	Scope protocol.Scope `json:"scope"`
	Until time.Time      `json:"until,omitzero"`
	Ended bool           `json:"ended,omitzero"`
	Bases []FollowBasis  `json:"bases,omitempty"`
	Rest  protocol.Rest  `json:",unknown"`
}

// FollowRef names the record by which a station holds one record of a person.
func FollowRef(site protocol.Site, person ID) protocol.Ref {
	return FollowKind.Ref(ID(site) + "." + person)
}

// FollowOf reads all heads of a follow as one. It is the zero Follow if the station never held the record.
func FollowOf(r protocol.Reader, site protocol.Site, person ID) (Follow, error) {
	rec, err := r.Get(FollowRef(site, person))
	if errors.Is(err, protocol.ErrNotFound) {
		return Follow{}, nil
	}
	if err != nil {
		return Follow{}, err
	}
	var f Follow
	for i := range rec.Heads {
		if err := f.include(rec.Heads[i].Value); err != nil {
			return Follow{}, err
		}
	}
	return f, nil
}

// include adds the bases of a stored follow. Whatever time they do not account for is FollowEarlier.
func (f *Follow) include(v protocol.Value) error {
	var stored Follow
	if err := protocol.Decode(v, &stored); err != nil {
		return fmt.Errorf("decode follow: %w", err)
	}
	f.Site, f.Scope, f.Rest = stored.Site, stored.Scope, stored.Rest
	accounts := func(b FollowBasis) bool { return compareEnds(b.Until, stored.Until) >= 0 }
	if stored.Ended {
		stored.Bases = nil
	} else if !slices.ContainsFunc(stored.Bases, accounts) {
		stored.Set(FollowBasis{Type: FollowEarlier, Until: stored.Until})
	}
	for _, b := range stored.Bases {
		was, found := f.Basis(b.Type)
		if !found || cmp.Or(b.At.Compare(was.At), compareEnds(was.Until, b.Until)) > 0 {
			f.Set(b)
		}
	}
	f.derive()
	return nil
}

// MergeFollows is the merge rule of follows: of each type the later basis counts, or else the shorter one.
func MergeFollows(a, b protocol.Value) (protocol.Value, bool) {
	var f Follow
	for _, v := range []protocol.Value{a, b} {
		if err := f.include(v); err != nil {
			return nil, false
		}
	}
	v, err := protocol.Encode(&f)
	return v, err == nil
}

// compareEnds orders two ends, of which zero is the latest.
func compareEnds(a, b time.Time) int {
	if a.IsZero() || b.IsZero() {
		return b.Compare(a)
	}
	return a.Compare(b)
}

func (f *Follow) derive() {
	f.Until, f.Ended = time.Time{}, len(f.Bases) == 0
	if !f.Ended {
		f.Until = slices.MaxFunc(f.Bases, func(a, b FollowBasis) int { return compareEnds(a.Until, b.Until) }).Until
	}
}

// Permanent reports whether a basis other than FollowTownship has no end.
func (f *Follow) Permanent() bool {
	return slices.ContainsFunc(f.Bases, FollowBasis.permanent)
}

func (b FollowBasis) permanent() bool { return b.Until.IsZero() && b.Type != FollowTownship }

// WithoutTownship is the follow as it would be if the site did not hold its villages' residents.
func (f Follow) WithoutTownship() Follow {
	if _, held := f.Basis(FollowTownship); held {
		f.Drop(FollowTownship)
		f.derive()
	}
	return f
}

// Basis finds the basis of a type, which may have expired.
func (f *Follow) Basis(t FollowType) (FollowBasis, bool) {
	at := slices.IndexFunc(f.Bases, func(b FollowBasis) bool { return b.Type == t })
	if at < 0 {
		return FollowBasis{}, false
	}
	return f.Bases[at], true
}

// Has reports whether a basis of a type stands.
func (f *Follow) Has(t FollowType, now time.Time) bool {
	b, found := f.Basis(t)
	return found && b.Stands(now)
}

// Set adds a basis in place of any other of its type.
func (f *Follow) Set(b FollowBasis) {
	f.Drop(b.Type)
	f.Bases = append(f.Bases, b)
	slices.SortFunc(f.Bases, func(a, b FollowBasis) int { return cmp.Compare(a.Type, b.Type) })
}

// Drop removes the bases of some types.
func (f *Follow) Drop(types ...FollowType) {
	f.Bases = slices.DeleteFunc(slices.Clone(f.Bases), func(b FollowBasis) bool { return slices.Contains(types, b.Type) })
}

// Limit gives every basis an end, at a station that is not the person's home. Its claim to be the home becomes a move
// if the person moved after it, and otherwise a visit.
func (f *Follow) Limit(p *Person, end time.Time) {
	if claim, found := f.Basis(FollowHome); found {
		claim.Type = FollowVisit
		if !p.Moved.Before(claim.At) {
			claim = FollowBasis{Type: FollowMoved, At: p.Moved}
		}
		f.Drop(FollowHome)
		f.Set(claim)
	}
	for i := range f.Bases {
		if f.Bases[i].permanent() {
			f.Bases[i].Until = end
		}
	}
}

// Save writes the follow. Without a basis it ends, and the station removes the person's records.
func (f *Follow) Save(d *Deed, site protocol.Site, person ID) error {
	f.Site, f.Scope = site, protocol.PersonScope(person)
	f.derive()
	draft := protocol.Draft{Ref: FollowRef(site, person), Scopes: []protocol.Scope{protocol.SiteScope(site)}}
	if _, err := Write(d, FollowKind, draft, f); err != nil {
		return fmt.Errorf("follow person: %w", err)
	}
	return nil
}

// OpenChartOnCheckIn lets a township's team read, for a VisitPeriod, the chart of a resident of its villages who has
// come in. It changes nothing for anybody else.
func OpenChartOnCheckIn(d *Deed, person ID) error {
	names, err := Names(d, person)
	if err != nil {
		return err
	}
	for _, id := range names {
		f, err := FollowOf(d, d.Site(), id)
		if err != nil {
			return err
		}
		if f.Has(FollowTownship, d.Now()) {
			f.Set(NewFollowBasis(d, FollowCheckIn, VisitEnd(d)))
			return f.Save(d, d.Site(), id)
		}
	}
	return nil
}

// IsHome reports whether a person belongs to a station. Linked records of two stations belong to both until a move.
func IsHome(r protocol.Reader, site protocol.Site, person ID) (bool, error) {
	p, err := ReadOrNone(r, ResidentKind, person)
	if err != nil {
		return false, err
	}
	if p.Home == site || p.Home == "" || !p.Moved.IsZero() {
		return p.Home == site, nil
	}
	records, err := StoredRecords(r, person)
	return slices.ContainsFunc(records, func(f Found[Person]) bool { return f.Value.Home == site }), err
}

// KindStationAccess is declared by the visiting service, and read by the engine.
const KindStationAccess protocol.Kind = "station-access"

// StationAccess is an entry of the resident's access log: a station other than their own got their record.
type StationAccess struct {
	Person ID            `json:"person"`
	Site   protocol.Site `json:"site"`
	Basis  FollowType    `json:"basis"`
	By     ID            `json:"by,omitempty"` // staff
	At     time.Time     `json:"at"`
	Until  time.Time     `json:"until"`
	Rest   protocol.Rest `json:",unknown"`
}

// StationAccesses lists a person's newest entries, at most limit.
type StationAccesses func(r protocol.Reader, person ID, limit int) ([]Found[StationAccess], error)

func (StationAccesses) IsContribution() {}
