package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// The security officer widens a member of staff's reach by name. Unlike a locum, a cover sends no credential to a
// station and has no last day: it stands until the officer ends it.

const (
	coversPath = "/identity/covers"

	actGrantCover  protocol.ActionName = "identity.grant-cover"
	actDecideCover protocol.ActionName = "identity.decide-cover"
	actWatchCovers protocol.ActionName = "identity.watch-covers"
)

// coverRoles work in the portal, where the other places' work is.
var coverRoles = care.Roles(care.LocalRoles, care.CountyDoctor)

func withCovers(s care.Service) care.Service {
	s.Actions = append(s.Actions,
		care.Do(coverAction(actGrantCover, "安排代管", care.Security), grantCover),
		care.Do(coverAction(actDecideCover, "保留或结束代管", care.Security), decideCover),
		care.Do(coverAction(actWatchCovers, "检查无人办理的业务", care.System), watchCovers),
		care.Do(coverAction(actKeepVacancies, "升级时保留代管范围", care.System), keepVacancies),
	)
	s.Views = append(s.Views, coversView())
	s.Pages = append(s.Pages, care.Page{
		Path:     coversPath,
		Channels: "portal",
		View:     "identity.covers",
		Template: "identity/covers",
		Title:    "代管安排",
		Entry:    &care.Entry{Icon: "users", Label: "代管安排", Order: 72},
	})
	s.Contributes = append(s.Contributes, vacancyCovers)
	for _, w := range coverWatches {
		s.Contributes = append(s.Contributes, w.taskType())
	}
	others := s.Chores
	s.Chores = func(r protocol.Reader) ([]care.Request, error) {
		due, err := others(r)
		if err != nil {
			return nil, err
		}
		watches, err := dueCoverWatches(r)
		return append(due, watches...), err
	}
	return s
}

func coverAction(name protocol.ActionName, title string, role care.Role) care.Action {
	return care.Action{
		Name:    name,
		Title:   title,
		Roles:   []care.Role{role},
		Place:   care.InCounty,
		Purpose: care.ForOperations,
		Lane:    protocol.Clinical,
		Assured: 2,
	}
}

// CoverGrant is the input of identity.grant-cover. Place is an organisation, which includes its villages, or the ID of
// care.WholeCounty for everything.
type CoverGrant struct {
	Staff care.ID   `json:"staff,omitzero"`
	Role  care.Role `json:"role,omitzero"`
	Place care.ID   `json:"place,omitzero"`
}

func grantCover(d *care.Deed, in CoverGrant) error {
	member, err := care.ReadOrNone(d, care.StaffKind, in.Staff)
	if err != nil {
		return err
	}
	if member.Name == "" || member.Suspended {
		return protocol.Refuse("cover-staff", "请选择一位账号正常的工作人员").OnField("staff")
	}
	if !slices.Contains(coverRoles, in.Role) || !slices.Contains(member.Roles, in.Role) {
		return protocol.Refuse("cover-role", "请选择这位工作人员已有的角色").OnField("role")
	}
	places, err := organisations(d)
	if err != nil {
		return err
	}
	cover, err := care.ReadOrNone(d, care.CoverKind, care.CoverRef(in.Staff, in.Role).ID)
	if err != nil {
		return err
	}
	granted := slices.DeleteFunc(places, func(f care.Found[care.Organisation]) bool {
		return f.Ref.ID != in.Place && f.Value.Township != in.Place
	})
	switch {
	case in.Place == care.WholeCounty.ID:
		cover.Whole, cover.Places, cover.Undecided = true, nil, false
	case in.Place == "" || len(granted) == 0:
		return protocol.Refuse("cover-place", "请选择代管范围").OnField("place")
	case cover.Whole:
		return protocol.Refuse("cover-place", "这位工作人员已经代管全县。要缩小范围，请先结束代管").OnField("place")
	}
	for i := range granted {
		if id := granted[i].Ref.ID; !slices.Contains(cover.Places, id) {
			cover.Places = append(cover.Places, id)
		}
	}
	cover.Staff, cover.Role = in.Staff, in.Role
	return putCover(d, &cover)
}

// CoverDecision is the input of identity.decide-cover.
type CoverDecision struct {
	Staff care.ID   `json:"staff"`
	Role  care.Role `json:"role"`
	Keep  bool      `json:"keep,omitzero"`
}

func decideCover(d *care.Deed, in CoverDecision) error {
	cover, err := care.ReadOrNone(d, care.CoverKind, care.CoverRef(in.Staff, in.Role).ID)
	if err != nil {
		return err
	}
	if !cover.InForce() {
		return protocol.Refuse("no-cover", "这项代管已经结束").Offer(coversPath)
	}
	if !in.Keep {
		cover.Whole, cover.Places = false, nil
	}
	cover.Undecided = false
	return putCover(d, &cover)
}

// putCover replicates to the stations, where the same rule applies.
func putCover(d *care.Deed, c *care.Cover) error {
	c.By, c.At = d.Actor.ID, d.Now()
	draft := protocol.Draft{Ref: care.CoverRef(c.Staff, c.Role), Scopes: []protocol.Scope{protocol.CatalogueScope}}
	_, err := care.Write(d, care.CoverKind, draft, c)
	return err
}

func organisations(r protocol.Reader) ([]care.Found[care.Organisation], error) {
	return care.All(r, care.OrganisationKind, care.AllOrganisations)
}

func allStaff(r protocol.Reader) ([]care.Found[care.StaffMember], error) {
	return care.All(r, care.StaffKind, care.AllStaff)
}
