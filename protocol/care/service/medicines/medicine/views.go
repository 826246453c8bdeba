package medicine

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// readers are who works with medicines.
var readers = care.Roles(care.Clinicians, care.Pharmacist, care.Supervisor)

// ListPage is the county's medicines, found by name.
type ListPage struct {
	Search  screen.Field
	Table   screen.Table
	More    bool // always false: the list is whole
	Buttons []screen.Button
}

// Search is what somebody looks for.
type Search struct {
	Text string `json:"text,omitzero"`
	Page int    `json:"page,omitzero"`
}

type listInput struct {
	list.Query
	Text string `json:"text,omitzero"`
}

func listView() care.View {
	return care.Show(care.View{Name: "medicine.list", Roles: readers, Purpose: care.ForOperations}, func(l *care.Look, in listInput) (ListPage, error) {
		out := ListPage{Search: screen.Field{Name: "text", Label: "药品检索", Hint: "药名的前几个字，或拼音首字母", Type: "search", Value: in.Text, Width: 20, Optional: true},
			Buttons: []screen.Button{{Label: "用药规则", Href: "/medicine/rules", Icon: "triangle-alert"}}}
		if keeps(l) {
			out.Buttons = append([]screen.Button{{Label: "登记药品", Href: "/medicine/new", Icon: "plus", Look: screen.Primary, Key: "n"},
				{Label: "登记饮片", Href: "/medicine/new?form=" + chart.FormHerb, Icon: "plus"},
				{Label: "待审核药品", Href: "/medicine/drafts", Icon: "check-check"},
				{Label: "全县组套", Href: starterPath, Icon: "list-checks"},
				{Label: "导入医院药品清单", Href: "/roll/products", Icon: "clipboard-list"}}, out.Buttons...)
		}
		found, err := chart.MatchMedicines(l, in.Text)
		if err != nil {
			return out, err
		}
		rows := list.Of(found)
		if in.Text == "" {
			rows = care.Each(l, chart.MedicineKind, chart.AllMedicines)
		}
		out.Table, err = list.List[list.Values]{
			Title: "药品目录", Empty: "没有找到这种药", Hint: "请换几个字再找。停用的药查不到。",
			Path: "/medicine", Filters: []screen.Field{out.Search}, History: true,
			Columns: list.Positional([]string{"药名", "规格", "常规用法", "价格（元）", "状态", "生产企业"}),
			Rows: list.Mapped(rows, func(f care.Found[chart.Medicine]) (list.Values, error) {
				m := &f.Value
				name := screen.Cell{Text: m.Generic, Note: m.Trade, Href: path(f.Ref.ID), Recorded: true, NoteRecorded: true}
				usual := screen.Cell{Text: usualDose(m), Note: often(m.Often)}
				return list.Values{Cells: []any{name, pack(m), usual, list.Word(price(m)), stateOf(l, m), m.Maker}}, nil
			}),
		}.Show(l, in.Query)
		return out, err
	})
}

// keeps reports whether the looker may change the list here.
func keeps(l *care.Look) bool { return l.Actor.Role == care.Pharmacist && l.Site() == protocol.County }

func path(id care.ID) string { return "/medicine/one/" + string(id) }

func draftPath(id care.ID) string { return "/medicine/draft/" + string(id) }

func stateOf(r protocol.Reader, m *chart.Medicine) *screen.Mark {
	switch {
	case m.Withdrawn == nil:
		return &screen.Mark{Kind: screen.Good, Text: "在用"}
	case m.Usable(r.Now()):
		return &screen.Mark{Kind: screen.Warn, Text: "即将停用"}
	case m.Withdrawn.Recall:
		return &screen.Mark{Kind: screen.Bad, Text: "已召回"}
	}
	return &screen.Mark{Kind: screen.Warn, Text: "已停用"}
}

// Named is the input of what is about one medicine.
type Named struct {
	Medicine care.ID `json:"medicine"`
}

