package caretest

import (
	"context"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Staff is a member of staff signed in with a password: a village doctor at the desk, anybody else at the portal.
func Staff(id care.ID, role care.Role) protocol.Actor {
	terminal := care.ID("portal")
	if role == care.Doctor {
		terminal = "desk"
	}
	return protocol.Actor{ID: id, Role: role, Method: care.ByPassword, Assurance: 2, Terminal: terminal}
}

// Resident is a resident signed in by card at the kiosk.
func Resident(id care.ID) protocol.Actor {
	return protocol.Actor{ID: id, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: "kiosk"}
}

// People declares the kinds of the identity and catalogue services that most services read, and any extra ones, so
// that a test need not run those services.
func People(extra ...protocol.Kind) care.Service {
	s := care.Service{Name: "people"}
	base := []protocol.Kind{care.KindResident, care.KindStaff, care.KindConsent, care.KindRelation, care.KindOrganisation}
	for _, k := range append(base, extra...) {
		indexes := []protocol.Index{{Name: "all"}}
		if k == care.KindOrganisation {
			indexes = append(indexes, protocol.Index{Name: "site", Fields: []string{"site"}})
		}
		s.Kinds = append(s.Kinds, care.Kind{KindSpec: protocol.KindSpec{
			Kind: k, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical,
			Indexes: indexes,
		}})
	}
	return s
}

// Seed writes a record directly. One without a subject is in the catalogue scope and reaches every station.
func (s *Site) Seed(ref protocol.Ref, subject care.ID, record any) {
	s.world.t.Helper()
	draft := protocol.Draft{Ref: ref, Subject: subject}
	if subject == "" {
		draft.Scopes = []protocol.Scope{protocol.CatalogueScope}
	}
	s.seed(draft, record)
}

func (s *Site) seed(draft protocol.Draft, record any) {
	s.world.t.Helper()
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.seed", Purpose: care.ForOperations}
	_, err := s.Model.Do(context.Background(), order, func(tx protocol.Tx) (err error) {
		if draft.Value, err = protocol.Encode(record); err == nil {
			_, err = tx.Put(draft)
		}
		return err
	})
	if err != nil {
		s.world.t.Fatalf("seed %s at %s: %v", draft.Ref.Kind, s.site, err)
	}
}

// Register makes a resident of this site who has given the named consents, and returns them signed in.
func (s *Site) Register(id care.ID, p care.Person, consents ...care.ConsentPurpose) protocol.Actor {
	s.world.t.Helper()
	p.Home = s.site
	s.Seed(care.ResidentKind.Ref(id), id, &p)
	scope := protocol.PersonScope(id)
	ref := care.FollowKind.Ref(care.ID(s.site) + "." + id)
	s.seed(protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope(s.site)}},
		&protocol.Follow{Site: s.site, Scope: scope})
	for _, purpose := range consents {
		s.Seed(care.ConsentRef(id, purpose), id, &care.Consent{Person: id, Purpose: purpose, Given: true})
	}
	return Resident(id)
}
