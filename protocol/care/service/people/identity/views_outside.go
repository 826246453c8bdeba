package identity

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

func changePages() []care.Page {
	return []care.Page{
		{
			Path:     outsideChangePath + "{task}",
			Channels: office,
			View:     "identity.change",
			Template: "identity/change",
			Title:    "核实资料变更",
			Back:     changeListPath,
		},
		{
			Path:     changeListPath,
			Channels: office,
			View:     "identity.changes",
			Template: "identity/table",
			Title:    "站外修改",
			Entry:    &care.Entry{Icon: "user-round", Label: "站外修改", Order: 19},
		},
	}
}

var recordLabels = map[protocol.Kind]string{
	care.KindRelation: "监护人或代办人",
	care.KindSame:     "关联档案",
	care.KindMoveOut:  "迁出本县",
	KindCredential:    "登录密码",
	KindTrait:         "指纹或人脸",
}

func changeLabel(c *care.IdentityChange) string {
	if d := detailNamed(c.Detail); d != nil {
		return d.Label
	}
	return cmp.Or(recordLabels[protocol.Kind(c.Detail)], c.Detail)
}

// ChangeRow is one detail to decide on the review page.
type ChangeRow struct {
	ID                  care.ID
	Label, Source       string
	Was, Value          []string // parts that are translated one by one
	Earlier, WithLinked bool
}

// ChangePage is the review of what other stations wrote about one resident.
type ChangePage struct {
	EditPage
	Rows []ChangeRow
	Done bool
}

// changePage has the purpose of care because tasks are held for it.
func changePage() care.View {
	return care.Show(care.View{
		Name: "identity.change", Roles: changeReviewers, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in changeInput) (out ChangePage, _ error) {
		t, open, err := in.read(l, l.Actor)
		if err != nil {
			return out, err
		}
		p, err := care.ReadOrNone(l, care.ResidentKind, t.Person) // gone a month after a move
		if err != nil {
			return out, err
		}
		l.Saw(t.Person, 1)
		out.Head, out.Done = HeadOf(t.Person, &p, l), t.State != "open" && len(open) == 0
		out.Form = Form{
			Action: "/do/identity.review-change",
			Hidden: []screen.Hidden{{Name: "task", Value: string(in.Task)}, {Name: "next", Value: "/"}},
			Note:   &screen.Notice{Kind: screen.Warn, Title: t.Words},
			Submit: screen.Button{Label: "已经核实", Look: screen.Primary, Icon: "check"},
		}
		if len(open) == 0 {
			author, err := care.ReadOrNone(l, care.StaffKind, t.About.ID)
			out.Form.Note.Text = author.Name + " " + screen.Stamp(t.Opened)
			out.Form.Note.Action = &screen.Button{Label: "打开居民资料更正", Icon: "user-round", Href: out.Head.Href + registrationTab}
			return out, err
		}
		sorting.SortStableFunc(open, func(a, b care.Found[care.IdentityChange]) int { // a link stays with its details
			return cmp.Or(cmp.Compare(b.Value.Other, a.Value.Other), detailOrder(&a.Value)-detailOrder(&b.Value))
		})
		for _, f := range open[:min(len(open), maxReviewed)] {
			row, err := changeRow(l, &f, &p)
			if err != nil {
				return out, err
			}
			out.Rows = append(out.Rows, row)
			if isLink(f.Value) {
				out.Form.Note.Text = "关联以后，两份档案的病历、登录密码和代办人都合在一起，对方卫生站也能看到。"
			}
		}
		return out, nil
	})
}

func detailOrder(c *care.IdentityChange) int {
	return slices.IndexFunc(care.IdentityDetails, func(d care.Detail) bool { return d.Name == c.Detail })
}

func changeRow(l *care.Look, f *care.Found[care.IdentityChange], p *care.Person) (ChangeRow, error) {
	c := f.Value
	if d := detailNamed(c.Detail); d != nil && !c.Earlier { // it may have been corrected since
		c.Was = detailChange(l, c.Person, d, p, p).Was
	}
	author, err := care.ReadOrNone(l, care.StaffKind, c.By)
	return ChangeRow{
		ID:         f.Ref.ID,
		Label:      changeLabel(&c),
		Source:     care.SiteLabel(l, c.Station) + " " + author.Name + " " + screen.Stamp(c.Written),
		Was:        strings.Split(c.Was, partSeparator),
		Value:      strings.Split(c.Value, partSeparator),
		Earlier:    c.Earlier,
		WithLinked: c.Other != "" && !isLink(c),
	}, err
}

