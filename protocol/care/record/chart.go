package record

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

var chart = []care.Contribution{
	care.ChartFacts(narratives),
	care.PatientSummary(outwardSummary),
	care.ChartSummary{Panel: care.ChartProblems, Items: problems},
	care.SignOfLife{Last: lastNoted, Question: "这位居民 %s 还有门诊病历。请核对姓名和日期；确实无误，请勾选后再登记"},
	care.Timeline(care.ChartTimeline{Label: "门诊病历", Icon: "clipboard-list", Kind: Kind}, timelineItem),
}

func lastNoted(r protocol.Reader, person care.ID) (time.Time, error) {
	q := protocol.Query{Kind: Kind, Index: "person", Match: []string{string(person)}, Latest: true, Shut: true}
	for rec, err := range care.Every(r, q) {
		return rec.Indexed, err
	}
	return time.Time{}, nil
}

func timelineItem(r protocol.Reader, id care.ID, n *Note) (care.ChartItem, error) {
	doctor, err := doctorName(r, n.By)
	if err != nil {
		return care.ChartItem{}, err
	}
	item := care.ChartItem{
		At:       n.At,
		Title:    cmp.Or(care.Abridge(n.Diagnosis), "门诊病历"),
		Detail:   care.Abridge(n.Complaint) + " · " + doctor,
		Path:     "/record/note/" + string(id),
		Recorded: n.Diagnosis != "",
	}
	if mark := n.timeMark(r.Now()); mark != nil {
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
func problems(r protocol.Reader, person care.ID) (out []care.ChartItem, _ error) {
	s, err := care.ShownSummary(care.WithoutProtected(r), person, summary.Condition)
	if err != nil {
		return nil, err
	}
	chronic, other := s.Problems()
	for _, e := range slices.Concat(chronic, other) {
		item := care.ChartItem{At: e.At, Title: e.Name, Detail: e.Code, Recorded: true, Path: sourcePath(person, e.Source)}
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
		out = slices.Insert(out, len(chronic), care.ChartItem{At: w.At, Locked: true, Path: sourcePath(person, w.Source)})
	}
	return out, nil
}

func sourcePath(person care.ID, source protocol.Ref) string {
	if source.Kind == Kind {
		return "/record/note/" + string(source.ID)
	}
	return summaryPath(person)
}
