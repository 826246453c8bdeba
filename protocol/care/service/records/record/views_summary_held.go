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

// heldItems is what held items say. Nothing is decided about them here: a link leads to where they are filed.
type heldItems struct {
	table    screen.Table
	allergy  bool // one of them is an allergy, shown or not
	withheld bool
}

func readHeldItems(l *care.Look, person care.ID) (out heldItems, _ error) {
	held, err := chart.HeldStatements(l, person, summary.Facts...)
	if err != nil {
		return out, err
	}
	out.table = screen.Table{
		Caption: "待核实：尚未归档，用药审核已计入",
		Columns: []screen.Column{{Label: "类别"}, {Label: "内容"}, {Label: "状态"}, {Label: "记录日期"}, {Label: "操作", Hidden: true}},
	}
	for i := range held {
		s := &held[i]
		shown, err := care.MayShowStatement(l, person, s)
		if err != nil {
			return out, err
		}
		out.allergy = out.allergy || s.Fact == summary.Allergy
		if shown {
			out.table.Rows = append(out.table.Rows, heldRow(s))
		} else {
			out.withheld = true
		}
	}
	return out, nil
}

// HeldTable is the summary's table of held items, for a new visit. The caller checks consent.
func HeldTable(l *care.Look, person care.ID) (screen.Table, error) {
	held, err := readHeldItems(l, person)
	return held.table, err
}

func (p *summaryPage) addHeld(l *care.Look) error {
	held, err := readHeldItems(l, p.Person)
	if err != nil {
		return err
	}
	p.Held, p.Withheld = held.table, p.Withheld || held.withheld
	if held.allergy {
		p.Allergies.Empty.Title, p.NoAllergy = "有待核实的过敏记录", nil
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
