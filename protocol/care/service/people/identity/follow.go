package identity

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// follow makes a station keep a person's records: for good at their home, for a month where they visit. The county
// holds everybody, and writes it for the home station.
func follow(d *care.Deed, person care.ID, home protocol.Site) error {
	return followAs(d, person, home, care.FollowVisit)
}

// followAs is follow with the basis on which the person is here if this is not their home.
func followAs(d *care.Deed, person care.ID, home protocol.Site, visiting care.FollowType) error {
	site := d.Site()
	if site == protocol.County {
		site = home
	}
	if site == "" {
		return nil
	}
	f, err := care.FollowOf(d, site, person)
	if err != nil {
		return err
	}
	changed := false
	switch {
	case site == home && !claimsHome(&f):
		f.Set(care.NewFollowBasis(d, care.FollowHome, time.Time{}))
		changed = true
	case site != home && f.Permanent():
		p, err := care.ReadOrNone(d, care.ResidentKind, person)
		if err != nil {
			return err
		}
		f.Limit(&p, care.VisitEnd(d))
		changed = true
	}
	unconfirmed, err := unknownToCounty(d, care.FollowRef(site, person))
	if err != nil {
		return err
	}
	// A card counts also where the county may yet name another home.
	mayVisit := site != home || visiting == care.FollowCard && unconfirmed
	soon := d.Now().Add(care.VisitPeriod / 2)
	covered := f.Has(visiting, soon) || f.Has(care.FollowMoved, soon)
	if mayVisit && !covered {
		f.Set(care.NewFollowBasis(d, visiting, care.VisitEnd(d)))
		changed = true
	}
	if !changed {
		return nil
	}
	return f.Save(d, site, person)
}

func claimsHome(f *care.Follow) bool {
	return f.Has(care.FollowHome, forGood) || f.Has(care.FollowEarlier, forGood)
}

func unknownToCounty(r protocol.Reader, ref protocol.Ref) (bool, error) {
	if r.Site() == protocol.County {
		return false, nil
	}
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	return rec.Head().Level == protocol.SavedHere, nil
}

// followUntil adds a basis to a station's follow. A zero end is none.
func followUntil(d *care.Deed, in Visit, basis care.FollowType, until time.Time) error {
	f, err := care.FollowOf(d, in.Site, in.Person)
	if err != nil {
		return err
	}
	onlyHolds := basis == care.FollowEmergency || basis == care.FollowProxy
	if onlyHolds && f.Permanent() {
		return nil
	}
	f.Set(care.NewFollowBasis(d, basis, until))
	return f.Save(d, in.Site, in.Person)
}

// limitFollow gives a station's permanent copy of a record an end.
func limitFollow(d *care.Deed, in Visit) error {
	f, err := care.FollowOf(d, in.Site, in.Person)
	if err != nil {
		return err
	}
	if !f.Permanent() {
		return nil
	}
	p, err := care.ReadOrNone(d, care.ResidentKind, in.Person)
	if err != nil {
		return err
	}
	f.Limit(&p, care.VisitEnd(d))
	return f.Save(d, in.Site, in.Person)
}

// afterReview keeps a separated record at the station long enough for the doctor to leave its pages.
const afterReview = time.Hour

// limitSeparated leaves each of two people's stations only what was written about the other during their link, and
// nothing once that is reviewed. A station does so for itself, and the county for both.
func limitSeparated(d *care.Deed, in Two) error {
	if d.Site() == protocol.County && d.Actor.Role != care.System {
		return nil // identity.decided follows, and may read both records
	}
	period, err := linkPeriodOf(d, in)
	if err != nil {
		return err
	}
	if period.until == 0 {
		return nil
	}
	review, err := care.ReadOrNone(d, care.TaskKind, period.task(d, in))
	if err != nil {
		return err
	}
	basis := care.NewFollowBasis(d, care.FollowSeparated, care.VisitEnd(d))
	if review.State == "done" {
		basis.Until = d.Now().Add(afterReview)
	} else {
		basis.LinkedFrom, basis.LinkedUntil = period.from, period.until
	}
	for _, pair := range []Two{in, {in.Other, in.Person}} {
		if err := limitStranger(d, pair, basis); err != nil {
			return err
		}
	}
	return nil
}

