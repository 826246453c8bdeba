package visiting

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

const kindAccess = care.KindStationAccess

var (
	accessKind = care.Declare[care.StationAccess](kindAccess, protocol.ClassPersonal, protocol.RetainAudit,
		care.Kind{Subject: "person", Decider: care.Supervisor})
	accessesByPerson = accessKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

func accessesOf(r protocol.Reader, person care.ID, limit int) ([]care.Found[care.StationAccess], error) {
	q := accessesByPerson.For(person).NewestFirst()
	found, _, err := care.First(r, accessKind, q, limit) // the caller asks for the newest
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // the kind is new to this store, which has none yet
	}
	return found, err
}

// followed is a revision of a follow, and the input of visiting.announce.
type followed struct {
	Site     protocol.Site       `json:"site"`
	Person   care.ID             `json:"person"`
	Revision string              `json:"revision"`
	Action   protocol.ActionName `json:"action"`
	By       care.ID             `json:"by,omitzero"`
}

// visitorOf reads the person of a follow, and reports whether they belong to another station. Follows of other things,
// such as a hospital's schedule, have no person.
func visitorOf(r protocol.Reader, site protocol.Site, person care.ID) (care.Person, bool, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return p, false, err
	}
	if p.Name == "" || p.Home == site {
		return p, false, nil
	}
	home, err := care.IsHome(r, site, person)
	return p, !home, err
}

func partsOf(follow protocol.Ref) (protocol.Site, care.ID) {
	site, person, _ := strings.Cut(string(follow.ID), ".")
	return protocol.Site(site), care.ID(person)
}

func watchFollows(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	for n, w := range c.Writes {
		if w.Ref.Kind != protocol.KindFollow || slices.Contains([]protocol.ActionName{actAnnounce, actLoad, actHold}, c.Action) {
			continue
		}
		in := followed{Revision: c.Rev(n).String(), Action: c.Action}
		in.Site, in.Person = partsOf(w.Ref)
		_, visitor, err := visitorOf(r, in.Site, in.Person)
		if err != nil {
			return nil, err
		}
		if !visitor {
			continue
		}
		if slices.Contains(care.Staff, c.Actor.Role) {
			in.By = c.Actor.ID
		}
		q, err := request(actAnnounce, &in)
		if err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}

// announce logs the bases that a revision added, and limits how long the station holds the record.
func announce(d *care.Deed, in followed) error {
	p, visitor, err := visitorOf(d, in.Site, in.Person)
	if err != nil {
		return err
	}
	if !visitor {
		return nil
	}
	added, at, err := in.added(d)
	if err != nil {
		return err
	}
	basis, inferred := in.inferBasis(&added, at)
	added.Limit(&p, care.VisitEnd(d))
	// Emergency access has its own entry, and a link adds nothing to the other record's basis.
	added.Drop(care.FollowEarlier, care.FollowEmergency, care.FollowLinked, care.FollowTownship)
	if visit, _ := added.Basis(care.FollowVisit); visit.By == "" { // the person's own sign-in
		added.Drop(care.FollowVisit)
	}
	for _, b := range added.Bases {
		if err := in.log(d, b); err != nil {
			return err
		}
	}
	if p.Home == "" { // a merge may yet make this station the home
		return nil
	}
	return editFollows(d, in.Site, in.Person, func(f *care.Follow) bool {
		converted := inferred && convertFollow(f, basis)
		permanent := f.Permanent()
		f.Limit(&p, care.VisitEnd(d))
		return permanent || converted
	})
}

// added gives the revision with only the bases that no earlier one has, and its time. The time is zero if the revision
// is not here.
func (in followed) added(r protocol.Reader) (f care.Follow, at time.Time, _ error) {
	history, err := r.History(care.FollowRef(in.Site, in.Person))
	if err != nil {
		return f, at, err
	}
	var known []care.FollowBasis
	for _, h := range history {
		f = care.Follow{}
		if err := h.Decode(&f); err != nil {
			return f, at, err
		}
		if h.String() != in.Revision {
			known = append(known, f.Bases...)
			continue
		}
		f.Bases = slices.DeleteFunc(f.Bases, func(b care.FollowBasis) bool {
			return slices.ContainsFunc(known, func(k care.FollowBasis) bool {
				reviewed := b.Type == care.FollowSeparated && b.LinkedUntil == 0
				return reviewed || k.At.Equal(b.At) && k.Type == b.Type
			})
		})
		return f, care.DateOf(&h), nil
	}
	return care.Follow{}, at, nil
}

func (in followed) id(parts ...any) care.ID {
	return care.ID(seal.Sum(fmt.Appendln(nil, in.Site, in.Person, parts)).String()[:24])
}

// log writes the entry, and a notice if the basis rests on a doctor's word alone.
func (in followed) log(d *care.Deed, b care.FollowBasis) error {
	id := in.id(b.Type, b.At.UnixMilli())
	logged, err := care.Exists(d, accessKind.Ref(id))
	if err != nil {
		return err
	}
	if logged {
		return nil
	}
	entry := care.StationAccess{Person: in.Person, Site: in.Site, Basis: b.Type, By: b.By, At: b.At, Until: b.Until}
	if err := care.Put(d, accessKind, id, &entry); err != nil {
		return err
	}
	onDoctorsWord := b.By != "" && (b.Type == care.FollowVisit || b.Type == care.FollowLookup)
	if !onDoctorsWord {
		return nil
	}
	return care.Notify(d, care.Notice{
		Person: in.Person,
		About:  care.ResidentKind.Ref(in.Person),
		Reason: "visit-" + string(in.id(b.At.In(care.Zone).Format(time.DateOnly))), // one a station and day
		Path:   "/identity/me/looks",
		Text:   "另一个卫生站登记了您去看病。您没有去过的话，请马上找村医。",
	})
}

// editFollows applies a change to a station's follow of each linked record. edit reports whether to save it.
func editFollows(d *care.Deed, site protocol.Site, person care.ID, edit func(*care.Follow) bool) error {
	names, err := care.Names(d, person)
	if err != nil {
		return err
	}
	for _, id := range names {
		f, err := care.FollowOf(d, site, id)
		if err != nil {
			return err
		}
		if len(f.Bases) == 0 || !edit(&f) {
			continue
		}
		if err := f.Save(d, site, id); err != nil {
			return err
		}
	}
	return nil
}