// ChangeList lists the changes that the viewer can decide, oldest first.
type ChangeList struct{ Table screen.Table }

func changeList() care.View {
	return care.Show(care.View{
		Name: "identity.changes", Roles: changeReviewers, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in list.Query) (ChangeList, error) {
		station, err := stationOf(l, l.Site(), l.Actor.ID)
		if err != nil {
			return ChangeList{}, err
		}
		row := func(f care.Found[care.IdentityChange]) (list.Values, error) {
			c := &f.Value
			p, err := care.ReadOrNone(l, care.ResidentKind, c.Person)
			if err != nil {
				return list.Values{}, err
			}
			if l.Actor.Role == care.Doctor && !decidesAt(station, c, &p) {
				return list.Values{}, nil
			}
			return list.Row(c.Person, []screen.Cell{
				{Text: p.Name, Href: outsideChangePath + string(c.Task)},
				{Text: changeLabel(c)},
				{Text: care.SiteLabel(l, c.Station)},
				{Text: screen.Stamp(c.Written)},
				{Mark: changeMark(l, c)},
			}), nil
		}
		t, err := list.List[list.Values]{
			Title:  "待核实的站外修改",
			Empty:  "没有待核实的修改",
			Hint:   "外站修改居民的姓名、手机号、监护人或所属站点后，在这里核实",
			Path:   changeListPath,
			Person: (*list.Values).Patient,
			Columns: list.Headed([]screen.Column{
				{Label: "姓名"}, {Label: "项目"}, {Label: "提交站点"}, {Label: "时间"}, {Label: "状态"},
			}),
			Rows: list.Mapped(care.Each(l, care.IdentityChangeKind, openChangesQuery()), row),
		}.Show(l, in)
		return ChangeList{t}, err
	})
}

func changeMark(r protocol.Reader, c *care.IdentityChange) *screen.Mark {
	switch {
	case c.Earlier:
		return &screen.Mark{Kind: screen.Warn, Text: "升级前已生效"}
	case r.Now().Sub(c.At) > care.HomeDecidesWithin:
		return &screen.Mark{Kind: screen.Warn, Text: "超过三天未核实"}
	}
	return &screen.Mark{Kind: screen.Info, Text: "尚未生效"}
}

// outsideNotice explains on a resident's page why something that was saved does not show. It is nil if nothing waits
// and the viewer speaks for the home station.
func outsideNotice(l *care.Look, person care.ID, p *care.Person) (*screen.Notice, error) {
	if l.Actor.Role != care.Doctor {
		return nil, nil
	}
	station, err := stationOf(l, l.Site(), l.Actor.ID)
	if err != nil {
		return nil, err
	}
	if station != "" && p.Home != "" && station != p.Home {
		return visitorNotice(l)
	}
	open, err := undecidedChanges(l, person)
	if err != nil && !unavailable(err) {
		return nil, err
	}
	for _, f := range open {
		if decidesAt(station, &f.Value, p) {
			review := &screen.Button{Label: "核实资料变更", Href: outsideChangePath + string(f.Value.Task)}
			return &screen.Notice{Kind: screen.Warn, Text: "外站提交了不同的资料，尚未生效。", Action: review}, nil
		}
	}
	return nil, nil
}

// visitorNotice calls nobody an outsider at a township, most of whose patients are from its own villages.
func visitorNotice(l *care.Look) (*screen.Notice, error) {
	text := "这是外站居民。在本站改的资料、监护人和迁居，要等原卫生站核实后才生效；在本站签的同意书只用于本次就诊。"
	township, err := care.AtTownship(l)
	if township {
		text = "在卫生院改的资料、监护人和迁居，要等居民所属的卫生站核实后才生效；在这里签的同意书只用于本次就诊。"
	}
	return &screen.Notice{Kind: screen.Info, Text: text}, err
}

// ownChangeNotice is outsideNotice for a resident at another station's kiosk.
func ownChangeNotice(l *care.Look, person care.ID) (*screen.Notice, error) {
	authority, err := care.AuthorityOver(l, l.Site(), l.Actor, person)
	if authority != care.AuthorityOutside {
		return nil, err
	}
	return &screen.Notice{Kind: screen.Info, Text: "在这里改的，要等您本村的村医核实才算数。这里有读卡器的，刷身份证登录再改，就不用等。"}, err
}
