package visiting

import (
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/townshipnode"
)

const (
	actNodeReady protocol.ActionName = "visiting.node-ready"
	actLoad      protocol.ActionName = "visiting.load-village"
	actHold      protocol.ActionName = "visiting.hold"

	loadPage = 16 // residents in one Change: each may leave one node and join another, and some have linked records
)

// load is how far the county has gone through a village's residents. ID: the village's site. Under its own site, a
// node writes an empty one to show that its program knows care.FollowTownship.
type load struct {
	After string        `json:"after,omitempty"` // for care.List; empty at the end
	Rest  protocol.Rest `json:",unknown"`
}

var loadKind = care.Declare[load](townshipnode.KindLoad, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Operator})

type loadInput struct {
	Site  protocol.Site `json:"site"`
	After string        `json:"after,omitempty"`
}

// withTownships keeps each township's node holding the residents of its villages.
func withTownships(s care.Service) care.Service {
	ready := action(actNodeReady, "卫生院主机就绪", care.System)
	ready.Place = care.AtStation
	s.Kinds, s.Chores = append(s.Kinds, loadKind.Kind()), reportReady
	s.Actions = append(s.Actions,
		care.Do(ready, func(d *care.Deed, _ struct{}) error { return saveLoad(d, d.Site(), "") }),
		care.Do(action(actLoad, "卫生院备存所辖村的档案", care.System), loadVillage),
		care.Do(action(actHold, "卫生院备存居民档案", care.System), func(d *care.Deed, in care.AboutPerson) error {
			return hold(d, in.Person)
		}))
	s.Reactions = append(s.Reactions, care.Reaction{
		Name:   "township",
		Place:  care.InCounty,
		Unread: true,
		Do:     watchTownships,
	})
	return s
}

func saveLoad(d *care.Deed, site protocol.Site, after string) error {
	draft := protocol.Draft{Ref: townshipnode.LoadRef(site), Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}
	_, err := care.Write(d, loadKind, draft, &load{After: after})
	return err
}

func reportReady(r protocol.Reader) ([]care.Request, error) {
	if township, err := care.AtTownship(r); !township {
		return nil, err
	}
	reported, err := care.Exists(r, townshipnode.LoadRef(r.Site()))
	if reported {
		return nil, nil
	}
	return []care.Request{{Actor: care.Machine("visiting"), Name: actNodeReady}}, err
}

// readyNodes gives the sites of the townships whose nodes may hold residents.
func readyNodes(r protocol.Reader) (map[care.ID]protocol.Site, error) {
	q := care.OrganisationsByType.Where("township")
	townships, err := care.All(r, care.OrganisationKind, q)
	nodes := map[care.ID]protocol.Site{}
	for _, t := range townships {
		ready, err := townshipnode.Ready(r, t.Value.Site)
		if err != nil {
			return nil, err
		}
		if ready {
			nodes[t.Ref.ID] = t.Value.Site
		}
	}
	return nodes, err
}

func watchTownships(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	var people []care.ID
	for _, w := range c.Writes {
		switch w.Ref.Kind {
		case care.KindOrganisation, townshipnode.KindLoad:
			return nextLoads(r, w.Ref)
		case care.KindResident, care.KindMoveOut, care.KindIdentityChange, care.KindProvenance:
			people = append(people, w.Subject)
		case care.KindSame:
			link, err := care.ReadOrNone(r, care.SameKind, w.Ref.ID)
			if err != nil {
				return nil, err
			}
			people = append(people, link.Person, link.Other)
		case protocol.KindFollow: // a check-in that crosses a move brings the old basis back
			_, person := partsOf(w.Ref)
			people = append(people, person)
		}
	}
	sorting.Sort(people)
	stale, err := staleFollows(r, slices.Compact(people))
	var out []care.Request
	for _, f := range stale {
		q, err := request(actHold, &care.AboutPerson{Person: f.person})
		if err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, err
}

// nextLoads begins the load of a village that was edited or whose node became ready, or continues one. Each page
// causes the next, so that other reactions run in between.
func nextLoads(r protocol.Reader, written protocol.Ref) (out []care.Request, _ error) {
	nodes, err := readyNodes(r)
	if len(nodes) == 0 {
		return nil, err
	}
	if written.Kind == townshipnode.KindLoad {
		progress, err := care.ReadOrNone(r, loadKind, written.ID)
		if err != nil {
			return nil, err
		}
		if progress.After != "" {
			q, err := request(actLoad, &loadInput{protocol.Site(written.ID), progress.After})
			return []care.Request{q}, err
		}
	}
	villages, err := stations(r)
	for _, v := range villages {
		if written != v.Ref && written != townshipnode.LoadRef(nodes[v.Value.Township]) || v.Value.IsTownship() {
			continue
		}
		q, err := request(actLoad, &loadInput{Site: v.Value.Site})
		if err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, err
}

func loadVillage(d *care.Deed, in loadInput) error {
	progress, err := care.ReadOrNone(d, loadKind, townshipnode.LoadRef(in.Site).ID)
	if err != nil {
		return err
	}
	if in.After != "" && in.After != progress.After { // the load has begun again
		return nil
	}
	q := care.ResidentsByHome.Where(string(in.Site))
	page, next, err := care.List(d, care.ResidentKind, q, loadPage, in.After)
	if err != nil {
		return err
	}
	var people []care.ID
	for _, resident := range page {
		people = append(people, resident.Ref.ID)
	}
	if err := hold(d, people...); err != nil {
		return err
	}
	return saveLoad(d, in.Site, next)
}

func hold(d *care.Deed, people ...care.ID) error {
	stale, err := staleFollows(d, people)
	for _, f := range stale {
		if f.Drop(care.FollowTownship); f.wanted {
			f.Set(care.NewFollowBasis(d, care.FollowTownship, time.Time{}))
		}
		if err := f.Save(d, f.node, f.person); err != nil {
			return err
		}
	}
	return err
}

// staleFollow is a node's follow that should gain or lose care.FollowTownship.
type staleFollow struct {
	care.Follow
	node   protocol.Site
	person care.ID
	wanted bool
}

func staleFollows(r protocol.Reader, people []care.ID) (out []staleFollow, _ error) {
	if len(people) == 0 {
		return nil, nil
	}
	nodes, err := readyNodes(r)
	if len(nodes) == 0 {
		return nil, err
	}
	for _, person := range people {
		records, township, err := residenceOf(r, person)
		if err != nil {
			return nil, err
		}
		for _, node := range sorting.Sorted(maps.Values(nodes)) {
			for _, id := range records {
				f, err := care.FollowOf(r, node, id)
				if err != nil {
					return nil, err
				}
				if wanted := node == nodes[township]; wanted != f.Has(care.FollowTownship, r.Now()) {
					out = append(out, staleFollow{f, node, id, wanted})
				}
			}
		}
	}
	return out, nil
}

// residenceOf gives a person's linked records and their village's township, which is none after a death or a move
// out of the county.
func residenceOf(r protocol.Reader, person care.ID) (records []care.ID, township care.ID, _ error) {
	records, err := care.Names(r, person)
	if err != nil {
		return nil, "", err
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, records[0])
	if p.Home == "" {
		return records, "", err
	}
	ending, err := care.PatientEnding(r, person, nil)
	if err != nil {
		return nil, "", err
	}
	if ending.Cause != "" {
		return records, "", nil
	}
	_, village, err := care.OrganisationAt(r, p.Home)
	return records, village.Township, err
}
