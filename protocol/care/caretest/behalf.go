package caretest

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// MayActFor records that a resident acts for another, as a guardian of a grown person or for some errands.
func (s *Site) MayActFor(who, ward care.ID, errands ...care.Errand) protocol.Actor {
	s.world.t.Helper()
	if len(errands) == 0 {
		errands = []care.Errand{care.ErrandWhole}
	}
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.relate", Purpose: care.ForIdentity, Lane: protocol.Administrative}
	_, err := s.Model.Do(s.world.t.Context(), order, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.RelationKind, protocol.Draft{Ref: care.RelationRef(who, ward), Subject: ward}, &care.Relation{Guardian: who, Ward: ward, Errands: errands, At: tx.Now()})
		return err
	})
	if err != nil {
		s.world.t.Fatal(err)
	}
	return protocol.Actor{ID: who, Role: care.Resident, Method: care.ByCard, Assurance: 2, For: ward}
}

// StateReason records that a clinician said why they treat a person, which is a care relationship for a day.
func (s *Site) StateReason(who protocol.Actor, person care.ID) {
	s.world.t.Helper()
	reason := care.Reason{Person: person, By: who.ID, Role: who.Role, At: s.now(), Until: s.now().Add(24 * time.Hour)}
	s.Seed(care.TieKind.Ref(who.ID+"."+person), person, &reason)
}

// Employ makes somebody a member of a station's staff. In the county, that relates them to its residents. A station that
// has no organisation yet gets one whose ID is not its site, so that code which confuses the two fails.
func (s *Site) Employ(who protocol.Actor, station protocol.Site) {
	s.world.t.Helper()
	var id care.ID
	var employer care.Organisation
	s.Look(func(r protocol.Reader) (err error) {
		id, employer, err = care.OrganisationAt(r, station)
		return err
	})
	if employer.Site != station {
		id = "village-" + care.ID(station)
		s.Seed(care.OrganisationKind.Ref(id), "", &care.Organisation{Type: "village", Site: station})
	}
	s.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Roles: []care.Role{who.Role}, Organisation: id})
}
