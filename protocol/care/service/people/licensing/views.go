package licensing

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

var readers = []care.Role{care.Supervisor, care.Scheduler, care.Auditor}

type holder struct {
	Holder
	name    string
	papers  []care.Paper
	reviews bool // a pharmacist, who needs other papers than a doctor
}

// holders lists who treats people here and where, each with their papers.
func holders(r protocol.Reader) ([]holder, error) {
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	if err != nil {
		return nil, err
	}
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, err
	}
	var out []holder
	for _, s := range staff {
		if !s.Value.Suspended && slices.ContainsFunc(s.Value.Roles, func(role care.Role) bool { return slices.Contains(care.Signers, role) }) {
			out = append(out, holder{Holder: Holder{"staff", s.Ref.ID}, name: s.Value.Name, reviews: reviews(&s.Value)})
		}
	}
	for _, o := range places {
		out = append(out, holder{Holder: Holder{"organisation", o.Ref.ID}, name: o.Value.Name})
	}
	for i := range out {
		d, err := care.ReadOrNone(r, care.DossierKind, out[i].ref().ID)
		if err != nil {
			return nil, err
		}
		out[i].papers = d.Papers
	}
	return out, nil
}

// reviews reports whether somebody is here as a pharmacist alone.
func reviews(s *care.StaffMember) bool {
	return slices.Contains(s.Roles, care.Pharmacist) && !slices.ContainsFunc(s.Roles, func(role care.Role) bool { return slices.Contains(care.Clinicians, role) })
}

// ListPage is everybody, who needs something first.
type ListPage struct {
	People, Places screen.Table
	Strict         screen.Notice
	From           screen.Field
	May            bool // the looker sets the policy
}

func listView() care.View {
	return care.Show(care.View{Name: "dossier.list", Roles: readers, Purpose: care.ForOperations, Place: care.InCounty}, func(l *care.Look, in list.Query) (ListPage, error) {
		page := ListPage{May: l.Actor.Role == care.Supervisor,
			From: screen.Field{Name: "from", Label: "从哪天起，没有登记资质的不能排班、开方和审方", Hint: "不填表示只管已到期的", Type: "date", Optional: true}}
		all, err := holders(l)
		if err != nil {
			return page, err
		}
		policy, err := care.ReadOrNone(l, care.DossierPolicyKind, care.DossierPolicyRef.ID)
		if err != nil {
			return page, err
		}
		page.From.Value = policy.From
		page.Strict = screen.Notice{Kind: screen.Info, Title: "已到期的资质不能排班", Text: "尚未登记过资质的，暂时可以排班、开方和审方"}
		if policy.Prescribers {
			page.Strict.Text = "没有登记执业注册的不能开方。尚未登记过资质的，暂时可以排班和审方"
		}
		if policy.From != "" {
			page.Strict = screen.Notice{Kind: screen.Good, Title: "资质不全不能排班", Text: policy.From}
		}
		sorting.SortStableFunc(all, func(a, b holder) int { return cmp.Compare(first(a.papers), first(b.papers)) })
		t, err := list.ShowAll(l, in, holderList(l, all, true).Show, holderList(l, all, false).Show)
		page.People, page.Places = t[0], t[1]
		return page, err
	})
}

// holderList lists either the staff or the organisations among all.
func holderList(l *care.Look, all []holder, staff bool) list.List[list.Values] {
	row := func(h holder) (list.Values, error) {
		if (h.Of == "staff") != staff {
			return list.Values{}, nil
		}
		mark, until := stateOf(&h, l.Now()), first(h.papers)
		if until == never {
			until = ""
		}
		name := screen.Cell{Text: h.name, Note: string(h.ID), Href: "/dossier/" + h.Of + "/" + string(h.ID)}
		return list.Row("", []screen.Cell{name, {Mark: &mark}, {Text: until}}), nil
	}
	out := list.List[list.Values]{
		Title:   "医生和药师",
		Path:    "/dossier",
		Columns: list.Positional([]string{"姓名", "状态", "最早到期"}),
		Rows:    list.Mapped(list.Of(all), row),
	}
	if !staff {
		out.Name, out.Title, out.Columns[0].Label = "places", "机构", "机构"
	}
	return out
}

const never = "9999"

// first is when the first of the papers that count ends.
func first(papers []care.Paper) string {
	out := never
	for _, s := range sorts {
		last := ""
		for i := range papers {
			if p := &papers[i]; p.Sort == s.Sort && !p.Ended {
				last = max(last, cmp.Or(p.Until, never))
			}
		}
		if last != "" {
			out = min(out, last)
		}
	}
	return out
}

func stateOf(h *holder, now time.Time) screen.Mark {
	today, until := now.In(care.Zone).Format(time.DateOnly), first(h.papers)
	missing := missingOf(h)
	switch {
	case until < today:
		return screen.Mark{Kind: screen.Bad, Text: "有证件已到期"}
	case len(missing) > 0:
		return screen.Mark{Kind: screen.Warn, Text: "资质没有登记全"}
	case len(ending(h.papers, now)) > 0:
		return screen.Mark{Kind: screen.Warn, Text: "快到期"}
	}
	return screen.Mark{Kind: screen.Good, Text: "齐全"}
}

