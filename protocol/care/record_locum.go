package care

import (
	"slices"
	"time"

	"xiangyi/protocol"
)

// KindLocum is the kind of the records that let a doctor cover another station. Only the county writes them.
const KindLocum protocol.Kind = "locum"

// Locum holds the periods in which one doctor covers one station.
type Locum struct {
	Doctor  ID            `json:"doctor"`
	Site    protocol.Site `json:"site"`
	Periods []LocumPeriod `json:"periods,omitempty"` // the county removes those that are over
	Rest    protocol.Rest `json:",unknown"`
}

// LocumPeriod is a run of days in China time, as yyyy-mm-dd, including both ends.
type LocumPeriod struct {
	From  string        `json:"from"`
	Until string        `json:"until"`
	By    ID            `json:"by"`
	Rest  protocol.Rest `json:",unknown"`
}

// LocumKind describes locums to a store. The record stands for good: it is what refuses a former locum at the station.
var LocumKind = Kind{Record: Locum{}, Stands: true, Decider: Supervisor, KindSpec: protocol.KindSpec{
	Kind:      KindLocum,
	Class:     protocol.ClassInternal,
	Retention: protocol.RetainAudit,
	Indexes:   []protocol.Index{{Name: "all"}},
}}

// LocumRef names the record of a doctor at a station.
func LocumRef(site protocol.Site, doctor ID) protocol.Ref {
	return protocol.Ref{Kind: KindLocum, ID: ID(site) + "." + doctor}
}

// Covers reports whether a doctor is a locum at a station today, by this site's clock.
func Covers(r protocol.Reader, doctor ID, site protocol.Site) (bool, error) {
	locum, err := ReadOrNone[Locum](r, LocumRef(site, doctor))
	today := Today(r).Format(time.DateOnly)
	return slices.ContainsFunc(locum.Periods, func(p LocumPeriod) bool { return p.From <= today && today <= p.Until }), err
}

// DoctorsCovering lists a station's own village doctors and then today's locums, without suspended accounts.
func DoctorsCovering(r protocol.Reader, site protocol.Site) ([]ID, error) {
	if site == "" {
		return nil, nil
	}
	staff, err := All[StaffMember](r, protocol.Query{Kind: KindStaff, Index: "all"})
	if err != nil {
		return nil, err
	}
	var own, locums []ID
	for _, s := range staff {
		if s.Value.Suspended || !HasClinicianRole(s.Value.Roles) {
			continue
		}
		station, err := StationOf(r, s.Ref.ID)
		if err != nil {
			return nil, err
		}
		covers, err := Covers(r, s.Ref.ID, site)
		if err != nil {
			return nil, err
		}
		if station == site && slices.Contains(s.Value.Roles, Doctor) {
			own = append(own, s.Ref.ID)
		} else if covers {
			locums = append(locums, s.Ref.ID)
		}
	}
	return append(own, locums...), nil
}

// HasClinicianRole reports whether one of the roles is a doctor's.
func HasClinicianRole(roles []Role) bool {
	return slices.ContainsFunc(roles, func(role Role) bool { return allowed(Clinicians, role) })
}
