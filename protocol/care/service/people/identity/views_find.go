package identity

import (
	"net/url"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// atDesks is who may look residents up: people who care for them or book for
// them. Operators look after machines.
var atDesks = care.Roles(care.CareTeam, care.Cashier, care.Scheduler, care.Supervisor)

// registrars register patients and their guardians, and record their consent.
var registrars = []care.Role{care.Doctor, care.Nurse, care.Cashier}

const rowsShown = 25

// Found is what a search came to.
type Found struct {
	Search Search
	Query  screen.Field
	Group  screen.Field
	Home   *screen.Field // in the county: of which station
	Table  screen.Table
	Few    bool // too little was typed
	Many   bool // more than are listed
	Can    bool // may register somebody
	Away   bool // may ask for somebody of another station
}

func findView() care.View {
	return care.Show(care.View{
		Name: "identity.find", Roles: atDesks, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in Search) (Found, error) {
		out := Found{Search: in, Few: in.tooShort(), Can: contains(registrars, l.Actor.Role),
			Query: screen.Field{Name: "q", Label: "检索条件", Hint: "姓名、拼音、首字母、户号、病历号，或证件、电话的后四位", Type: "search", Value: in.Q, Width: 20},
			Group: screen.Field{Name: "group", Label: "村民小组", Value: in.Group, Width: 12, Optional: true},
		}
		out.Away = l.Actor.Role == care.Doctor && l.Site() != protocol.County
		if l.Site() == protocol.County {
			home, err := stationField(l, in.Home)
			if err != nil {
				return out, err
			}
			out.Home = &home
		}
		found, many, err := find(l, in)
		if err != nil {
			return out, err
		}
		out.Many = many
		page, pager := screen.Window(found, rowsShown, in.Page, in.path)
		out.Table = residentTable(l, page)
		out.Table.Pager = pager
		return out, nil
	})
}

// path is the address of a page of the same search. What was typed may be a
// name or a number, so hosts keep queries out of their logs.
func (s Search) path(n int) string {
	q := url.Values{"page": {strconv.Itoa(n)}}
	for k, v := range map[string]string{"q": s.Q, "group": s.Group, "home": string(s.Home)} {
		if v != "" {
			q.Set(k, v)
		}
	}
	return "/identity/find?" + q.Encode()
}

// residentTable shows enough to tell two people of one name apart: age,
// household, group, and numbers with their ends.
func residentTable(l *care.Look, found []care.Found[care.Person]) screen.Table {
	t := screen.Table{Caption: "检索结果", Columns: []screen.Column{
		{Label: "姓名"}, {Label: "性别"}, {Label: "年龄", Numeric: true}, {Label: "户号"}, {Label: "小组"},
		{Label: "证件号码"}, {Label: "手机号"}, {Label: "所属站点"}, {Label: "认证"}},
		Empty: &screen.Empty{Icon: "search", Title: "没有找到", Text: "请改用姓名、拼音首字母、户号或证件后四位检索。"}}
	for _, f := range found {
		p := &f.Value
		l.Offers(f.Ref.ID)
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
			{Text: p.Name, Href: "/identity/person/" + string(f.Ref.ID)}, {Text: care.SexWord(p.Sex)}, {Text: age(p, l)},
			{Text: p.Household}, {Text: p.Group}, {Text: documentMasked(p)}, {Text: mask.Phone(p.Phone)}, {Text: care.SiteLabel(l, p.Home)},
			{Mark: knownMark(p, f.Conflicted())},
		}})
	}
	return t
}

func age(p *care.Person, r protocol.Reader) string {
	if a := p.Age(r.Now()); a >= 0 {
		return strconv.Itoa(a)
	}
	return ""
}

func knownMark(p *care.Person, conflicted bool) *screen.Mark {
	switch {
	case p.Died != "":
		return &screen.Mark{Kind: screen.Warn, Text: "已登记死亡"}
	case conflicted:
		return &screen.Mark{Kind: screen.Warn, Text: "资料有出入"}
	case p.SeenOnCard():
		return &screen.Mark{Kind: screen.Good, Text: "已刷身份证"}
	}
	return &screen.Mark{Kind: screen.Calm, Text: "村医登记"}
}

func stationField(r protocol.Reader, now protocol.Site) (screen.Field, error) {
	orgs, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	f := screen.Field{Name: "home", Label: "所属站点", Type: "select", Optional: true, Value: string(now),
		Options: []screen.Option{{Label: "全部站点"}}}
	for _, o := range orgs {
		if o.Value.Site != "" {
			f.Options = append(f.Options, screen.Option{Value: string(o.Value.Site), Label: o.Value.Name})
		}
	}
	return f, err
}

func (in Registration) fields() []screen.Field {
	sexes := append([]screen.Option{{Label: "请选择"}}, optionsOf(care.Sexes)...)
	return []screen.Field{
		{Name: "name", Label: "姓名", Value: in.Name, Width: 20, MaxLength: 50},
		{Name: "type", Label: "证件类型", Type: "select", Value: in.Type, Options: optionsOf(care.Documents), Optional: true, Width: 20},
		{Name: "number", Label: "证件号码", Hint: "填了身份证号，性别和出生日期可以不填", Value: in.Number, Optional: true, Width: 20, MaxLength: 30},
		{Name: "sex", Label: "性别", Type: "select", Value: in.Sex, Options: sexes, Width: 8},
		{Name: "birth", Label: "出生日期", Hint: "例如 1952-03-09；记不清可以填年份或年龄（62岁、8个月）", Value: in.Birth, Width: 12},
		{Name: "phone", Label: "手机号", Type: "tel", Value: in.Phone, Optional: true, Width: 12, MaxLength: 24},
		{Name: "household", Label: "户号", Value: in.Household, Optional: true, Width: 12, MaxLength: 20},
		{Name: "group", Label: "村民小组", Value: in.Group, Optional: true, Width: 12, MaxLength: 30},
		{Name: "address", Label: "住址", Value: in.Address, Optional: true, MaxLength: 100},
		occupationField(in.Occupation),
	}
}
