package care

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// Kinds that the identity service declares and the engine reads.
const (
	KindProvenance     protocol.Kind = "provenance"
	KindIdentityChange protocol.Kind = "identity-change"
)

// Authority is on whose word a revision of an identity record was written.
type Authority string

// The authorities.
const (
	AuthorityHome       Authority = "home"       // the home station or the county
	AuthorityPerson     Authority = "person"     // see ProvesPerson
	AuthorityOutside    Authority = "outside"    // another station
	AuthorityCorrection Authority = "correction" // restates the established value, and decides nothing
)

// Provenance states the authority of one revision. Without it, the site that wrote the revision tells. ID: that
// revision's.
type Provenance struct {
	Target    protocol.Ref `json:"target"`
	Authority Authority    `json:"authority"`
	// Registration is the person's first revision as a station knew it when it claimed AuthorityHome. The claim is void
	// if the county knew the person before that.
	Registration ID            `json:"registration,omitempty"`
	At           time.Time     `json:"at"`
	Rest         protocol.Rest `json:",unknown"`
}

var (
	ProvenanceKind = Declare[Provenance](KindProvenance, protocol.ClassPersonal, protocol.RetainClinical,
		Kind{Merge: merge.Latest("at")})
	ProvenancesByTarget = ProvenanceKind.Index(protocol.Index{Name: "target", Fields: []string{"target.kind", "authority"}, Time: "at"})
)

func provenanceRef(rev protocol.Rev) protocol.Ref {
	return ProvenanceKind.Ref(rev.ID())
}

// ProvesPerson reports whether a session rests on the resident's card, or on a code sent to their own number. A PIN or
// finger is no proof, since a station that does not hold the record can set one itself.
func ProvesPerson(who Actor) bool {
	return who.Role == Resident && who.Assurance >= 2 && (who.Method == ByCard || who.Method == BySMS)
}

// IdentityChange is one detail that another station wrote about a person, with the decision on it.
type IdentityChange struct {
	Person   ID            `json:"person"`
	Detail   string        `json:"detail"` // a name of IdentityDetails, or the kind of Target
	Target   protocol.Ref  `json:"target"`
	Revision string        `json:"revision"`
	Other    ID            `json:"other,omitempty"` // the record that Person would be linked to
	Was      string        `json:"was"`             // for display, as is Value: the home station may not hold Other
	Value    string        `json:"value"`
	Station  protocol.Site `json:"station"`
	By       ID            `json:"by,omitempty"`
	Task     ID            `json:"task"`
	Earlier  bool          `json:"earlier,omitzero"` // it took effect unscreened, and counts until rejected
	Written  time.Time     `json:"written"`
	At       time.Time     `json:"at"` // when the county listed it

	ForCounty bool          `json:"for_county,omitzero"` // no station may decide it
	State     string        `json:"state"`               // open, accepted, rejected, replaced
	Decider   ID            `json:"decider,omitempty"`
	Decided   time.Time     `json:"decided,omitzero"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	IdentityChangeKind = Declare[IdentityChange](KindIdentityChange, protocol.ClassPersonal, protocol.RetainClinical,
		Kind{Subject: "person", Merge: mergeChange})
	IdentityChangesByPerson = IdentityChangeKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	IdentityChangesByState  = IdentityChangeKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
)

// IdentityChangesOf lists the changes to a person, oldest first.
func IdentityChangesOf(r protocol.Reader, person ID) ([]Found[IdentityChange], error) {
	q := IdentityChangesByPerson.For(person)
	return All(r, IdentityChangeKind, q)
}

const (
	// HomeDecidesWithin is how long the home station has before the county is asked about an IdentityChange.
	HomeDecidesWithin = 3 * 24 * time.Hour
	// VisitConsentValidity is how long a consent lasts that another station witnessed.
	VisitConsentValidity = 24 * time.Hour
)

// UrgentStations lists where an urgent task about a person must arrive: their home first, then each station with an
// undecided change, or that registered them within HomeDecidesWithin and has had no answer.
func UrgentStations(r protocol.Reader, person ID) ([]protocol.Site, error) {
	e := identitiesOf(r)
	all := e.withLinks(nil)
	records, err := all.names(person)
	if err != nil {
		return nil, err
	}
	p, err := ReadOrNone(all, ResidentKind, person)
	if err != nil {
		return nil, err
	}
	if !isHomeSite(p.Home) {
		return nil, nil
	}
	sites := []protocol.Site{p.Home}
	for _, id := range records {
		visited, err := e.visitedStations(id)
		if err != nil {
			return nil, err
		}
		for _, site := range visited {
			if isHomeSite(site) && !slices.Contains(sites, site) {
				sites = append(sites, site)
			}
		}
	}
	return sites, nil
}

func (s RequestScope) visitedStations(record ID) (sites []protocol.Site, _ error) {
	if !s.inForce() {
		return nil, nil
	}
	changes, err := IdentityChangesOf(s.beneath(ruleIdentity), record)
	if err != nil && !errors.Is(err, protocol.ErrNoIndex) {
		return nil, err
	}
	answered := map[protocol.Site]time.Time{}
	for _, c := range changes {
		if c.Value.State != "open" {
			answered[c.Value.Station] = c.Value.Decided
		} else if c.Value.Other == "" { // a station that asks for a link has not met this person
			sites = append(sites, c.Value.Station)
		}
	}
	l, err := s.lineage(ResidentKind.Ref(record))
	if err != nil {
		return nil, err
	}
	for _, v := range l.revisions {
		written := v.HLC.Time()
		if at := v.stated.At; !at.IsZero() && at.Before(written) { // an HLC stays ahead after a clock was corrected
			written = at
		}
		recent := s.nowStored().Sub(written) < HomeDecidesWithin
		if v.authority == AuthorityOutside && recent && written.After(answered[v.Site]) {
			sites = append(sites, v.Site)
		}
	}
	return sites, nil
}

func isHomeSite(site protocol.Site) bool { return site != "" && site != protocol.County }
