package visiting

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

type reviewPage struct {
	Note  screen.Notice
	Table screen.Table
}

var reviewNote = screen.Notice{
	Kind: screen.Info,
	Text: "这些外站居民的档案没有登记保存依据。核查之前，该站照常能看全部病历。请先向居民或所属站点核实。",
}

func view(name protocol.ActionName, personal bool) care.View {
	return care.View{
		Name:     name,
		Roles:    care.Roles(care.Supervisor),
		Purpose:  care.ForIdentity,
		Place:    care.InCounty,
		Personal: personal,
	}
}

// stationsView counts nothing, since that would read every resident of the county.
func stationsView() care.View {
	return care.Show(view("visiting.stations", false), func(l *care.Look, _ struct{}) (reviewPage, error) {
		all, err := stations(l)
		if err != nil {
			return reviewPage{}, err
		}
		t := screen.Table{Columns: []screen.Column{{Label: "存档站点"}}}
		for _, o := range all {
			cell := screen.Cell{Text: o.Value.Name, Href: reviewPath + "/" + string(o.Value.Site)}
			t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{cell}})
		}
		return reviewPage{reviewNote, t}, nil
	})
}

type stationInput struct {
	siteInput
	list.Query
}

func stationView() care.View {
	return care.Show(view("visiting.station", true), func(l *care.Look, in stationInput) (reviewPage, error) {
		all, err := stations(l)
		if err != nil {
			return reviewPage{}, err
		}
		at := slices.IndexFunc(all, func(o care.Found[care.Organisation]) bool { return o.Value.Site == in.Site })
		if at < 0 {
			return reviewPage{}, protocol.Refuse("no-such-station", "请从列表里选择卫生站").Offer(reviewPath)
		}
		open, err := unreviewedAt(l, in.Site)
		if err != nil {
			return reviewPage{}, err
		}
		page := reviewPage{Note: reviewNote}
		page.Note.Title = all[at].Value.Name
		page.Table, err = list.List[list.Values]{
			Title:   "待核查的存档",
			Empty:   "没有待核查的存档",
			Path:    reviewPath + "/" + string(in.Site),
			Columns: list.Headed([]screen.Column{{Label: "姓名"}, {Label: "所属站点"}, {Label: "存档期限"}, {Label: "操作", Hidden: true}}),
			Rows:    list.Mapped(list.Of(open), func(u unreviewed) (list.Values, error) { return u.row(l, in.Site) }),
			Person:  (*list.Values).Patient,
		}.Show(l, in.Query)
		return page, err
	})
}

func (u unreviewed) row(r protocol.Reader, site protocol.Site) (list.Values, error) {
	button := func(label, keep string) screen.Button {
		return screen.Button{Label: label, Action: "/do/" + string(actReview), Fields: []screen.Hidden{
			{Name: "site", Value: string(site)},
			{Name: "person", Value: string(u.id)},
			{Name: "keep", Value: keep},
			{Name: "next", Value: reviewPath + "/" + string(site)},
		}}
	}
	until := "没有期限"
	if !u.permanent() {
		until = u.until.In(care.Zone).Format(time.DateOnly)
	}
	home, err := care.PlaceName(r, u.Home)
	return list.Row(u.id, []screen.Cell{
		{Text: u.Name, Note: u.Document.Masked()},
		{Text: home},
		{Text: until},
		{Buttons: []screen.Button{button("常在该站就诊，保留一年", "true"), button("停止存档", "false")}},
	}), err
}
