package compliance

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Page is the audits that were, the form for a file, and for a supervisor that of the next one's end.
type Page struct {
	Due   string
	Late  bool
	Done  screen.Table
	Span  []screen.Field
	Filed []screen.Field

	Checklist Checklist
}

type typed struct {
	From    string `json:"from,omitempty"`
	To      string `json:"to,omitempty"`
	Auditor string `json:"auditor,omitempty"`
	Words   string `json:"words,omitempty"`
	Page    int    `json:"page,omitzero"`
}

func page() care.View {
	return care.Show(care.View{Name: "compliance.page", Roles: auditors, Purpose: care.ForOperations, Place: care.InCounty}, func(l *care.Look, in typed) (Page, error) {
		out := Page{Done: screen.Table{Caption: "审计记录", Columns: []screen.Column{{Label: "完成日期"}, {Label: "审计期间"}, {Label: "审计方"}, {Label: "结论"}},
			Empty: &screen.Empty{Icon: "inbox", Title: "尚未做过审计"}}}
		out.Checklist = checklist(in.Page)
		a, err := care.ReadOrNone(l, AuditsKind, auditsRef.ID)
		if err != nil {
			return out, err
		}
		today := l.Now().In(care.Zone)
		from, to := today.AddDate(-1, 0, 1).Format(time.DateOnly), today.Format(time.DateOnly)
		if n := len(a.Done); n > 0 {
			from = a.Done[n-1].To
		}
		if !a.Begun.IsZero() {
			out.Due, out.Late = a.due().In(care.Zone).Format(time.DateOnly), l.Now().After(a.due())
		}
		for _, d := range slices.Backward(a.Done) {
			out.Done.Rows = append(out.Done.Rows, screen.Row{Cells: []screen.Cell{{Text: d.At.In(care.Zone).Format(time.DateOnly), Note: care.StaffLabel(l, d.By)}, {Text: d.From + " – " + d.To}, {Text: d.Auditor}, {Text: d.Words}}})
		}
		days := func(apart string) []screen.Field {
			return []screen.Field{{Name: "from", Apart: apart, Label: "开始日期", Type: "date", Value: cmp.Or(in.From, from)}, {Name: "to", Apart: apart, Label: "截止日期", Type: "date", Value: cmp.Or(in.To, to)}}
		}
		out.Span = days("")
		if l.Actor.Role == care.Supervisor {
			out.Filed = append(days("-filed"), screen.Field{Name: "auditor", Label: "审计方", MaxLength: 100, Value: in.Auditor},
				screen.Field{Name: "words", Label: "结论", Type: "textarea", MaxLength: 500, Value: in.Words})
		}
		return out, nil
	})
}
