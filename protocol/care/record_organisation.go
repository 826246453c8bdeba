package care

import (
	"errors"

	"xiangyi/protocol"
)

// KindOrganisation is the kind of hospitals, campuses and stations. The
// catalogue service owns it.
const KindOrganisation protocol.Kind = "organisation"

// Organisation is a place of care. ID: short and stable ("c1", "v01"). A station's ID need not equal its Site:
// read Site to go from the organisation to the station, and call OrganisationAt to go back.
type Organisation struct {
	Name     string        `json:"name"`
	Type     string        `json:"type"`               // county-hospital, township, village
	Code     string        `json:"code,omitempty"`     // USCC, 18 characters
	Site     protocol.Site `json:"site,omitempty"`     // the station of a village, or a township's node
	Township ID            `json:"township,omitempty"` // of a village: the health centre that is responsible for it
	Address  string        `json:"address,omitempty"`
	Phone    string        `json:"phone,omitempty"`
	Hours    string        `json:"hours,omitempty"`    // opening hours, as staff wrote them
	Queue    string        `json:"queue,omitempty"`    // QueueAlways, or else only a team gives numbers
	Visits   []VisitPrice  `json:"visits,omitempty"`   // what a visit costs here
	Handover string        `json:"handover,omitempty"` // of a township's pharmacy to its node; empty: none is open
	Rest     protocol.Rest `json:",unknown"`
}

var (
	OrganisationKind = Declare[Organisation](KindOrganisation, protocol.ClassPublic, protocol.RetainClinical,
		Kind{Edits: MergeRules{Together: [][]string{{"type", "site"}}}, Decider: Operator})
	AllOrganisations    = OrganisationKind.Index(protocol.Index{Name: "all"})
	OrganisationsBySite = OrganisationKind.Index(protocol.Index{Name: "site", Fields: []string{"site"}})
	OrganisationsByType = OrganisationKind.Index(protocol.Index{Name: "type", Fields: []string{"type"}})
)

// QueueAlways is the Organisation.Queue of a station that gives queue numbers even if its doctor works alone.
const QueueAlways = "always"

// IsTownship reports whether it is a township health centre (乡镇卫生院).
func (o *Organisation) IsTownship() bool { return o.Type == "township" }

// IsLocal reports whether it is a township or a village, whose staff do not serve the whole county.
func (o *Organisation) IsLocal() bool { return o.IsTownship() || o.Type == "village" }

// IsCampus reports whether it has schedules and doctors in the portal. A township keeps them when it gets a node.
func (o *Organisation) IsCampus() bool { return o.Site == "" || o.IsTownship() }

// The states of Organisation.Handover. In both, the node books no stock.
const (
	HandoverDue     = "due" // the pharmacy still works in the portal
	HandoverRunning = "running"
)

// OrganisationAt finds the organisation that runs a station. If none is on record, as in the county or before a
// station's first sync, the site's own name stands in for the ID.
func OrganisationAt(r protocol.Reader, site protocol.Site) (ID, Organisation, error) {
	id := ID(site)
	namesake, err := ReadOrNone(r, OrganisationKind, id)
	if err != nil {
		return "", Organisation{}, err
	}
	if namesake.Site == site || site == protocol.County { // most stations have one number, and need no scan
		return id, namesake, nil
	}
	found, err := All(r, OrganisationKind, OrganisationsBySite.Where(string(site)))
	if errors.Is(err, protocol.ErrNoIndex) { // a roster without the catalogue service
		return id, namesake, nil
	}
	if err != nil {
		return "", Organisation{}, err
	}
	for i := range found {
		if found[i].Value.Site == site {
			return found[i].Ref.ID, found[i].Value, nil
		}
	}
	return id, namesake, nil
}

// CampusScope holds the schedules and slots of one organisation. A station
// follows the campuses that its people book at.
func CampusScope(organisation ID) protocol.Scope {
	return protocol.Scope("campus/" + string(organisation))
}

// VisitPrice says which of its prices a place charges for a visit (挂号费, 诊查费).
type VisitPrice struct {
	Title string `json:"title,omitempty"` // of doctors with this title alone; none: of all others
	Code  string `json:"code"`
}

// VisitCode is the code that doctors of a title go by, "" where there is none.
func (o *Organisation) VisitCode(title string) string {
	for _, v := range o.Visits {
		if v.Title == title {
			return v.Code
		}
	}
	return ""
}
