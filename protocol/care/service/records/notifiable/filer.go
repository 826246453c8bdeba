package notifiable

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// KindFiler is the kind of Filer. ID: the organisation.
const KindFiler protocol.Kind = "disease-filer"

// Filer names the doctor who files report cards (直报员): a township's for its stations, a county hospital's for all.
type Filer struct {
	Staff care.ID       `json:"staff,omitempty"` // empty: nobody
	By    care.ID       `json:"by"`
	At    time.Time     `json:"at"`
	Rest  protocol.Rest `json:",unknown"`
}

var (
	FilerKind = care.Declare[Filer](KindFiler, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	AllFilers = FilerKind.Index(protocol.Index{Name: "all", Time: "at"})
)

const filersPath = "/notifiable/filers"

func mayFile(s *care.StaffMember) bool {
	return !s.Suspended && slices.Contains(s.Roles, care.CountyDoctor)
}

// filerOf is empty if an organisation's filer is not named, is suspended, or works elsewhere now.
func filerOf(r protocol.Reader, organisation care.ID) (care.ID, error) {
	f, err := care.ReadOrNone(r, FilerKind, organisation)
	if err != nil {
		return "", err
	}
	if f.Staff == "" {
		return "", nil
	}
	member, err := care.ReadOrNone(r, care.StaffKind, f.Staff)
	if err != nil {
		return "", err
	}
	if !mayFile(&member) || member.Organisation != organisation {
		return "", nil
	}
	return f.Staff, nil
}

// filersFor lists who files the cards of a site, its township's filer first. A site without a township has them all.
func filersFor(r protocol.Reader, site protocol.Site) ([]care.ID, error) {
	township, err := care.TownshipOf(r, site)
	if err != nil {
		return nil, err
	}
	places, err := care.IDs(r, AllFilers)
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // the kind is new to this store, which has none yet
	}
	if err != nil {
		return nil, err
	}
	var own, county, others []care.ID
	for _, id := range places {
		filer, err := filerOf(r, id)
		if err != nil {
			return nil, err
		}
		place, err := care.ReadOrNone(r, care.OrganisationKind, id)
		if err != nil {
			return nil, err
		}
		switch {
		case filer == "":
		case id == township:
			own = append(own, filer)
		case place.Type == "county-hospital":
			county = append(county, filer)
		case township == "":
			others = append(others, filer)
		}
	}
	return slices.Concat(own, county, others), nil
}

// FilerInput is the input of notifiable.name-filer. The doctor replaces the filer of their organisation.
type FilerInput struct {
	Staff  care.ID `json:"staff"`
	Remove bool    `json:"remove,omitzero"`
}

func nameFiler(d *care.Deed, in FilerInput) (err error) {
	var member care.StaffMember
	if in.Staff.Valid() {
		if member, err = care.ReadOrNone(d, care.StaffKind, in.Staff); err != nil {
			return err
		}
	}
	if !mayFile(&member) || !member.Organisation.Valid() {
		return protocol.Refuse("not-a-filer", "请选择一位在岗的卫生院或县医院医生").OnField("staff")
	}
	f, err := care.ReadOrNone(d, FilerKind, member.Organisation)
	if err != nil {
		return err
	}
	switch {
	case !in.Remove:
		f.Staff = in.Staff
	case f.Staff == in.Staff:
		f.Staff = ""
	}
	f.By, f.At = d.Actor.ID, d.Now()
	return care.Put(d, FilerKind, member.Organisation, &f)
}

// FilersPage lists and names the filers.
type FilersPage struct {
	Table  screen.Table
	Doctor screen.Field
}

func filersView(l *care.Look, in list.Query) (p FilersPage, err error) {
	p.Doctor = screen.Field{Name: "staff", Label: "医生", Type: "select", Options: []screen.Option{{}}}
	staff, err := care.All(l, care.StaffKind, care.AllStaff)
	if err != nil {
		return p, err
	}
	var rows []list.Values
	rowOf := map[care.ID]int{}
	for i := range staff {
		id, member := staff[i].Ref.ID, &staff[i].Value
		if !mayFile(member) || !member.Organisation.Valid() {
			continue
		}
		place, err := care.ReadOrNone(l, care.OrganisationKind, member.Organisation)
		if err != nil {
			return p, err
		}
		filer, err := filerOf(l, member.Organisation)
		if err != nil {
			return p, err
		}
		p.Doctor.Options = append(p.Doctor.Options, screen.Option{Value: string(id), Label: place.Name + " · " + member.Name})
		if _, listed := rowOf[member.Organisation]; !listed {
			rowOf[member.Organisation] = len(rows)
			none := screen.Mark{Kind: screen.Warn, Text: "尚未指定直报员"}
			rows = append(rows, list.Values{Cells: []any{list.Word(place.Name), none, nil}})
		}
		if cells := rows[rowOf[member.Organisation]].Cells; filer == id {
			fields := []screen.Hidden{{Name: "staff", Value: string(id)}, {Name: "remove", Value: "true"}, {Name: "next", Value: filersPath}}
			remove := screen.Button{Label: "取消指定", Look: screen.Quiet, Action: "/do/notifiable.name-filer", Fields: fields}
			cells[1], cells[2] = member.Name, screen.Cell{Buttons: []screen.Button{remove}}
		}
	}
	sorting.SortFunc(p.Doctor.Options, func(a, b screen.Option) int { return strings.Compare(a.Label, b.Label) })
	p.Table, err = list.List[list.Values]{
		Title: "传染病直报员", Empty: "尚未指定直报员", Path: filersPath, Rows: list.Of(rows),
		Columns: list.Headed([]screen.Column{{Label: "机构"}, {Label: "医生"}, {Label: "操作", Hidden: true}}),
	}.Show(l, in)
	return p, err
}
