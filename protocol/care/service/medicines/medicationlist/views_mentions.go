package medicationlist

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

const (
	mentionsCaption = "医院记录提到的药，待核实"
	notTaken        = "本人没有在用" // the reason of decideDismiss
)

// mentionsTable is the chart.SummarySection of the medicines that a hospital only names. It is empty without any.
func (k checker) mentionsTable(l *care.Look, person care.ID, s *summary.Summary) (screen.Table, []screen.Button, error) {
	mentions := mentionsIn(s)
	if len(mentions) == 0 {
		return screen.Table{}, nil, nil
	}
	table := screen.Table{
		Caption: mentionsCaption,
		Columns: []screen.Column{{Label: "药名"}, {Label: "记录原文"}, {Label: "记录日期"}, {Label: "操作", Hidden: true}},
	}
	alerts, err := k.currentAlerts(l, l.Roster(), person, s)
	if err != nil {
		return table, nil, err
	}
	for _, u := range mentions {
		recorded, err := u.recordedCell(l)
		if err != nil {
			return table, nil, err
		}
		name := u.nameCell()
		name.Mark = u.mark(alerts)
		cells := []screen.Cell{name, {Text: u.quote(), Recorded: true}, recorded, {Buttons: u.buttons(person)}}
		table.Rows = append(table.Rows, screen.Row{Cells: cells})
	}
	return table, nil, nil
}
