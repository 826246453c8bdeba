package care

import "xiangyi/protocol"

// StoredPlace is the organisation that a record means by its Place and Site. A station of release 0.4 or earlier writes
// its site into both.
func StoredPlace(r protocol.Reader, place ID, site protocol.Site) (ID, error) {
	if place == "" || place != ID(site) {
		return place, nil
	}
	id, _, err := OrganisationAt(r, site)
	return id, err
}
