package administration

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// records lists the skin tests and doses. reacted names the records that are the source of an allergy.
func (g *Regimen) records(l *care.Look, reacted []protocol.Ref) (screen.Table, error) {
	t := screen.Table{Caption: "皮试和给药记录", Columns: forms.Columns("时间", "结果", "判读或执行人", "说明")}
	t.Columns = append(t.Columns, screen.Column{Label: "操作", Hidden: true})
	add := func(ref protocol.Ref, cells ...screen.Cell) {
		t.Rows = append(t.Rows, screen.Row{Cells: append(cells, undoCell(l, ref))})
	}
	for _, f := range g.Tests {
		s, mark := &f.Value, skinMark(f.Value.Result)
		add(f.Ref, screen.Cell{Text: screen.Stamp(s.Read)}, screen.Cell{Mark: &mark}, screen.Cell{Text: s.Reader},
			screen.Cell{Text: s.Findings, Recorded: true, Note: s.Batch})
	}
	for _, f := range g.Doses {
		a, mark := &f.Value, doseMark(f.Value.Outcome)
		if a.Reaction {
			mark = screen.Mark{Kind: screen.Bad, Text: care.WordOf(doseChoices, choiceReaction)}
		} else if slices.Contains(reacted, f.Ref) {
			mark = screen.Mark{Kind: screen.Bad, Text: lateReactionLabel}
		}
		name, err := forms.StaffName(l, a.By)
		if err != nil {
			return t, err
		}
		add(f.Ref, screen.Cell{Text: screen.Stamp(a.Started)},
			screen.Cell{Mark: &mark, Text: strconv.Itoa(a.Number) + "/" + strconv.Itoa(chart.DoseCount(&g.Lines[0]))},
			screen.Cell{Text: name}, screen.Cell{Text: a.Remark, Recorded: true})
	}
	return t, nil
}

func undoCell(l *care.Look, ref protocol.Ref) (c screen.Cell) {
	if slices.Contains(care.Clinicians, l.Actor.Role) {
		c.Buttons = []screen.Button{{Label: "录入有误", Look: screen.Quiet, Href: care.RetractionPath(ref)}}
	}
	return c
}

func skinMark(result string) screen.Mark {
	kinds := map[string]screen.Kind{chart.SkinNegative: screen.Good, chart.SkinPositive: screen.Bad, chart.SkinDoubtful: screen.Warn}
	return screen.Mark{Kind: kinds[result], Text: care.WordOf(SkinResults, result)}
}

func doseMark(outcome string) screen.Mark {
	m := screen.Mark{Kind: screen.Warn, Text: care.WordOf(rx.DoseOutcomes, outcome)}
	if outcome == rx.DoseGiven {
		m.Kind = screen.Good
	}
	return m
}
