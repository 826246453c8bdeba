package privacy

import (
	"maps"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

var placeNames = map[string]string{"station": "到村卫生站", "county": "只写本县"}

// ResearchPage lists what was asked for, with the form of who may ask.
type ResearchPage struct {
	Table screen.Table
	New   []screen.Field
}

// wished takes the fields of the form, so that they are still there after a refusal.
type wished struct {
	list.Query
	From  string `json:"from,omitempty"`
	To    string `json:"to,omitempty"`
	Least int    `json:"least,omitzero"`
}

func researchPage() care.View {
	return care.Show(care.View{Name: "privacy.research", Roles: care.Roles(care.Supervisor, care.Security, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty},
		func(l *care.Look, in wished) (out ResearchPage, err error) {
			if out.Table, err = extractList(l).Show(l, in.Query); err != nil {
				return out, err
			}
			if l.Actor.Role != care.Supervisor {
				return out, nil
			}
			out.New, err = wishForm(l, &in)
			return out, err
		})
}

func extractList(r protocol.Reader) list.List[care.Found[Extract]] {
	type row = care.Found[Extract]
	state := func(e *row) any {
		mark := screen.Mark{Kind: screen.Warn, Text: "等安全管理员批准"}
		if !e.Value.Approved.IsZero() {
			mark = screen.Mark{Kind: screen.Good, Text: "已批准"}
		}
		return screen.Cell{Mark: &mark, Note: care.StaffLabel(r, e.Value.Approver)}
	}
	asked := func(e *row) any { return screen.Cell{Text: day(e.Value.At), Note: care.StaffLabel(r, e.Value.Asked)} }
	open := func(e *row) any {
		return screen.Cell{Buttons: []screen.Button{{Label: "打开", Href: "/privacy/research/" + string(e.Ref.ID)}}}
	}
	return list.List[row]{
		Title: "研究用的去标识化数据",
		Empty: "尚未申请过",
		Hint:  "先在“新用途和合作方”里登记研究项目，批准后在这里申请",
		Path:  "/privacy/research",
		Rows:  care.Each(r, ExtractKind, AllExtracts.NewestFirst()),
		Columns: []list.Column[row]{
			{Label: "申请日期", Value: asked},
			{Label: "用途", Value: func(e *row) any { return e.Value.Title }},
			{Label: "数据类型", Value: func(e *row) any { return list.Word(sources[e.Value.Sort].label) }},
			{Label: "时间段", Value: func(e *row) any { return screen.Cell{Text: e.Value.From, Note: e.Value.To} }},
			{Label: "每组至少", Numeric: true, Value: func(e *row) any { return e.Value.Least }},
			{Label: "状态", Value: state},
			{Label: "处理", PageOnly: true, Value: open},
		},
	}
}

func wishForm(l *care.Look, in *wished) ([]screen.Field, error) {
	choose := func(name, label string, options ...screen.Option) screen.Field {
		return screen.Field{Name: name, Label: label, Type: "select", Options: options}
	}
	use, sort, years, places := choose("use", "研究项目"), choose("sort", "数据类型"), choose("years", "年龄段"), choose("places", "地区")
	uses, err := care.All(l, care.UseKind, care.AllUses.NewestFirst())
	for _, f := range uses {
		if f.Value.InForce(l.Now()) != nil {
			use.Options = append(use.Options, screen.Option{Value: string(f.Ref.ID), Label: f.Value.Title})
		}
	}
	if err != nil || len(use.Options) == 0 {
		return nil, err // nothing to ask for yet
	}
	for _, name := range sorting.Sorted(maps.Keys(sources)) {
		sort.Options = append(sort.Options, screen.Option{Value: name, Label: sources[name].label})
	}
	for _, n := range ageBands {
		years.Options = append(years.Options, screen.Option{Value: strconv.Itoa(n), Label: strconv.Itoa(n)})
	}
	for _, name := range placeBands {
		places.Options = append(places.Options, screen.Option{Value: name, Label: placeNames[name]})
	}
	years.Hint = "几岁一段"
	return []screen.Field{use, sort, {Name: "from", Label: "开始日期", Type: "date", Value: in.From}, {Name: "to", Label: "截止日期", Type: "date", Value: in.To}, years, places,
		{Name: "least", Label: "最小分组人数", Hint: "不能少于 5 个，越多越难认出是谁", Type: "number", Value: strconv.Itoa(max(in.Least, leastPeople))}}, nil
}

// ExtractPage says what an extract would hold, before anybody approves it.
type ExtractPage struct {
	Facts   screen.Summary
	Refused *protocol.Refusal // why it cannot be made so
	Approve []screen.Hidden
	File    string
}

// Why puts that into words.
func (p ExtractPage) Why(on screen.Page) string { return on.T(p.Refused.Words, p.Refused.Args...) }

func extractPage() care.View {
	return care.Show(care.View{Name: "privacy.extract-page", Roles: care.Roles(care.Supervisor, care.Security, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty, Personal: true, Reads: 4},
		func(l *care.Look, in Taking) (ExtractPage, error) {
			var out ExtractPage
			e, _, err := care.Read(l, ExtractKind, in.Extract)
			if err != nil {
				return out, notHere(err)
			}
			fact := func(key, value string) {
				out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: key, Value: value})
			}
			fact("用途", e.Title)
			fact("数据类型", sources[e.Sort].label)
			fact("时间段", e.From+" – "+e.To)
			fact("最小分组人数", count(e.Least))
			s, err := draw(l, in.Extract, &e)
			if err == nil {
				l.Saw("", len(s.people))
				err = s.tooFew()
			}
			if refusal, refused := protocol.AsRefusal(err); refused {
				out.Refused, err = refusal, nil
			}
			if err != nil || out.Refused != nil {
				return out, err
			}
			people, left := s.counts()
			fact("能用的人数", count(people-left))
			fact("组太小、不放进去的人数", count(left))
			switch {
			case e.Approved.IsZero() && l.Actor.Role == care.Security:
				out.Approve = []screen.Hidden{{Name: "extract", Value: string(in.Extract)}, {Name: "people", Value: count(people - left)}, {Name: "next", Value: "/privacy/research"}}
			case e.takeable(l) == nil && l.Actor.Role == care.Supervisor:
				out.File = "/privacy/research/" + string(in.Extract) + "/file"
			}
			return out, nil
		})
}

// extractFile gives it away. Its look is one entry of the journal, with the number of people.
func extractFile() care.View {
	return care.Show(care.View{Name: "privacy.extract-file", Roles: []care.Role{care.Supervisor}, Purpose: care.ForOperations, Place: care.InCounty, Personal: true, Reads: 4, Assured: 2},
		func(l *care.Look, in Taking) (care.File, error) {
			e, _, err := care.Read(l, ExtractKind, in.Extract)
			if err != nil {
				return care.File{}, notHere(err)
			}
			if err := e.takeable(l); err != nil {
				return care.File{}, err
			}
			s, err := draw(l, in.Extract, &e)
			if err == nil {
				err = s.tooFew()
			}
			if err != nil {
				return care.File{}, err
			}
			data, err := s.table()
			people, left := s.counts()
			l.Saw("", people-left)
			return care.File{Name: strings.Join([]string{"research", e.Sort, e.From, e.To, "k" + strconv.Itoa(e.Least)}, "-") + ".csv", Type: "text/csv; charset=utf-8", Data: data}, err
		})
}
