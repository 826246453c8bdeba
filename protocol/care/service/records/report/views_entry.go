package report

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

const (
	revisePath = "/report/revise/"
	photoPath  = "/report/photo/"
)

// withEntry adds the form for the results of tests that are done in the building.
func withEntry(s care.Service) care.Service {
	roles := care.Roles(care.Clinicians, care.Nurse)
	save := care.Action{Name: "report.enter", Title: "录入检查结果", Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical}
	ask := save
	ask.Name, ask.Title, ask.Place, save.ListsErrors = "report.ask-county", "请县医院判读", care.AtStation, true
	s.Actions = append(s.Actions, care.Do(save, enter), care.Do(ask, askCounty))
	s.Views = append(s.Views,
		care.Show(care.View{Name: "report.entry-form", Roles: roles, Purpose: care.ForCare, Personal: true}, entryForm),
		care.Show(care.View{Name: "report.photo", Roles: roles, Purpose: care.ForCare, Personal: true}, entryPhoto))
	for _, path := range []string{bedside.EntryPath, revisePath + "{report}"} {
		page := care.Page{Path: path, Channels: office, View: "report.entry-form", Template: "report/entry", Title: save.Title}
		s.Pages = append(s.Pages, page)
	}
	s.Pages = append(s.Pages, care.Page{Path: photoPath + "{report}", Channels: office, View: "report.photo", Title: "结果照片"})
	s.Contributes = append(s.Contributes, readingTask, bedside.Reports{Read: visitCell, Row: orderRow})
	return s
}

type entryPage struct {
	Target      entryTarget
	Title, Next string
	Photo       *photoState
	Reading     bool // a county doctor reports on a station's test
	Request     screen.Summary
	Items       []screen.Field
	Analytes    []analyteRow
	Others      []analyteRow // of other panels
	HasOthers   bool         // one of them has a saved value
	Conclusion  screen.Field
}

type analyteRow struct {
	Value screen.Field
	Range *screen.Field // nil: the range is built in
}

// Frame leads back to the order.
func (p entryPage) Frame(f *screen.Chrome) { f.Back = p.Next }

func entryForm(l *care.Look, in entryTarget) (p entryPage, _ error) {
	b, err := in.load(l, l.Roster(), l.Actor)
	if err != nil {
		return p, err
	}
	l.Saw(b.Person, 1)
	in.Version = b.Version
	p.Target, p.Title, p.Reading = in, b.Title, b.Entry.Site != l.Site()
	p.Next = cmp.Or(b.test.Back, backFromEntry(l, &b.Report, in.Report))
	p.Conclusion = screen.Field{
		Name: "conclusion", Label: "结论", Type: "textarea", Value: b.Conclusion, MaxLength: maxConclusion, Optional: !p.Reading,
	}
	for _, t := range entryItems(&b.Report) {
		switch row := t.row(b.Items); {
		case !t.inPanel:
			p.Others, p.HasOthers = append(p.Others, row), p.HasOthers || row.Value.Value != ""
		case row.Range == nil:
			p.Items = append(p.Items, row.Value)
		default:
			p.Analytes = append(p.Analytes, row)
		}
	}
	if len(p.Items) == 0 && !p.Reading {
		p.Conclusion.Hint = "“其他检验项目”里也没有的，写明结果和单位。系统不判读这里的数值"
	}
	if err := p.addRequest(l, &b.Report); err != nil {
		return p, err
	}
	p.Photo, err = photoStateOf(l, &b.Report, in.Report)
	return p, err
}

func backFromEntry(l *care.Look, r *diagnosticreport.Report, id care.ID) string {
	switch {
	case r.Entry.Site != l.Site(): // the reader's access ends with the task
		return "/"
	case r.Note == "":
		return pathOf(l.Actor, id)
	case r.Entry.Doctor == l.Actor.ID:
		return "/visit/note/" + string(r.Note)
	}
	return "/prescription/orders/" + string(r.Note) + "?saved=true"
}

