package record

import (
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

var heldFactLabels = map[summary.Fact]string{
	summary.Allergy:   "过敏",
	summary.Condition: "疾病",
	summary.Medicine:  "用药",
	summary.Pregnancy: "妊娠期",
	summary.Result:    "检验结果",
}

// addHeld lists what held items say. The summary has no decision about them: a link leads to where they are filed.
func (p *summaryPage) addHeld(l *care.Look) error {
	held, err := chart.HeldStatements(l, p.Person, summary.Facts...)
	if err != nil {
		return err
	}
	p.Held = screen.Table{
		Caption: "待核实：尚未归档，用药审核已计入",
		Columns: []screen.Column{{Label: "类别"}, {Label: "内容"}, {Label: "状态"}, {Label: "记录日期"}, {Label: "操作", Hidden: true}},
	}
	for i := range held {
		s := &held[i]
		shown, err := care.MayShowStatement(l, p.Person, s)
		if err != nil {
			return err
		}
		if s.Fact == summary.Allergy {
			p.Allergies.Empty.Title, p.NoAllergy = "有待核实的过敏记录", nil
		}
		if shown {
			p.Held.Rows = append(p.Held.Rows, heldRow(s))
		} else {
			p.Withheld = true
		}
	}
	return nil
}

func heldRow(s *summary.Statement) screen.Row {
	label, words := heldFactLabels[s.Fact], s.Title()
	switch {
	case s.Fact == summary.Allergy:
		words = prose.StatedAllergy(s)
	case s.Fact == summary.Result:
		words = strings.TrimSpace(s.Name + " " + s.Sample.String())
	case s.Status == summary.Stopped:
		label = "停药"
	}
	var actions screen.Cell
	if s.HeldPath != "" {
		actions.Buttons = []screen.Button{{Label: "去核对", Href: s.HeldPath}}
	}
	return screen.Row{Cells: []screen.Cell{
		{Text: label},
		{Text: words, Recorded: true},
		{Text: chart.SourceLabel(s)},
		{Text: s.At.In(care.Zone).Format(time.DateOnly)},
		actions,
	}}
}
