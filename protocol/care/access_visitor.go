package care

import (
	"slices"

	"xiangyi/protocol"
)

// What a visit to another station gives staff in the county. For the station itself see access_station.go.

// OnlyVisitorOf reports whether a village doctor's station knows a person from a visit, and may not read their chart.
// The doctor can cause a task or a case about any such person, so neither opens the chart in the portal.
func OnlyVisitorOf(r protocol.Reader, who Actor, person ID) (bool, error) {
	if who.Role != Doctor {
		return false, nil
	}
	station, err := StationOf(r, who.ID)
	if err != nil {
		return false, err
	}
	names, err := Names(r, person)
	if err != nil {
		return false, err
	}
	var bases []FollowBasis
	for _, id := range names {
		f, err := FollowOf(r, station, id)
		if err != nil {
			return false, err
		}
		bases = append(bases, f.Bases...)
	}
	visited := slices.ContainsFunc(bases, func(b FollowBasis) bool { return b.Type == FollowVisit || b.Type == FollowTownship })
	opened := slices.ContainsFunc(bases, func(b FollowBasis) bool { return b.Type.OpensChart() && b.Stands(r.Now()) })
	if !visited || opened {
		return false, nil
	}
	home, err := IsHome(r, station, person)
	return !home, err
}

// consentedFor is Consented for one actor. The pharmacist's review is part of a visit, so the visit's consent covers it
// even if the person has withdrawn their standing one.
func consentedFor(r protocol.Reader, who Actor, person ID, purpose ConsentPurpose) (bool, error) {
	given, err := Consented(r, person, purpose)
	if err != nil {
		return false, err
	}
	if given || who.Role != Pharmacist {
		return given, nil
	}
	standing, asked, err := ConsentOf(r, person, purpose)
	if err != nil {
		return false, err
	}
	e := identitiesOf(r)
	if !asked || !e.inForce() {
		return false, nil
	}
	names, err := Names(r, person)
	if err != nil {
		return false, err
	}
	for _, id := range names {
		l, err := e.lineage(ConsentRef(id, purpose))
		if err != nil {
			return false, err
		}
		visits, err := l.visitConsents(r.Now())
		if err != nil {
			return false, err
		}
		// A linked record may hold a later withdrawal.
		if slices.ContainsFunc(visits, func(v *judged) bool { return v.consentTime().After(standing.At) }) {
			return true, nil
		}
	}
	return false, nil
}
