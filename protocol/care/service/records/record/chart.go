package record

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

var chartParts = []care.Contribution{
	chart.FactReader(narratives),
	care.PatientSummary(outwardSummary),
	chart.PanelItems{Panel: chart.PanelProblems, Items: problems},
	care.SignOfLife{Last: lastNoted, Question: "这位居民 %s 还有门诊病历。请核对姓名和日期；确实无误，请勾选后再登记"},
	chart.Timeline(chart.TimelineSource{Label: "门诊病历", Icon: "clipboard-list", Kind: chart.KindVisitNote}, timelineItem),
}

func lastNoted(r protocol.Reader, person care.ID) (time.Time, error) {
	q := chart.VisitNotesByPerson.For(person).NewestFirst().Unopened()
	for rec, err := range care.Every(r, q) {
		return rec.Indexed, err
	}
	return time.Time{}, nil
}

func timelineItem(r protocol.Reader, id care.ID, n *chart.Note) (chart.Item, error) {
	doctor, err := doctorName(r, n.By)
	if err != nil {
		return chart.Item{}, err
	}
	item := chart.Item{
		At:       n.At,
		Title:    cmp.Or(care.Abridge(n.Diagnosis), "门诊病历"),
		Detail:   care.Abridge(n.Complaint) + " · " + doctor,
		Path:     "/record/note/" + string(id),
		Recorded: n.Diagnosis != "",
	}
	if mark := timeMarkOf(n, r.Now()); mark != nil {
		return item.Marked(*mark), nil
	}
	states, err := problemStatesOf(r, id, n)
	if err != nil {
		return item, err
	}
	switch {
	case slices.ContainsFunc(states, problemState.disagrees):
		item = item.Marked(screen.Mark{Kind: screen.Warn, Text: "诊断与患者摘要不一致"})
	case slices.ContainsFunc(states, problemState.inError):
		item = item.Marked(screen.Mark{Kind: screen.Warn, Text: "有诊断录入有误"})
	}
	return item, nil
}

// problems is the summary's problem list. One locked row stands for the protected conditions.
func problems(r protocol.Reader, person care.ID) (out []chart.Item, _ error) {
	s, err := chart.ShownSummary(care.WithoutProtected(r), person, summary.Condition)
	if err != nil {
		return nil, err
	}
	chronic, other := s.Problems()
	for _, e := range slices.Concat(chronic, other) {
		item := chart.Item{At: e.At, Title: e.Name, Detail: e.Code, Recorded: true, Path: sourcePath(person, e.Source)}
		if e.History {
			item.Detail = "既往史"
		}
		if e.Reported() {
			item.Status = "待核实"
		}
		out = append(out, item)
	}
	if at := slices.IndexFunc(s.Withheld, func(w summary.Statement) bool { return w.Protected }); at >= 0 {
		w := &s.Withheld[at]
		out = slices.Insert(out, len(chronic), chart.Item{At: w.At, Locked: true, Path: sourcePath(person, w.Source)})
	}
	return out, nil
}

func sourcePath(person care.ID, source protocol.Ref) string {
	if source.Kind == chart.KindVisitNote {
		return "/record/note/" + string(source.ID)
	}
	return summaryPath(person)
}