func missingOf(h *holder) (out []string) {
	for _, s := range sorts {
		has := slices.ContainsFunc(h.papers, func(p care.Paper) bool { return p.Sort == s.Sort && !p.Ended })
		if s.Staff && h.reviews != (s.Sort == care.Pharmacy) {
			continue
		}
		if s.Staff == (h.Of == "staff") && s.Sort != care.Filing && s.Sort != care.Online && !has {
			out = append(out, s.Label)
		}
	}
	return out
}

// OnePage is one dossier, and the form for another paper.
type OnePage struct {
	Holder
	Name    string
	Missing *screen.Notice
	Papers  screen.Table
	Fields  []screen.Field // nil: the looker enters nothing
}

// filled is an Entry as far as it was typed: a page asks for none.
type filled Entry

func one() care.View {
	return care.Show(care.View{Name: "dossier.one", Roles: readers, Purpose: care.ForOperations, Place: care.InCounty}, func(l *care.Look, in filled) (OnePage, error) {
		page := OnePage{Holder: in.Holder, Papers: screen.Table{Caption: "证件", Empty: &screen.Empty{Icon: "file-text", Title: "尚未登记证件"},
			Columns: []screen.Column{{Label: "证件"}, {Label: "编号"}, {Label: "范围"}, {Label: "起止日期"}, {Label: "状态"}, {Label: "操作", Hidden: true}}}}
		name, err := in.known(l)
		if err != nil {
			return page, err
		}
		page.Name = name
		held, err := care.ReadOrNone(l, care.DossierKind, in.ref().ID)
		if err != nil {
			return page, err
		}
		holds := holder{Holder: in.Holder, name: name, papers: held.Papers}
		place := in.ID
		if in.Of == "staff" {
			s, err := care.ReadOrNone(l, care.StaffKind, in.ID)
			if err != nil {
				return page, err
			}
			holds.reviews, place = reviews(&s), s.Organisation
		}
		if missing := missingOf(&holds); len(missing) > 0 {
			page.Missing = &screen.Notice{Kind: screen.Warn, Title: "还缺", Text: strings.Join(missing, "、")}
		}
		officer := l.Actor.Role == care.Supervisor && care.ReachHere(l).Has(place)
		for _, p := range slices.Backward(held.Papers) {
			where, err := scopeOf(l, &p)
			if err != nil {
				return page, err
			}
			mark := paperMark(&p, l.Now())
			row := screen.Row{Cells: []screen.Cell{{Text: label(p.Sort)}, {Text: p.Number}, {Text: where}, {Text: p.From + " – " + p.Until}, {Mark: &mark}, {}}}
			if officer && !p.Ended {
				row.Cells[5].Buttons = []screen.Button{{Label: "注销", Look: screen.Quiet, Action: "/do/dossier.end", Fields: []screen.Hidden{
					{Name: "of", Value: in.Of}, {Name: "id", Value: string(in.ID)}, {Name: "sort", Value: string(p.Sort)}, {Name: "number", Value: p.Number}}}}
			}
			page.Papers.Rows = append(page.Papers.Rows, row)
		}
		if officer {
			page.Fields, err = fields(l, &in)
		}
		return page, err
	})
}

func paperMark(p *care.Paper, now time.Time) screen.Mark {
	today := now.In(care.Zone).Format(time.DateOnly)
	switch {
	case p.Ended:
		return screen.Mark{Kind: screen.Info, Text: "已注销"}
	case p.Holds(today):
		return screen.Mark{Kind: screen.Good, Text: "有效"}
	case today < p.From:
		return screen.Mark{Kind: screen.Calm, Text: "尚未生效"}
	}
	return screen.Mark{Kind: screen.Bad, Text: "已到期"}
}

func scopeOf(r protocol.Reader, p *care.Paper) (string, error) {
	if p.Organisation == "" {
		return strings.Join(p.Subjects, " "), nil
	}
	name, err := Holder{"organisation", p.Organisation}.known(r)
	if _, refused := protocol.AsRefusal(err); refused { // the paper outlives the place
		return string(p.Organisation), nil
	}
	return name, err
}

func fields(r protocol.Reader, in *filled) ([]screen.Field, error) {
	kind := screen.Field{Name: "sort", Label: "证件", Type: "select", Value: string(in.Sort)}
	for _, s := range sorts {
		if s.Staff == (in.Of == "staff") {
			kind.Options = append(kind.Options, screen.Option{Value: string(s.Sort), Label: s.Label})
		}
	}
	out := []screen.Field{kind, {Name: "number", Label: "证件编号", MaxLength: 60, Value: in.Number}}
	if in.Of == "staff" {
		places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
		if err != nil {
			return nil, err
		}
		where := screen.Field{Name: "organisation", Label: "执业机构", Hint: "执业注册、备案和网上诊疗授权要选", Type: "select", Optional: true, Value: string(in.Organisation), Options: []screen.Option{{}}}
		for _, o := range places {
			where.Options = append(where.Options, screen.Option{Value: string(o.Ref.ID), Label: o.Value.Name})
		}
		out = append(out, where)
	} else {
		out = append(out, screen.Field{Name: "subjects", Label: "诊疗科目", Hint: "代码，用空格分开，例如 03 05.01；年度校验不填", Optional: true, Value: in.Subjects})
	}
	return append(out, screen.Field{Name: "from", Label: "生效日期", Type: "date", Value: in.From},
		screen.Field{Name: "until", Label: "截止日期", Hint: "长期有效的不填", Type: "date", Optional: true, Value: in.Until}), nil
}
