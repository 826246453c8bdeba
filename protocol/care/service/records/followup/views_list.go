package followup

import (
	"cmp"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

var riskMarks = []screen.Mark{
	riskRoutine:      {Kind: screen.Info, Text: "常规随访"},
	riskUnknown:      {Kind: screen.Warn, Text: "未评估"},
	riskUncontrolled: {Kind: screen.Warn, Text: "控制不满意"},
	riskReferred:     {Kind: screen.Bad, Text: "转诊追踪"},
	riskHigh:         {Kind: screen.Bad, Text: "高风险"},
}

type listInput struct {
	List string `json:"list,omitempty"`
	list.Query
}

func (in listInput) name() string { return cmp.Or(in.List, "overdue") }

// Check implements care.Checked.
func (in listInput) Check() error { return checkCodes("list", in.name()) }

// ListPage is a worklist or a register.
type ListPage struct {
	List     string
	Tabs     []screen.Tile
	Rows     []ListRow
	Results  []screen.Option
	Pager    screen.Pager
	Withheld int
	Table    screen.Table
}

// ListRow is one patient.
type ListRow struct {
	ID                  care.ID
	Name, Group, Phone  string
	Revealed            bool
	Age, Late           int
	Conditions          []string
	Risk                screen.Mark
	Due, Last, Readings string
	Call, Called        string

	rank int
}

func (v village) lists() map[string][]*patient {
	lists := map[string][]*patient{}
	for _, p := range v.patients {
		name := p.worklist()
		lists[name] = append(lists[name], p)
		for _, e := range p.enrolments {
			lists[e.Condition] = append(lists[e.Condition], p)
		}
	}
	return lists
}

// rowsByRisk orders by risk, then by delay.
func rowsByRisk(patients []*patient) (rows []ListRow) {
	for _, p := range patients {
		row := ListRow{
			ID: p.id, Name: p.Name, Group: p.Group, Phone: p.Phone, Age: p.Age(parseDay(p.today)),
			Late: p.daysLate(), Due: p.nextDue(), rank: p.risk(),
		}
		row.Risk = riskMarks[row.rank]
		for _, e := range p.enrolments {
			row.Conditions = append(row.Conditions, Label("condition", e.Condition))
		}
		if len(p.visits) > 0 {
			row.Last, row.Readings = p.visits[0].Value.Date, p.visits[0].Value.Readings()
		}
		if c := p.pendingCall(); c != nil {
			row.Call, row.Called = Label("result", c.Result), dayOf(c.At)
		}
		rows = append(rows, row)
	}
	sorting.SortFunc(rows, func(a, b ListRow) int { return cmp.Or(b.rank-a.rank, b.Late-a.Late, cmp.Compare(a.ID, b.ID)) })
	return rows
}

func (ports Ports) listPage(l *care.Look, in listInput) (ListPage, error) {
	v, err := ownVillage(l)
	if err != nil {
		return ListPage{}, err
	}
	page, lists := ListPage{List: in.name(), Withheld: v.withheld, Results: valueSets["result"]}, v.lists()
	for _, o := range valueSets["list"] {
		page.Tabs = append(page.Tabs, screen.Tile{
			Label: o.Label, Href: listPath + "?list=" + o.Value, Count: len(lists[o.Value]), Main: o.Value == page.List,
		})
	}
	page.Table, err = list.List[ListRow]{
		Title: Label("list", page.List), Empty: "这份名单上没有人", Path: listPath, Filters: []screen.Field{{Name: "list", Value: page.List}},
		Columns: page.columns(), Rows: list.Of(rowsByRisk(lists[page.List])), Person: func(r *ListRow) care.ID { return r.ID },
		Fill: func(r *ListRow) (err error) {
			if !in.Print {
				r.Revealed, err = ports.Revealed(l, r.ID)
			}
			if !r.Revealed && r.Phone != "" {
				r.Phone = mask.Phone(r.Phone)
			}
			if in.Search == "" { // a search fills rows that it does not show
				page.Rows = append(page.Rows, *r)
			}
			return err
		},
	}.Show(l, in.Query)
	page.Pager = page.Table.Pager
	return page, err
}

func (p *ListPage) columns() []list.Column[ListRow] {
	return []list.Column[ListRow]{
		{Label: "姓名", Value: func(r *ListRow) any { return r.Name }, Link: func(r *ListRow) string { return personPath + string(r.ID) }},
		{Label: "村民小组", Under: "姓名", Value: func(r *ListRow) any { return r.Group }},
		{Label: "管理病种", Under: "风险分层", Value: func(r *ListRow) any { return list.Word(strings.Join(r.Conditions, "、")) }},
		{Label: "风险分层", Value: func(r *ListRow) any { return r.Risk }},
		{Label: "应随访日期", Value: func(r *ListRow) any { return r.Due }},
		{Label: "逾期天数", Under: "应随访日期", Value: func(r *ListRow) any { return max(r.Late, 0) }},
		{Label: "上次随访", Value: func(r *ListRow) any { return r.Last }},
		{Label: "血压和血糖", Under: "上次随访", Value: func(r *ListRow) any { return r.Readings }},
		{Label: "电话", PageOnly: true, Value: (*ListRow).phoneCell},
		{Label: "电话催访", Value: p.callCell},
		{Label: "催访日期", Under: "电话催访", Value: func(r *ListRow) any { return r.Called }},
		{Label: "年龄", Under: "姓名", Value: func(r *ListRow) any {
			if r.Age < 0 {
				return nil
			}
			return r.Age
		}},
		{Label: "操作", PageOnly: true, Value: func(r *ListRow) any {
			return screen.Cell{Buttons: []screen.Button{{Label: "录入随访", Href: formPath + string(r.ID)}}}
		}},
	}
}

func (r *ListRow) phoneCell() any {
	if r.Revealed || r.Phone == "" {
		return list.Word(cmp.Or(r.Phone, "未留电话"))
	}
	return screen.Cell{Buttons: []screen.Button{{
		Label: r.Phone, Icon: "phone-call", Look: screen.Quiet, Action: "/do/identity.reveal",
		Fields: []screen.Hidden{{Name: "person", Value: string(r.ID)}, {Name: "why", Value: "call"}},
	}}}
}

// callCell has the last call's result. For an overdue patient it takes the next one.
func (p *ListPage) callCell(r *ListRow) any {
	cell, person := screen.Cell{Text: r.Call}, []screen.Hidden{{Name: "person", Value: string(r.ID)}}
	if r.Late <= 0 {
		return cell
	}
	for _, o := range p.Results {
		if o.Value != "restored" || p.List != "overdue" {
			result := screen.Button{Label: o.Label, Action: "/do/followup.contact", Name: "result", Value: o.Value, Fields: person}
			cell.Buttons = append(cell.Buttons, result)
		}
	}
	cell.Buttons = append(cell.Buttons, screen.Button{Label: "迁出或死亡", Look: screen.Quiet, Href: personPath + string(r.ID)})
	if !r.Revealed {
		cell.Fold = "记录催访结果"
	}
	return cell
}

func (ports Ports) listFile(l *care.Look, in listInput) (care.File, error) {
	in.Query = list.Query{Export: true}
	_, err := ports.listPage(l, in)
	return care.File{}, err
}