// storedHome is the home of one record alone, since the action that separates two still reads them as one.
func storedHome(r protocol.Reader, id care.ID) (protocol.Site, error) {
	p, _, err := care.StoredPerson(r, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	return p.Home, err
}

// limitStranger replaces what the link gave the station of in.Person of in.Other.
func limitStranger(d *care.Deed, in Two, basis care.FollowBasis) error {
	own, err := storedHome(d, in.Person)
	if err != nil {
		return err
	}
	stranger, err := storedHome(d, in.Other)
	if err != nil {
		return err
	}
	mayWrite := d.Site() == protocol.County || d.Site() == own
	if !mayWrite || own == "" || own == stranger {
		return nil
	}
	f, err := care.FollowOf(d, own, in.Other)
	if err != nil {
		return err
	}
	was, limited := f.Basis(care.FollowSeparated)
	if len(f.Bases) == 0 || limited && was.LinkedUntil == basis.LinkedUntil {
		return nil
	}
	f.Drop(care.FollowHome, care.FollowLinked, care.FollowMoved, care.FollowEarlier)
	f.Set(basis)
	return f.Save(d, own, in.Other)
}

// releaseSeparated ends the other station's access too when a separation has been reviewed.
func releaseSeparated() care.Reaction {
	return care.Reaction{
		Name:  "separation-reviewed",
		Place: care.InCounty,
		On:    []protocol.ActionName{"identity.review-separation"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
			if c.About().Kind != care.KindTask {
				return nil, nil
			}
			for _, index := range []protocol.Query{care.SameRecordsByPerson, care.SameRecordsByOther} {
				links, err := care.All(r, care.SameKind, index.For(c.Writes[0].Subject))
				if err != nil {
					return nil, err
				}
				for _, link := range links {
					pair := Two{link.Value.Person, link.Value.Other}
					period, err := linkPeriodOf(r, pair)
					if err != nil {
						return nil, err
					}
					if period.task(r, pair) == c.About().ID {
						out = append(out, request(care.Machine("identity"), "identity.decided", &pair, ""))
					}
				}
			}
			return out, nil
		},
	}
}

// followWords tell a resident why another station has their record.
var followWords = map[care.FollowType]string{
	care.FollowVisit:     "登记了您来看病，可以查过敏和用药",
	care.FollowCard:      "您在那里刷了身份证，可以看病历",
	care.FollowCheckIn:   "您在卫生院签到看病，可以看病历",
	care.FollowLookup:    "医生说经您同意，调了您的病历",
	care.FollowProxy:     "家人在那里替您办事",
	care.FollowMoved:     "您搬走后，还能看一个月病历",
	care.FollowSeparated: "档案和别人的合错了，正在核对",
	care.FollowApproved:  "县里核实后，同意继续看病历",
}

// stations adds the other stations that got the person's record.
func (k *Looks) stations(l *care.Look, person care.ID) error {
	for _, list := range care.Contributions[care.StationAccesses](l.Roster()) {
		entries, err := list(l, person, rowsShown)
		if err != nil {
			return err
		}
		k.Table.Capped = k.Table.Capped || len(entries) == rowsShown
		for _, e := range entries {
			name, err := care.PlaceName(l, e.Value.Site)
			if err != nil {
				return err
			}
			by, err := care.ReadOrNone(l, care.StaffKind, e.Value.By)
			if err != nil {
				return err
			}
			k.Table.Rows = append(k.Table.Rows, screen.Row{Cells: []screen.Cell{
				{Text: screen.Stamp(e.Value.At)}, {Text: name, Note: by.Name}, {Text: followWords[e.Value.Basis]},
			}})
		}
	}
	return nil
}
