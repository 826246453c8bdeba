package onboarding

import (
	"html/template"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/table"
)

// ListPage takes a workbook, and lists the earlier ones.
type ListPage struct {
	May     bool // an operator looks
	Batches screen.Table
	Columns []Column
}

func list() care.View {
	return care.Show(view("onboarding.list", participants...), func(l *care.Look, _ struct{}) (ListPage, error) {
		page := ListPage{May: l.Actor.Role == care.Operator, Columns: Columns, Batches: screen.Table{
			Caption: "已提交的开站名册",
			Columns: []screen.Column{{Label: "提交时间"}, {Label: "卫生站数", Numeric: true}, {Label: "经手人"}},
			Empty:   &screen.Empty{Icon: "building-2", Title: "暂无开站名册", Text: "系统管理员提交后，各角色在这里审批"},
		}}
		found, err := care.All[Batch](l, protocol.Query{Kind: KindBatch, Index: "all", Latest: true})
		for _, f := range found {
			page.Batches.Rows = append(page.Batches.Rows, screen.Row{Cells: []screen.Cell{
				{Text: screen.Stamp(f.Value.At), Href: Path + "/" + string(f.Ref.ID)},
				{Text: strconv.Itoa(f.Value.Stations)},
				{Text: care.StaffLabel(l, f.Value.By)},
			}})
		}
		return page, err
	})
}

func emptyWorkbook() care.View {
	return care.Show(view("onboarding.template", care.Operator), func(*care.Look, struct{}) (care.File, error) {
		var heads []string
		for _, c := range Columns {
			heads = append(heads, c.Head)
		}
		const title = "开站名册"
		data, err := table.Encode(table.Sheet{Name: title, Rows: []table.Row{{Cells: heads}}})
		return care.File{Name: title + ".xlsx", Type: table.Type, Data: data}, err
	})
}

// BatchQuery is the input of onboarding.batch.
type BatchQuery struct {
	ID  string `json:"id"`
	All bool   `json:"all,omitzero"` // tick every item
}

// BatchPage shows how far each step is, with a form for those of the viewer's role.
type BatchPage struct {
	ID       string
	Stations int
	Steps    []StepState
}

// StepState is one step of a batch.
type StepState struct {
	Step             Step
	Who, Title, Hint string
	Decides          bool      // it ends with one decision
	Decision         *Decision // nil: none yet
	Decider          string
	Left             int
	Items            []Item // only for its role
	Unticked         bool   // some of them are
}

func batch(ports Ports) care.View {
	return care.Show(view(ViewBatch, participants...), func(l *care.Look, in BatchQuery) (BatchPage, error) {
		b, err := readBatch(l, in.ID)
		if err != nil {
			return BatchPage{}, err
		}
		rows, err := readRows(l, in.ID, b.Parts)
		if err != nil {
			return BatchPage{}, err
		}
		p, err := newPlanner(l, ports)
		if err != nil {
			return BatchPage{}, err
		}
		page := BatchPage{ID: in.ID, Stations: b.Stations}
		for _, rule := range steps {
			s := StepState{
				Step: rule.Step, Who: rule.who, Title: rule.title, Hint: rule.hint,
				Decides: rule.task != "", Decision: b.decision(rule.Step),
			}
			if s.Decision != nil {
				s.Decider = care.StaffLabel(l, s.Decision.By)
			} else if err := s.fill(p, rows, in.All); err != nil {
				return page, err
			}
			if rule.Role != l.Actor.Role {
				s.Items = nil
			}
			page.Steps = append(page.Steps, s)
		}
		return page, nil
	})
}

func (s *StepState) fill(p *planner, rows []Row, tickAll bool) error {
	for _, row := range rows {
		items, err := p.items(s.Step, row)
		if err != nil {
			return err
		}
		for _, item := range items {
			item.Ticked = item.Ticked || tickAll
			s.Items, s.Unticked = append(s.Items, item), s.Unticked || !item.Ticked
		}
	}
	s.Left = len(s.Items)
	return nil
}

// PreviewPage is what a workbook would do. The host fills it in.
type PreviewPage struct {
	Token    string // empty: it has faults
	Stations int
	Rows     []PreviewRow
	Faults   []CellFault
	Warnings []CellFault
	Unread   []string // headings that mean nothing here
	Sheet    string   // the one that was read
	Left     []string // other sheets with the same headings
}

// PreviewRow is a row without faults.
type PreviewRow struct {
	Row
	Role   string // zh-CN
	Papers int
}

// CellFault is a fault in the reader's language.
type CellFault struct {
	Line       int
	Cell, Text string
}

// ResultPage is the outcome of a step. The host fills it in, and shows its secrets once.
type ResultPage struct {
	Batch     string
	Done      int
	Faults    []CellFault
	Passwords []Password
	Codes     []Code
}

// Password is an account's first one.
type Password struct {
	Row
	Text string
}

// Code is a station's enrolment code.
type Code struct {
	Row
	Text, Until string // Text includes the county's addresses
	Picture     template.URL
}
