package onboarding

import (
	"html/template"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/table"
)

// ListPage takes a workbook, and lists the earlier ones.
type ListPage struct {
	May     bool // an operator looks
	Batches screen.Table
	Columns []Column
	Waiting []StepState // the viewer's steps, each over all batches

	NoPapers bool // a supervisor looks, and no workbook has credentials to approve
}

type listQuery struct {
	list.Query
	All bool `json:"all,omitzero"` // tick every item
}

// PickIn is an item's tick in a form that spans batches.
func PickIn(batch, pick string) string { return batch + "/" + pick }

// addWaiting merges a batch's open work into the page, so that an approver answers all batches with one form.
func (page *ListPage) addWaiting(batch *BatchPage) {
	for _, s := range batch.Steps {
		if len(s.Items) == 0 {
			continue
		}
		at := slices.IndexFunc(page.Waiting, func(w StepState) bool { return w.Step == s.Step })
		if at < 0 {
			at = len(page.Waiting)
			merged := StepState{Step: s.Step, Title: s.Title, Hint: s.Hint, Action: stepAction("all", s.Step), TickAll: Path + "?all=true"}
			page.Waiting = append(page.Waiting, merged)
		}
		w := &page.Waiting[at]
		w.Batches, w.Unticked = append(w.Batches, batch.ID), w.Unticked || s.Unticked
		for _, item := range s.Items {
			item.Pick = PickIn(batch.ID, item.Pick)
			w.Items = append(w.Items, item)
		}
	}
}

func stepAction(batch string, step Step) string {
	return "/roll/stations/" + batch + "/" + string(step)
}

func batchList(ports Ports) care.View {
	return care.Show(view("onboarding.list", participants...), func(l *care.Look, in listQuery) (ListPage, error) {
		page := ListPage{May: l.Actor.Role == care.Operator, Columns: Columns}
		found, err := care.All(l, BatchKind, AllBatches.NewestFirst())
		if err != nil {
			return page, err
		}
		p, err := newPlanner(l, ports)
		if err != nil {
			return page, err
		}
		own := slices.DeleteFunc(slices.Clone(steps), func(s stepRule) bool { return s.Role != l.Actor.Role })
		for _, f := range found {
			state, err := batchState(l, p, own, BatchQuery{ID: string(f.Ref.ID), All: in.All})
			if err != nil {
				return page, err
			}
			page.addWaiting(&state)
		}
		page.NoPapers = l.Actor.Role == Papers.Role() && len(page.Waiting) == 0
		type row = care.Found[Batch]
		page.Batches, err = list.List[row]{
			Title: "已提交的名册", Empty: "暂无开站名册", Hint: "系统管理员提交后，各角色在这里审批", Path: Path,
			Rows: list.Of(found),
			Columns: []list.Column[row]{
				{Label: "提交时间", Value: func(b *row) any {
					return screen.Cell{Text: screen.Stamp(b.Value.At), Href: Path + "/" + string(b.Ref.ID)}
				}},
				{Label: "卫生站数", Numeric: true, Value: func(b *row) any { return b.Value.Stations }},
				{Label: "经手人", Value: func(b *row) any { return list.Word(care.StaffLabel(l, b.Value.By)) }},
			},
		}.Show(l, in.Query)
		return page, err
	})
}

// StaffPage takes a staff roster.
type StaffPage struct{ Columns []Column }

func staffUpload() care.View {
	return care.Show(view("onboarding.staff", care.Operator), func(*care.Look, struct{}) (StaffPage, error) {
		return StaffPage{StaffColumns}, nil
	})
}

type templateQuery struct {
	Staff bool `json:"staff,omitzero"`
}

func emptyWorkbook() care.View {
	return care.Show(view("onboarding.template", care.Operator), func(_ *care.Look, in templateQuery) (care.File, error) {
		title, columns := "开站名册", Columns
		if in.Staff {
			title, columns = "工作人员名册", StaffColumns
		}
		var heads []string
		for _, c := range columns {
			heads = append(heads, c.Head)
		}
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

	Action, TickAll string   // addresses of its form
	Batches         []string // those that a form over several shows
}

func batch(ports Ports) care.View {
	return care.Show(view(ViewBatch, participants...), func(l *care.Look, in BatchQuery) (BatchPage, error) {
		p, err := newPlanner(l, ports)
		if err != nil {
			return BatchPage{}, err
		}
		return batchState(l, p, steps, in)
	})
}

func batchState(l *care.Look, p *planner, rules []stepRule, in BatchQuery) (BatchPage, error) {
	b, err := readBatch(l, in.ID)
	if err != nil {
		return BatchPage{}, err
	}
	rows, err := readRows(l, in.ID, b.Parts)
	if err != nil {
		return BatchPage{}, err
	}
	page := BatchPage{ID: in.ID, Stations: b.Stations}
	for _, rule := range rules {
		s := StepState{
			Step: rule.Step, Who: rule.who, Title: rule.title, Hint: rule.hint,
			Decides: rule.task != "", Decision: b.decision(rule.Step),
			Action: stepAction(in.ID, rule.Step), TickAll: Path + "/" + in.ID + "?all=true",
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
	Matching any      // for the template ui/matching; nil: no heading can be matched
	Back     string   // the page that takes another file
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
	Batch     string // empty: several
	Done      int
	Faults    []CellFault
	Passwords []Password
	Codes     []Code

	EnrolmentCodes []Password // for the second factor, of those who were given a role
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