// photoState has no Href where the bytes are not at hand. Only the county and the station that took it get them.
type photoState struct{ Href string }

func photoStateOf(l *care.Look, r *diagnosticreport.Report, id care.ID) (*photoState, error) {
	if r.Entry.Photo == "" {
		return nil, nil
	}
	_, held, err := photos(l.Roster()).Attached(l, r.Entry.Photo)
	if l.Site() == r.Entry.Site || l.Site() == protocol.County && held {
		return &photoState{photoPath + string(id)}, err
	}
	return &photoState{}, err
}

func entryPhoto(l *care.Look, in reportInput) (care.Blob, error) {
	r, _, err := readEntered(l, in.Report)
	if err != nil {
		return care.Blob{}, err
	}
	l.Saw(r.Person, 1)
	blob, _, err := photos(l.Roster()).Attached(l, r.Entry.Photo)
	return blob, err
}

// visitCell implements bedside.Reports. Others than the care team read a report only on its own page, once released.
func visitCell(l *care.Look, id care.ID) (screen.Cell, error) {
	r, _, err := readEntered(l, id)
	if _, refused := protocol.AsRefusal(err); refused || !slices.Contains(care.CareTeam, l.Actor.Role) {
		return screen.Cell{Text: "见检查报告"}, nil
	}
	if err != nil {
		return screen.Cell{}, err
	}
	c, err := entryActions(l, id, &r)
	if c.Text = "检查报告"; l.MayOpen(pathOf(l.Actor, id)) {
		c.Href = pathOf(l.Actor, id)
	}
	c.More = append(c.More, resultCells(&r)...)
	return c, err
}

// resultCells names the items without a result in one line, so that they are neither rows nor taken for normal.
func resultCells(r *diagnosticreport.Report) (out []screen.Cell) {
	blank := r.Unmeasured()
	for _, line := range lines(measuredResults(r), nil, true) {
		cell := screen.Cell{Label: line.Name, Text: strings.TrimSpace(line.Value + " " + line.Unit), Mark: line.Mark}
		switch {
		case line.Cancelled:
			cell.Text = "医院已撤回"
		case line.Value == "":
			blank = append(blank, line.Name)
			continue
		case line.Waiting:
			cell.Note = statusWords[diagnosticreport.Preliminary]
		}
		out = append(out, cell)
	}
	if blank != nil {
		// NoteIsSign translates word by word.
		out = append(out, screen.Cell{Text: "未填结果", Note: strings.Join(blank, " "), NoteIsSign: true})
	}
	if r.Conclusion != "" {
		out = append(out, screen.Cell{Label: "结论", Text: r.Conclusion, Recorded: true})
	}
	return out
}

// orderRow implements bedside.Reports.
func orderRow(l *care.Look, id care.ID) (screen.Row, error) {
	r, _, err := forStaff(l, id)
	if _, refused := protocol.AsRefusal(err); refused {
		return screen.Row{}, nil
	}
	if err != nil {
		return screen.Row{}, err
	}
	marks, err := stateMarks(l, id, &r)
	if err != nil {
		return screen.Row{}, err
	}
	title := screen.Cell{Text: cmp.Or(r.Title, "检查报告"), Href: pathOf(l.Actor, id)}
	for _, mark := range marks {
		title.More = append(title.More, screen.Cell{Mark: &mark})
	}
	var results screen.Cell
	if r.Status != diagnosticreport.Cancelled {
		results.More = resultCells(&r)
	}
	if r.Comment != "" {
		results.More = append(results.More, screen.Cell{Label: "备注", Text: r.Comment, Recorded: true})
	}
	if r.Entry.Photo != "" || slices.ContainsFunc(r.Panels, func(p diagnosticreport.Panel) bool { return len(p.Attachments) > 0 }) {
		results.More = append(results.More, screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: "另有附件，请打开报告"}})
	}
	return screen.Row{Cells: []screen.Cell{title, results}}, nil
}
