package followup

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// village is the living, registered patients whose home is one station.
type village struct {
	patients []*patient
	withheld int // left out for lack of consent
}

// maxListedEnrolments bounds the index rows that one request lists. With more, it is cheaper to look up the enrolments
// of each resident of a village.
const maxListedEnrolments = 10_000

// villageLoader loads the villages of one request.
type villageLoader struct {
	r          protocol.Reader
	byResident bool             // the site holds many villages
	enrolled   map[care.ID]bool // whom the index of enrolments names; nil if it was not listed
}

func newVillageLoader(r protocol.Reader) (*villageLoader, error) {
	township, err := care.AtTownship(r)
	if err != nil {
		return nil, err
	}
	loader := &villageLoader{r: r, byResident: r.Site() == protocol.County || township}
	if loader.byResident {
		loader.enrolled, err = listEnrolled(r)
	}
	return loader, err
}

// listEnrolled is nil if there are more than maxListedEnrolments.
func listEnrolled(r protocol.Reader) (map[care.ID]bool, error) {
	enrolled, rows := map[care.ID]bool{}, 0
	q := AllEnrolments
	q.IndexOnly = true
	for ref, err := range care.StoredRefs(r, q) {
		if err != nil {
			return nil, fmt.Errorf("list enrolments: %w", err)
		}
		if rows++; rows > maxListedEnrolments {
			return nil, nil
		}
		enrolled[enrolledPerson(ref.ID)] = true
	}
	return enrolled, nil
}

// residentsOf reads no record, since few residents of a village are on a list.
func residentsOf(site protocol.Site) protocol.Query {
	q := care.ResidentsByHome.Where(string(site)).Unopened()
	q.IndexOnly = true
	return q
}

func (l *villageLoader) load(site protocol.Site) (v village, err error) {
	err = l.eachCandidate(site, func(person care.ID) error { return v.add(l.r, site, person) })
	return v, err
}

// eachCandidate visits the main record of those who were ever enrolled. It starts from the shorter list: a station's
// enrolments, or where many villages are held, its residents.
func (l *villageLoader) eachCandidate(site protocol.Site, visit func(care.ID) error) error {
	q := AllEnrolments.Unopened()
	if l.byResident {
		q = residentsOf(site)
	}
	seen := map[care.ID]bool{}
	for rec, err := range care.Every(l.r, q) {
		if err != nil {
			return fmt.Errorf("list the village: %w", err)
		}
		id := rec.Ref.ID
		if !l.byResident {
			id = enrolledPerson(id)
		}
		names, err := care.Names(l.r, id)
		if err != nil {
			return err
		}
		if !l.mayBeEnrolled(names) {
			continue
		}
		enrolled, err := everEnrolled(l.r, id)
		if err != nil {
			return err
		}
		if !enrolled || seen[names[0]] {
			continue
		}
		seen[names[0]] = true
		if err := visit(names[0]); err != nil {
			return err
		}
	}
	return nil
}

// mayBeEnrolled takes a person's linked records. The index also names enrolments that were destroyed.
func (l *villageLoader) mayBeEnrolled(names []care.ID) bool {
	return l.enrolled == nil || slices.ContainsFunc(names, func(name care.ID) bool { return l.enrolled[name] })
}

// everEnrolled opens no record and scans no index, since most residents of a village are on no register.
func everEnrolled(r protocol.Reader, person care.ID) (bool, error) {
	names, err := care.Names(r, person)
	if err != nil {
		return false, err
	}
	for _, name := range names {
		for _, condition := range valueSets["condition"] {
			_, err := r.Heads(EnrolmentKind.Ref(enrolmentID(name, condition.Value)))
			if !errors.Is(err, protocol.ErrNotFound) {
				return err == nil, err
			}
		}
	}
	return false, nil
}

func (v *village) add(r protocol.Reader, site protocol.Site, id care.ID) error {
	p, err := loadPatient(r, id, dayOf(r.Now()))
	if err != nil || len(p.enrolments) == 0 || p.Home != site {
		return err
	}
	consented, err := care.Consented(r, id, care.ConsentHealth)
	if consented {
		v.patients = append(v.patients, p)
	} else {
		v.withheld++
	}
	return err
}

// ownSite is the station of a village doctor, also in the portal.
func ownSite(l *care.Look) (protocol.Site, error) {
	if l.Site() != protocol.County {
		return l.Site(), nil
	}
	me, readErr := care.ReadOrNone(l, care.StaffKind, l.Actor.ID)
	place, err := care.ReadOrNone(l, care.OrganisationKind, me.Organisation)
	return place.Site, cmp.Or(readErr, err)
}

func ownVillage(l *care.Look) (village, error) {
	site, err := ownSite(l)
	if err != nil || site == "" {
		return village{}, err
	}
	loader, err := newVillageLoader(l)
	if err != nil {
		return village{}, err
	}
	return loader.load(site)
}
