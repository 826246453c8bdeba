package identity

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

type locumsPage struct {
	Form  Form
	Table screen.Table
}

type locumsInput struct {
	locumInput
	list.Query
}

func locumsView() care.View {
	v := care.View{Name: "identity.locums", Roles: care.Roles(care.Supervisor), Purpose: care.ForOperations, Place: care.InCounty}
	return care.Show(v, func(l *care.Look, in locumsInput) (out locumsPage, err error) {
		if out.Form, err = locumForm(l, in.locumInput); err != nil {
			return out, err
		}
		out.Table, err = locumTable(l, in.Query)
		return out, err
	})
}

func locumForm(r protocol.Reader, in locumInput) (Form, error) {
	site, err := stationField(r, in.Site)
	if err != nil {
		return Form{}, err
	}
	site.Name, site.Label, site.Optional, site.Options[0].Label = "site", "代班站点", false, "请选择"
	site.Options = slices.DeleteFunc(site.Options, func(o screen.Option) bool { return o.Value == string(protocol.County) })
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	if err != nil {
		return Form{}, err
	}
	doctors := []screen.Option{{Label: "请选择"}}
	for _, s := range staff {
		if mayBeLocum(&s.Value) {
			employer, err := care.ReadOrNone(r, care.OrganisationKind, s.Value.Organisation)
			if err != nil {
				return Form{}, err
			}
			label := s.Value.Name + " · " + cmp.Or(employer.Name, string(s.Value.Organisation))
			doctors = append(doctors, screen.Option{Value: string(s.Ref.ID), Label: label})
		}
	}
	today := chartDay(r.Now())
	return Form{
		Action: "/do/" + string(actGrantLocum),
		Hidden: []screen.Hidden{{Name: "next", Value: locumPath}},
		Note:   &screen.Notice{Kind: screen.Info, Text: "代班医生用自己的账号在该站登录。站点收到后断网也能用，到期自动结束。"},
		Fields: []screen.Field{
			site,
			{Name: "doctor", Label: "代班医生", Type: "select", Value: string(in.Doctor), Options: doctors},
			{Name: "from", Label: "代班首日", Type: "date", Value: cmp.Or(in.From, today)},
			{Name: "until", Label: "代班末日", Type: "date", Value: cmp.Or(in.Until, today)},
		},
		Submit: screen.Button{Label: "安排代班", Look: screen.Primary, Icon: "check"},
	}, nil
}

func locumTable(l *care.Look, q list.Query) (screen.Table, error) {
	all, err := allLocums(l)
	if err != nil {
		return screen.Table{}, err
	}
	var rows []list.Values
	for _, s := range all {
		place, err := care.PlaceName(l, s.Site)
		if err != nil {
			return screen.Table{}, err
		}
		add := func(p care.LocumPeriod, mark screen.Mark, buttons ...screen.Button) {
			rows = append(rows, list.Row("", []screen.Cell{
				{Text: place}, {Text: care.StaffLabel(l, s.Doctor)}, {Text: p.From}, {Text: p.Until}, {Mark: &mark},
				{Buttons: buttons},
			}))
		}
		if len(s.current) == 0 && s.answered && !s.received {
			add(care.LocumPeriod{}, screen.Mark{Kind: screen.Warn, Text: "已结束，站点尚未确认"})
		}
		mark := screen.Mark{Kind: screen.Warn, Text: "站点未收到：断网或程序需要升级"}
		if s.SignsIn && s.received {
			mark = screen.Mark{Kind: screen.Good, Text: "站点已收到"}
		}
		for _, p := range s.current {
			add(p, mark, screen.Button{Label: "结束代班", Action: "/do/" + string(actEndLocum), Fields: []screen.Hidden{
				{Name: "doctor", Value: string(s.Doctor)},
				{Name: "site", Value: string(s.Site)},
				{Name: "from", Value: p.From},
				{Name: "next", Value: locumPath},
			}})
		}
	}
	return list.List[list.Values]{
		Title: "当前和今后的代班", Empty: "没有代班安排", Path: locumPath, Rows: list.Of(rows),
		Columns: list.Headed([]screen.Column{
			{Label: "代班站点"}, {Label: "代班医生"}, {Label: "代班首日"}, {Label: "代班末日"}, {Label: "状态"},
			{Label: "操作", Hidden: true},
		}),
	}.Show(l, q)
}
