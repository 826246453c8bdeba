package othercounty

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/neighbour"
)

// AskPage is the form by which a doctor asks another county, what was asked, and what came home from others.
type AskPage struct {
	Hidden  []screen.Hidden
	Fields  []screen.Field
	Leave   screen.Choices
	Words   screen.Field
	Nobody  *screen.Notice // no county is known to which anything could be asked
	Asks    screen.Table
	Visits  screen.Table
	Known   bool // the person is named by their record here
	Patient string
}

// typed takes the fields of the action, so that what was typed is still there after a refusal; it checks nothing.
type typed struct {
	list.Sampled
	Person care.ID        `json:"person,omitzero"`
	Type   string         `json:"type,omitzero"`
	Number string         `json:"number,omitzero"`
	County neighbour.Name `json:"county,omitzero"`
	Why    string         `json:"why,omitzero"`
	Leave  string         `json:"leave,omitzero"`
	Words  string         `json:"words,omitzero"`
}

func askPage() care.View {
	return care.Show(care.View{
		Name: "away.asking", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in typed) (AskPage, error) {
		out, err := in.form(l)
		if err != nil {
			return out, err
		}
		if out.Asks, err = askTable(l, in.Sampled); err != nil {
			return out, err
		}
		out.Visits, err = visitTable(l, in.Query)
		return out, err
	})
}

func (in *typed) form(l *care.Look) (AskPage, error) {
	out := AskPage{Hidden: []screen.Hidden{{Name: "next", Value: "/away"}}}
	if in.Person != "" {
		p, _, err := care.Read(l, care.ResidentKind, in.Person)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return out, err
		}
		if err == nil {
			l.Saw(in.Person, 1)
			out.Known, out.Patient = true, p.Name
			out.Hidden = append(out.Hidden, screen.Hidden{Name: "person", Value: string(in.Person)})
		}
	}
	all, err := Neighbours(l)
	where := []screen.Option{{Label: "请选择"}}
	for i := range all {
		if all[i].Standing == Trusted {
			where = append(where, screen.Option{Value: string(all[i].Name), Label: all[i].Title, Checked: all[i].Name == in.County})
		}
	}
	if len(where) == 1 {
		out.Nobody = &screen.Notice{Kind: screen.Info, Title: "本县尚未和别的县互通", Text: "外县患者请先新建档案；如需既往病历，请电话联系其原就诊机构。"}
	}
	if !out.Known {
		var documents []screen.Option
		for _, d := range care.Documents {
			documents = append(documents, screen.Option{Value: d.Code, Label: d.Label})
		}
		out.Fields = []screen.Field{
			{Name: "type", Label: "证件类型", Type: "select", Value: in.Type, Options: documents, Optional: true, Width: 20},
			{Name: "number", Label: "证件号码", Value: in.Number, Width: 20, MaxLength: 40}}
	}
	out.Fields = append(out.Fields,
		screen.Field{Name: "county", Label: "档案所在县", Type: "select", Value: string(in.County), Options: where, Width: 20},
		screen.Field{Name: "why", Label: "调阅原因", Hint: "本次调阅将记入访问日志，居民本人和对方县均可查询", Value: in.Why, MaxLength: 100})
	out.Leave = screen.Choices{Name: "leave", Legend: "授权方式", Options: []screen.Option{
		{Value: ByCard, Label: "本人刚在自助机上登录", Note: "刷身份证或输入密码，半小时内", Checked: in.Leave == ByCard},
		{Value: ByWord, Label: "当面问过，同意", Note: "由您作证", Checked: in.Leave == ByWord},
		{Value: ByEmergency, Label: "昏迷或说不清话，来不及问", Note: "对方县会有人核查", Checked: in.Leave == ByEmergency}}}
	out.Words = screen.Field{Name: "words", Label: "紧急情况说明", Type: "textarea", Value: in.Words, MaxLength: 200, Optional: true}
	return out, err
}

// askTable lists what was asked from here, the newest on top. It names nobody whose record did not come. It covers a
// period, since the county holds the questions of all its stations.
func askTable(l *care.Look, in list.Sampled) (screen.Table, error) {
	q, filters, err := in.Period(AllAsks.NewestFirst(), l.Now())
	if err != nil {
		return screen.Table{}, err
	}
	filters[0].Label = "月份"
	row := func(f care.Found[Ask]) (list.Values, error) {
		a := &f.Value
		if !a.open(l, l.Actor) {
			return list.Values{}, nil
		}
		n, err := readNeighbour(l, a.County)
		if err != nil {
			return list.Values{}, err
		}
		r, err := answerTo(l, a)
		who, person := screen.Cell{Text: r.Name}, care.ID("")
		if r.Name != "" {
			who.Href, person = "/away/answer/"+string(a.Ask), a.Person
		}
		county := screen.Cell{Text: n.Title, Note: n.Phone}
		return list.Values{Person: person, Cells: []any{a.At, who, county, a.Why, a.mark(l.Now(), r.Name != "")}}, err
	}
	columns := list.Positional([]string{"时间", "姓名", "档案所在县", "调阅原因", "状态"})
	columns[1].PageOnly = true // the name is the other county's answer, which is kept for one day only
	return list.List[list.Values]{
		Title: "跨县调阅记录", Empty: "尚未查过", Hint: "调阅资料保留一天，到期自动清除", Path: "/away", History: true,
		Filters: filters,
		Columns: columns,
		Rows:    list.Mapped(care.Each(l, AskKind, q), row),
		Person:  (*list.Values).Patient,
	}.Show(l, in.Query)
}

// answerTo gives what a question brought; it has no name when it is not here, or not any more.
func answerTo(r protocol.Reader, a *Ask) (Answer, error) {
	if !r.Now().Before(a.Until) {
		return Answer{}, nil
	}
	out, _, err := care.Read(r, AnswerKind, a.Ask)
	if errors.Is(err, protocol.ErrNotFound) {
		return Answer{}, nil
	}
	return out, err
}

func (a *Ask) mark(now time.Time, here bool) screen.Mark {
	switch {
	case a.State == Refused:
		return screen.Mark{Kind: screen.Warn, Text: Words(a.Code)}
	case !now.Before(a.Until) && a.State == Open:
		return screen.Mark{Kind: screen.Warn, Text: "一天内没有等到答复，已经停止"}
	case !now.Before(a.Until):
		return screen.Mark{Kind: screen.Info, Text: "时间到了，已经清除"}
	case here:
		return screen.Mark{Kind: screen.Good, Text: "已经取到"}
	case a.State == Told:
		return screen.Mark{Kind: screen.Calm, Text: "对方县已经答复，资料正在传来"}
	case a.Code != "":
		return screen.Mark{Kind: screen.Calm, Text: Words(a.Code)}
	}
	return screen.Mark{Kind: screen.Calm, Text: "已保存，网络恢复后自动发送至对方县"}
}
