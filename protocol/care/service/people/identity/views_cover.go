package identity

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

type coversPage struct {
	Form              Form
	Vacancies, Covers screen.Table
}

type coversInput struct {
	CoverGrant
	list.Query
}

// placeNames has the organisations' names by ID.
type placeNames map[care.ID]string

func coversView() care.View {
	v := care.View{Name: "identity.covers", Roles: care.Roles(care.Security), Purpose: care.ForOperations, Place: care.InCounty}
	return care.Show(v, func(l *care.Look, in coversInput) (out coversPage, _ error) {
		places, err := organisations(l)
		if err != nil {
			return out, err
		}
		names := placeNames{}
		for i := range places {
			names[places[i].Ref.ID] = places[i].Value.Name
		}
		out.Vacancies, err = vacancyTable(l, names)
		if err != nil {
			return out, err
		}
		out.Covers, err = coverTable(l, names, in.Query)
		if err != nil {
			return out, err
		}
		out.Form, err = coverForm(l, in.CoverGrant, places, names)
		return out, err
	})
}

func vacancyTable(l *care.Look, names placeNames) (screen.Table, error) {
	t := screen.Table{
		Caption: "无人办理的业务",
		Columns: []screen.Column{{Label: "机构"}, {Label: "角色"}, {Label: "件数"}, {Label: "操作", Hidden: true}},
		Empty:   &screen.Empty{Icon: "check", Title: "所有业务都有人办理"},
	}
	found, err := care.Vacancies(l, l.Roster())
	for _, v := range found {
		fill := screen.Button{Label: "选择代管人", Href: coversPath + "?role=" + string(v.Role) + "&place=" + string(v.Place)}
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
			names.cell(v.Place), roleCell(v.Role), {Text: strconv.Itoa(v.Count)}, {Buttons: []screen.Button{fill}},
		}})
	}
	return t, err
}

func coverTable(l *care.Look, names placeNames, q list.Query) (screen.Table, error) {
	all, err := care.CoversInForce(l)
	if err != nil {
		return screen.Table{}, err
	}
	var rows []list.Values
	for i := range all {
		c := &all[i].Value
		decide := func(label string, keep bool) screen.Button {
			return screen.Button{Label: label, Action: "/do/" + string(actDecideCover), Fields: []screen.Hidden{
				{Name: "staff", Value: string(c.Staff)},
				{Name: "role", Value: string(c.Role)},
				{Name: "keep", Value: strconv.FormatBool(keep)},
				{Name: "next", Value: coversPath},
			}}
		}
		mark, buttons := screen.Mark{Kind: screen.Good, Text: "已批准"}, []screen.Button{decide("结束代管", false)}
		if c.Undecided {
			mark, buttons = screen.Mark{Kind: screen.Warn, Text: "升级时保留，待确认"}, append(buttons, decide("保留代管", true))
		}
		places := names.cell(c.Places...)
		if c.Whole {
			places = names.cell(care.WholeCounty.ID)
		}
		rows = append(rows, list.Row("", []screen.Cell{
			{Text: care.StaffLabel(l, c.Staff)}, roleCell(c.Role), places, {Mark: &mark}, {Buttons: buttons},
		}))
	}
	return list.List[list.Values]{
		Title: "当前的代管", Empty: "没有代管安排", Path: coversPath, Rows: list.Of(rows),
		Columns: list.Headed([]screen.Column{
			{Label: "代管人"}, {Label: "角色"}, {Label: "代管范围"}, {Label: "状态"}, {Label: "操作", Hidden: true},
		}),
	}.Show(l, q)
}

func roleCell(role care.Role) screen.Cell { return screen.Cell{Text: care.RoleLabel(role)} }

func (names placeNames) cell(places ...care.ID) screen.Cell {
	if slices.Equal(places, []care.ID{care.WholeCounty.ID}) {
		return screen.Cell{Text: "全县"}
	}
	var cell screen.Cell
	var listed []string
	for _, id := range places {
		if id == care.WholeCounty.ID {
			cell.Mark = &screen.Mark{Kind: screen.Warn, Text: "含全县的设置"}
		} else {
			listed = append(listed, cmp.Or(names[id], string(id)))
		}
	}
	cell.Text = strings.Join(listed, "、")
	return cell
}

// employedLocally reports whether a village or township is the employer.
func employedLocally(r protocol.Reader, s *care.StaffMember) (bool, error) {
	employer, err := care.ReadOrNone(r, care.OrganisationKind, s.Organisation)
	return employer.IsLocal(), err
}

func coverForm(r protocol.Reader, in CoverGrant, places []care.Found[care.Organisation], names placeNames) (Form, error) {
	staff, err := allStaff(r)
	if err != nil {
		return Form{}, err
	}
	fits := func(role care.Role) bool { return slices.Contains(coverRoles, role) && cmp.Or(in.Role, role) == role }
	people := []screen.Option{{Label: "请选择"}}
	for _, s := range staff {
		local, err := employedLocally(r, &s.Value)
		if err != nil {
			return Form{}, err
		}
		if local && !s.Value.Suspended && slices.ContainsFunc(s.Value.Roles, fits) {
			people = append(people, screen.Option{Value: string(s.Ref.ID), Label: s.Value.Name + " · " + names[s.Value.Organisation]})
		}
	}
	roles := []screen.Option{{Label: "请选择"}}
	for _, role := range coverRoles {
		roles = append(roles, screen.Option{Value: string(role), Label: care.RoleLabel(role)})
	}
	options := []screen.Option{{Label: "请选择"}, {Value: string(care.WholeCounty.ID), Label: "全县"}}
	for i := range places {
		options = append(options, screen.Option{Value: string(places[i].Ref.ID), Label: places[i].Value.Name})
	}
	return Form{
		Action: "/do/" + string(actGrantCover),
		Hidden: []screen.Hidden{{Name: "next", Value: coversPath}},
		Note:   &screen.Notice{Kind: screen.Info, Text: "代管人可以查看和办理所选单位的业务，直到您结束代管。卫生院包括所辖的村。"},
		Fields: []screen.Field{
			{Name: "staff", Label: "代管人", Type: "select", Value: string(in.Staff), Options: people},
			{Name: "role", Label: "角色", Type: "select", Value: string(in.Role), Options: roles},
			{Name: "place", Label: "代管范围", Type: "select", Value: string(in.Place), Options: options},
		},
		Submit: screen.Button{Label: "安排代管", Look: screen.Primary, Icon: "check"},
	}, nil
}
