package record

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical/diagnosis"
)

// problemState is what has become of one diagnosis of a note. Checks go by the summary, but claims, uploads and the
// resident's visits by the note's own mark, since an earlier episode of a wrongly entered illness may have been real.
type problemState struct {
	diagnosis.Entry
	status string // in the summary
	marked bool   // as entered in error, on the note
}

func (s problemState) inError() bool   { return s.marked || s.status == problemInError }
func (s problemState) disagrees() bool { return s.marked != (s.status == problemInError) }

func (m problemMarks) state(r protocol.Reader, s *summary.Summary, id care.ID, n *chart.Note, d diagnosis.Entry) problemState {
	p := problemState{d, origin{ref: chart.VisitNoteKind.Ref(id)}.statusIn(s, prose.Condition(d)), m.inError(r, id, n, d.Name)}
	if p.marked && p.status == problemResolved { // the cure of a real episode says nothing about this note
		p.status = problemInError
	}
	return p
}

func problemStatesOf(r protocol.Reader, id care.ID, n *chart.Note) (out []problemState, _ error) {
	conditions, err := chart.SummaryOf(r, n.Person, summary.Condition)
	if err != nil {
		return nil, err
	}
	marks, err := problemMarksOf(r, n.Person)
	if err != nil {
		return nil, err
	}
	for _, d := range problemsIn(n) {
		if _, known := conditions.Find(summary.Condition, prose.Condition(d).Key); known { // not so in a masked note
			out = append(out, marks.state(r, &conditions, id, n, d))
		}
	}
	return out, nil
}

// ProblemRow is one diagnosis on a note's page, with a button for each other status.
type ProblemRow struct {
	Name, Status string
	Remark       string // how 患者摘要 differs from what this note's claim and uploads say
	Buttons      []screen.Button
}

func problemRows(r protocol.Reader, id care.ID, n *chart.Note) (out []ProblemRow, _ error) {
	states, err := problemStatesOf(r, id, n)
	for _, p := range states {
		row := ProblemRow{Name: p.Name, Status: care.CodedLabel(problemStatuses, p.status)}
		switch {
		case p.disagrees() && p.marked:
			row.Remark = "这份病历仍标为录入有误，申报和上传不含这个诊断。要恢复，请点“现存问题”。"
		case p.disagrees():
			row.Remark = "只在患者摘要里作了标记，这份病历仍按这个诊断申报和上传。要一并更正，请点“录入有误”。"
		}
		for _, s := range problemStatuses {
			if s.Code != p.status || p.disagrees() {
				row.Buttons = append(row.Buttons, markButton(s.Label, problemInput{id, p.Name, s.Code}, "/record/note/"+string(id)))
			}
		}
		out = append(out, row)
	}
	return out, err
}

func markButton(label string, in problemInput, next string) screen.Button {
	return screen.Button{Label: label, Action: "/do/record.mark-problem", Fields: []screen.Hidden{
		{Name: "note", Value: string(in.Note)},
		{Name: "diagnosis", Value: in.Diagnosis},
		{Name: "status", Value: in.Status},
		{Name: "next", Value: next},
	}}
}

// disagreeingNotes lists the notes whose marks a decision in 患者摘要 has left behind.
type disagreeingNotes struct {
	Table screen.Table
	Open  bool // on the day of the decision
}

func disagreeingNotesOf(l *care.Look, person care.ID, s *summary.Summary) (out disagreeingNotes, _ error) {
	decided := map[string]time.Time{} // by key
	for _, e := range slices.Concat(s.Conditions, s.Ended) {
		latest := slices.IndexFunc(e.Current, func(c *summary.Statement) bool { return c.Stored })
		if e.Fact == summary.Condition && latest >= 0 {
			decided[e.Key] = e.Current[latest].At
		}
	}
	if len(decided) == 0 {
		return out, nil
	}
	notes, err := markableNotes(l, person)
	if err != nil {
		return out, err
	}
	marks, err := problemMarksOf(l, person)
	if err != nil {
		return out, err
	}
	out.Table = screen.Table{
		Caption: "待核对的病历",
		Columns: []screen.Column{{Label: "诊断"}, {Label: "就诊时间"}, {Label: "状态"}, {Label: "操作", Hidden: true}},
	}
	for _, n := range slices.Backward(notes) {
		for _, d := range problemsIn(n.Note) {
			at, ok := decided[prose.Condition(d).Key]
			if !ok {
				continue
			}
			if p := marks.state(l, s, n.ref.ID, n.Note, d); p.disagrees() {
				out.Table.Rows = append(out.Table.Rows, disagreementRow(person, n, p))
				out.Open = out.Open || dayText(at) == s.Today
			}
		}
	}
	return out, nil
}

func disagreementRow(person care.ID, n noteVersion, p problemState) screen.Row {
	state, label, next := "仍按这个诊断申报和上传", "这份病历写错了", problemInError
	if p.marked {
		state, label, next = "仍标为录入有误", "恢复这份病历的诊断", problemActive
	}
	visit := screen.Cell{Text: n.At.In(care.Zone).Format("2006-01-02 15:04"), Href: sourcePath(person, n.ref)}
	visit.Note, visit.NoteRecorded = care.Abridge(n.Complaint), true
	return screen.Row{Cells: []screen.Cell{
		{Text: p.Name, Recorded: true, Note: p.Code, NoteRecorded: true},
		visit,
		{Text: state},
		{Buttons: []screen.Button{markButton(label, problemInput{n.ref.ID, p.Name, next}, summaryPath(person))}},
	}}
}

// markableNotes leaves out protected notes, and gives none to a visited station that may not read the whole chart.
func markableNotes(l *care.Look, person care.ID) ([]noteVersion, error) {
	err := care.NeedChart(l, person)
	if _, refused := protocol.AsRefusal(err); refused {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	notes, err := noteVersions(l, person)
	return slices.DeleteFunc(notes, func(n noteVersion) bool { return n.protected }), err
}
