package care

import (
	"errors"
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
	Periods []LocumPeriod `json:"periods,omitempty"`
	SignsIn bool          `json:"signsIn,omitzero"` // the doctor's credential replicates to the station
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
var (
	LocumKind = Declare[Locum](KindLocum, protocol.ClassInternal, protocol.RetainAudit,
		Kind{Decider: Supervisor, Stands: true})
	AllLocums = LocumKind.Index(protocol.Index{Name: "all"})
)

// LocumRef names the record of a doctor at a station.
func LocumRef(site protocol.Site, doctor ID) protocol.Ref {
	return LocumKind.Ref(ID(site) + "." + doctor)
}

// Locums lists the records that this site has.
func Locums(r protocol.Reader) ([]Found[Locum], error) {
	all, err := All(r, LocumKind, AllLocums)
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // the kind is new to this store, which has none yet
	}
	return all, err
}

// Covers reports whether a doctor is a locum at a station today, by this site's clock.
func Covers(r protocol.Reader, doctor ID, site protocol.Site) (bool, error) {
	locum, err := ReadOrNone(r, LocumKind, LocumRef(site, doctor).ID)
	today := Today(r).Format(time.DateOnly)
	return slices.ContainsFunc(locum.Periods, func(p LocumPeriod) bool { return p.From <= today && today <= p.Until }), err
}

// DoctorsCovering lists a station's own village doctors and then today's locums, without suspended accounts.
func DoctorsCovering(r protocol.Reader, site protocol.Site) ([]ID, error) {
	if site == "" {
		return nil, nil
	}
	staff, err := All(r, StaffKind, AllStaff)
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
		if covers {
			locums = append(locums, s.Ref.ID)
		} else if station == site && slices.Contains(s.Value.Roles, Doctor) {
			own = append(own, s.Ref.ID)
		}
	}
	return append(own, locums...), nil
}

// HasClinicianRole reports whether one of the roles is a doctor's.
func HasClinicianRole(roles []Role) bool {
	return slices.ContainsFunc(roles, func(role Role) bool { return allowed(Clinicians, role) })
}

// WorkplaceOf is the organisation for which a member of staff acts here: their employer, or at a station that they
// cover today, that station.
func WorkplaceOf(r protocol.Reader, staff ID) (ID, error) {
	if r.Site() != protocol.County {
		covers, err := Covers(r, staff, r.Site())
		if err != nil {
			return "", err
		}
		if covers {
			station, _, err := OrganisationAt(r, r.Site())
			return station, err
		}
	}
	member, err := ReadOrNone(r, StaffKind, staff)
	return member.Organisation, err
}

// RolesHere narrows a member of staff's roles to this site. At a station that knows them only as a locum they are its
// village doctor on the stated days, and have no role on any other. Nor have they one at a station that they were
// transferred from: it keeps its last copy of their credential, so holding that proves nothing.
func RolesHere(r protocol.Reader, staff ID, roles []Role) ([]Role, error) {
	if r.Site() == protocol.County {
		return roles, nil
	}
	locum, err := Exists(r, LocumRef(r.Site(), staff))
	if err != nil {
		return nil, err
	}
	if !locum {
		left, err := transferredAway(r, staff)
		if err != nil {
			return nil, err
		}
		if left {
			return nil, nil
		}
		return roles, nil
	}
	station, err := StationOf(r, staff)
	if err != nil {
		return nil, err
	}
	if station != r.Site() {
		return nil, nil
	}
	covers, err := Covers(r, staff, r.Site())
	if err != nil {
		return nil, err
	}
	if !covers { // employed here by now
		return roles, nil
	}
	if !HasClinicianRole(roles) {
		return nil, nil
	}
	return []Role{Doctor}, nil
}

// transferredAway reports whether this station employed a member of staff, and no longer does.
func transferredAway(r protocol.Reader, staff ID) (bool, error) {
	history, err := r.History(StaffKind.Ref(staff))
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	for i, h := range slices.Backward(history) {
		var member StaffMember
		if err := h.Decode(&member); err != nil {
			return false, err
		}
		employer, err := ReadOrNone(r, OrganisationKind, member.Organisation)
		if err != nil {
			return false, err
		}
		if employer.Site == r.Site() {
			return i < len(history)-1, nil
		}
	}
	return false, nil
}

// placeOfRegistration is the employer of a locum who acts for this station, and otherwise org.
func placeOfRegistration(r protocol.Reader, doctor, org ID) (ID, error) {
	here, _, err := OrganisationAt(r, r.Site())
	if err != nil {
		return "", err
	}
	if org != here {
		return org, nil
	}
	covers, err := Covers(r, doctor, r.Site())
	if err != nil {
		return "", err
	}
	if !covers {
		return org, nil
	}
	member, err := ReadOrNone(r, StaffKind, doctor)
	return member.Organisation, err
}
