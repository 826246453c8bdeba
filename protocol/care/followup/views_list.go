package followup

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/codec/table"
)

const patientsPerPage = 25

var riskMarks = []screen.Mark{
	riskRoutine:      {Kind: screen.Info, Text: "常规随访"},
	riskUnknown:      {Kind: screen.Warn, Text: "未评估"},
	riskUncontrolled: {Kind: screen.Warn, Text: "控制不满意"},
	riskReferred:     {Kind: screen.Bad, Text: "转诊追踪"},
	riskHigh:         {Kind: screen.Bad, Text: "高风险"},
}

type listInput struct {
	List string `json:"list,omitempty"`
	Page int    `json:"page,omitzero"`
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
			ID: p.id, Name: p.Name, Group: p.Group, Phone: p.Phone, Age: p.Age(midnight(p.today)),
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
	slices.SortFunc(rows, func(a, b ListRow) int { return cmp.Or(b.rank-a.rank, b.Late-a.Late, cmp.Compare(a.ID, b.ID)) })
	return rows
}

func (ports Ports) listPage(l *care.Look, in listInput) (ListPage, error) {
	v, err := ownVillage(l)
	page, lists := ListPage{List: in.name(), Withheld: v.withheld, Results: valueSets["result"]}, v.lists()
	for _, o := range valueSets["list"] {
		page.Tabs = append(page.Tabs, screen.Tile{
			Label: o.Label, Href: listPath + "?list=" + o.Value, Count: len(lists[o.Value]), Main: o.Value == page.List,
		})
	}
	page.Rows, page.Pager = screen.Window(rowsByRisk(lists[page.List]), patientsPerPage, in.Page, func(n int) string {
		return fmt.Sprintf("%s?list=%s&page=%d", listPath, page.List, n)
	})
	for i := 0; i < len(page.Rows) && err == nil; i++ {
		row := &page.Rows[i]
		l.Listed(row.ID)
		if row.Revealed, err = ports.Revealed(l, row.ID); !row.Revealed && row.Phone != "" {
			row.Phone = mask.Phone(row.Phone)
		}
	}
	return page, err
}

func listFile(l *care.Look, in listInput) (care.File, error) {
	v, err := ownVillage(l)
	if err != nil {
		return care.File{}, err
	}
	sheet := table.Sheet{Name: Label("list", in.name())}
	addRow(&sheet, "姓名", "村民小组", "管理病种", "风险分层", "应随访日期", "逾期天数", "上次随访", "血压和血糖", "电话催访")
	for _, r := range rowsByRisk(v.lists()[in.name()]) {
		l.Listed(r.ID)
		addRow(&sheet, r.Name, r.Group, strings.Join(r.Conditions, "、"), r.Risk.Text, r.Due, strconv.Itoa(max(r.Late, 0)),
			r.Last, r.Readings, r.Call)
	}
	return workbook(l, sheet.Name, sheet)
}

func addRow(s *table.Sheet, cells ...string) { s.Rows = append(s.Rows, table.Row{Cells: cells}) }

func workbook(l *care.Look, name string, sheets ...table.Sheet) (care.File, error) {
	data, err := table.Encode(sheets...)
	return care.File{Name: name + "-" + dayOf(l.Now()) + ".xlsx", Type: table.Type, Data: data}, err
}
