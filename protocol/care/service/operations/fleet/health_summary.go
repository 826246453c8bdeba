package fleet

import (
	"cmp"
	"fmt"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// summaryRows is how many machines the operator's home page names.
const summaryRows = 5

var severityLabels = [...]string{Normal: "运行正常", Unknown: "情况不明", Warning: "需要留意", Failing: "故障"}

// healthSummary counts the machines by severity, and names the worst. It also shows an SMS provider that is not approved.
func healthSummary(source Source, alarms func(protocol.Reader) (AlarmGaps, error)) parts.HomeSummary {
	read := func(l *care.Look) (out parts.KeyFigures, _ error) {
		all, err := Survey(l, source)
		if err != nil {
			return out, fmt.Errorf("survey the machines: %w", err)
		}
		var totals [Failing + 1]int
		out.Table.Columns = []screen.Column{{Label: "机器"}, {Label: "状态"}, {Label: "最近联系"}, {Label: "处理办法"}}
		for i := range all {
			m := &all[i]
			totals[m.Severity()]++
			if m.Severity() == Normal {
				continue
			}
			if len(out.Table.Rows) == summaryRows {
				out.Table.Capped = true
				continue
			}
			row := healthRow(m, l.Now())
			out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{
				{Text: cmp.Or(row.Title, row.Name), Href: row.Href},
				{Mark: &row.Marks[0]},
				{Text: cmp.Or(row.Contact, "没有联系过")},
				{Text: row.Advice},
			}})
		}
		for s := Failing; s >= Normal; s-- {
			out.Items = append(out.Items, parts.KeyFigure{
				Label: severityLabels[s],
				Value: strconv.Itoa(totals[s]),
				Alert: s != Normal && totals[s] > 0,
			})
		}
		gaps, err := alarms(l)
		if err != nil {
			return out, fmt.Errorf("check the alarm settings: %w", err)
		}
		if gaps.NotApproved {
			out.Items = append(out.Items, parts.KeyFigure{Label: "未批准的短信平台", Value: "1", Alert: true, Note: "批准之前发不出短信"})
		}
		return out, nil
	}
	return parts.HomeSummary{Role: care.Operator, Title: "卫生站和县中心节点", Link: "运行状况", Path: HealthPath, Read: read}
}