// OnePage is a medicine with all that the list says of it, and its versions.
type OnePage struct {
	Generic  string
	Mark     *screen.Mark
	Stopped  *screen.Notice
	Unjudged *screen.Notice
	Facts    screen.Summary
	Buttons  []screen.Button
	Form     *Form // to withdraw it
	History  screen.Table
}

// PageTitle implements the host's wish for a better title.
func (p OnePage) PageTitle() string { return p.Generic }

// Form is a form of a page.
type Form struct {
	Action  string
	Hidden  []screen.Hidden
	Fields  []screen.Field
	Choices []screen.Choices
	Submit  screen.Button
}

func one() care.View {
	return care.Show(care.View{Name: "medicine.one", Roles: readers, Purpose: care.ForOperations}, func(l *care.Look, in Named) (OnePage, error) {
		m, found, err := chart.FindMedicine(l, in.Medicine)
		if err != nil {
			return OnePage{}, err
		}
		if !found {
			return OnePage{}, noMedicine()
		}
		m = m.Controlled()
		out := OnePage{Generic: m.Generic, Mark: stateOf(l, &m), Facts: factTable(&m), Buttons: []screen.Button{{Label: "患者用药说明", Href: leafletPath(in.Medicine), Icon: "file-text"}}}
		if m.Withdrawn != nil {
			out.Stopped = &screen.Notice{Kind: screen.Warn, Title: m.Withdrawn.Why, Text: m.Withdrawn.From}
		}
		rules, err := active(l)
		if err != nil {
			return OnePage{}, err
		}
		out.Facts.Rows = append(out.Facts.Rows, rules.label(in.Medicine).summary()...)
		if !known(&m) {
			out.Unjudged = unjudged
		}
		if keeps(l) {
			out.Buttons = append(out.Buttons, screen.Button{Label: "更正", Href: "/medicine/edit/" + string(in.Medicine), Icon: "pencil"})
			out.Form = withdrawal(in.Medicine)
		}
		out.History, err = history(l, in.Medicine)
		return out, err
	})
}

var unjudged = &screen.Notice{Kind: screen.Info, Title: "没有核对资料", Text: "系统未收录本药的相互作用，请医生自行核对"}

func withdrawal(id care.ID) *Form {
	return &Form{Action: "/do/medicine.withdraw", Hidden: []screen.Hidden{{Name: "medicine", Value: string(id)}, {Name: "next", Value: path(id)}},
		Fields:  []screen.Field{{Name: "why", Label: "停用原因", MaxLength: 200}, {Name: "from", Label: "停用日期", Hint: "不填就是今天；召回总是从今天起", Type: "date", Optional: true}},
		Choices: []screen.Choices{{Name: "recall", Legend: "是否召回", Hint: "召回的药，已经拿回家的也不能再用", Required: true, Options: []screen.Option{{Value: "false", Label: "只是停用"}, {Value: "true", Label: "召回"}}}},
		Submit:  screen.Button{Label: "停用药品", Look: screen.Danger}}
}

// history lists the versions, the newest first.
func history(l *care.Look, id care.ID) (screen.Table, error) {
	t := screen.Table{Caption: "变更记录", Columns: []screen.Column{{Label: "时间"}, {Label: "版本号", Numeric: true}, {Label: "状态"}, {Label: "理由"}, {Label: "经手人"}}}
	heads, err := l.History(chart.MedicineKind.Ref(id))
	for n := len(heads) - 1; n >= 0 && err == nil; n-- {
		var m chart.Medicine
		if err = heads[n].Decode(&m); err != nil {
			return t, err
		}
		why, mark := "", &screen.Mark{Kind: screen.Good, Text: "启用"}
		if m.Withdrawn != nil {
			why, mark = m.Withdrawn.Why, &screen.Mark{Kind: screen.Warn, Text: "停用"}
		}
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{{Text: screen.Stamp(m.At)}, {Text: version(&m)}, {Mark: mark}, {Text: why, Recorded: true}, {Text: care.StaffLabel(l, m.By)}}})
	}
	return t, err
}
