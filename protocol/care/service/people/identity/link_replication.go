package identity

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// alsoHere has a station that holds one of a person's linked records hold the others as long: after a link, and when
// it begins to hold one for a visit.
func alsoHere() care.Reaction {
	return care.Reaction{Name: "same-person", Place: care.InCounty, Unread: true,
		Kinds: []protocol.Kind{care.KindSame, protocol.KindFollow},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			for _, w := range c.Writes {
				var more []care.Request
				switch {
				case w.Ref.Kind == care.KindSame:
					more, err = holdEverywhere(r, w.Ref.ID)
				case w.Ref.Kind == protocol.KindFollow && (c.Site != protocol.County || c.Actor.Role != care.System):
					site, person, _ := strings.Cut(string(w.Ref.ID), ".")
					more, err = holdTogether(r, protocol.Site(site), care.ID(person))
				}
				if err != nil {
					return nil, err
				}
				out = append(out, more...)
			}
			return out, nil
		}}
}

func holdEverywhere(r protocol.Reader, person care.ID) (out []care.Request, err error) {
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, err
	}
	for _, p := range places {
		if p.Value.Site == "" {
			continue
		}
		more, err := holdTogether(r, p.Value.Site, person)
		if err != nil {
			return nil, err
		}
		out = append(out, more...)
	}
	return out, nil
}

// forGood stands for a Follow without an end.
var forGood = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

func holdTogether(r protocol.Reader, site protocol.Site, person care.ID) (out []care.Request, err error) {
	names, err := care.Names(r, person)
	if err != nil || len(names) == 1 {
		return nil, err
	}
	until, longest := map[care.ID]time.Time{}, r.Now()
	for _, id := range names {
		f, err := care.ReadOrNone(r, care.FollowKind, care.FollowRef(site, id).ID)
		if err != nil {
			return nil, err
		}
		f = f.WithoutTownship() // each linked record has that basis itself
		if until[id] = f.Until; f.Site == "" || f.Ended {
			until[id] = time.Time{}
		} else if f.Until.IsZero() {
			until[id] = forGood
		}
		if until[id].After(longest) {
			longest = until[id]
		}
	}
	for _, id := range names {
		if in := (holdingUntil{Holding{site, id}, longest}); longest.After(r.Now()) && until[id].Before(longest) {
			if longest.Equal(forGood) {
				in.Until = time.Time{}
			}
			out = append(out, request(care.Machine("identity"), "identity.hold", &in, ""))
		}
	}
	return out, nil
}

// Holding is the input of identity.hold.
type Holding struct {
	Site   protocol.Site `json:"site"`
	Person care.ID       `json:"person"`
}

type holdingUntil struct {
	Holding
	Until time.Time `json:"until,omitzero"`
}

func hold() care.Action {
	return care.Do(care.Action{
		Name: "identity.hold", Title: "村站保存同一个人的两份资料", Roles: []care.Role{care.System}, Place: care.InCounty,
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in holdingUntil) error {
		return followUntil(d, Visit{in.Person, in.Site}, care.FollowLinked, in.Until)
	})
}
