package record

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// ProblemRow is one diagnosis on a note's page, with a button for each other status.
type ProblemRow struct {
	Name, Status string
	Remark       string // how 患者摘要 differs from what this note's claim and uploads say
	Buttons      []screen.Button
}

func problemRows(r protocol.Reader, id care.ID, n *Note) (out []ProblemRow, _ error) {
	conditions, err := care.SummaryOf(r, n.Person, summary.Condition)
	if err != nil {
		return nil, err
	}
	marks, err := problemMarksOf(r, n.Person)
	if err != nil {
		return nil, err
	}
	for _, d := range n.problems() {
		status := origin{ref: Ref(id)}.statusIn(&conditions, prose.Condition(d))
		row := ProblemRow{Name: d.Name, Status: care.CodedLabel(problemStatuses, status)}
		switch marked := marks.inError(r, id, n, d.Name); {
		case status == problemInError && !marked:
			row.Remark = "只在患者摘要里作了标记，这份病历仍按这个诊断申报和上传"
		case status != problemInError && marked:
			row.Remark = "这份病历仍标为录入有误，申报和上传不含这个诊断"
		}
		for _, s := range problemStatuses {
			if s.Code != status || row.Remark != "" {
				row.Buttons = append(row.Buttons, markButton(s.Label, problemInput{id, d.Name, s.Code}, "/record/note/"+string(id)))
			}
		}
		out = append(out, row)
	}
	return out, nil
}

func markButton(label string, in problemInput, next string) screen.Button {
	return screen.Button{Label: label, Action: "/do/record.mark-problem", Fields: []screen.Hidden{
		{Name: "note", Value: string(in.Note)},
		{Name: "diagnosis", Value: in.Diagnosis},
		{Name: "status", Value: in.Status},
		{Name: "next", Value: next},
	}}
}

// unmarkedNotes lists the notes that still claim and upload a condition that 患者摘要 has as entered in error. The doctor
// marks them one by one, since an earlier episode of the same illness may have been real.
type unmarkedNotes struct {
	Table screen.Table
	Open  bool // on the day of the decision
}

func unmarkedNotesOf(l *care.Look, person care.ID, s *summary.Summary) (out unmarkedNotes, _ error) {
	inError := map[string]*summary.Entry{}
	for i := range s.Ended {
		if e := &s.Ended[i]; e.Fact == summary.Condition && e.Status == summary.InError {
			inError[e.Key] = e
		}
	}
	if len(inError) == 0 {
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
		Caption: "仍按这些诊断申报和上传的病历",
		Columns: []screen.Column{{Label: "诊断"}, {Label: "就诊日期"}, {Label: "操作", Hidden: true}},
	}
	for _, n := range slices.Backward(notes) {
		for _, d := range n.problems() {
			e := inError[prose.Condition(d).Key]
			if e == nil || marks.inError(l, n.ref.ID, n.Note, d.Name) {
				continue
			}
			button := markButton("这份病历写错了", problemInput{n.ref.ID, d.Name, problemInError}, summaryPath(person))
			out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{
				{Text: d.Name, Recorded: true, Note: d.Code},
				{Text: n.At.In(care.Zone).Format(time.DateOnly), Href: sourcePath(person, n.ref)},
				{Buttons: []screen.Button{button}},
			}})
			out.Open = out.Open || dayText(e.At) == s.Today
		}
	}
	return out, nil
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
