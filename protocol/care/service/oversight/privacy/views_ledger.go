package privacy

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// TablePage is a page of one table.
type TablePage struct {
	Facts screen.Summary
	Table screen.Table
}

func count(n int) string { return strconv.Itoa(n) }

// keptName puts a time of the data ledger into words.
func keptName(kept string) string {
	switch kept {
	case "15-years":
		return "最后一次就诊起 15 年"
	case "always":
		return "一直保存"
	}
	return "3 年"
}

var keepers = care.Roles(care.Supervisor, care.Security, care.Auditor, care.Operator)

// ledger is the inventory of what is held (S8.2.1): a row for each kind.
func (k kept) ledger() care.View {
	return care.Show(care.View{Name: "privacy.ledger", Roles: keepers, Purpose: care.ForOperations, Place: care.InCounty},
		func(l *care.Look, _ struct{}) (TablePage, error) {
			out := TablePage{Table: screen.Table{Caption: "数据类别", Columns: []screen.Column{{Label: "数据"}, {Label: "最高级别", Numeric: true}, {Label: "负责人"}, {Label: "用来做什么"}, {Label: "存多久"}, {Label: "字段数", Numeric: true}}}}
			for _, h := range care.Holdings() {
				top := care.Level(0)
				for _, f := range h.Fields {
					top = max(top, f.Level)
				}
				out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{{Text: kindName(h.Kind), Note: string(h.Kind), Href: "/privacy/ledger/" + string(h.Kind)},
					{Text: count(int(top))}, {Text: care.RoleLabel(h.Owner)}, {Text: PurposeName(h.Purpose)}, {Text: keptName(h.Kept)}, {Text: count(len(h.Fields))}}})
			}
			return out, nil
		})
}

type kindInput struct {
	Kind protocol.Kind `json:"kind"`
}

var levelNames = map[care.Level]string{1: "1 级：可以公开", 2: "2 级：工作人员可看", 3: "3 级：有关的工作人员可看", 4: "4 级：本人和接诊人员可看", 5: "5 级：谁也看不到原文"}

// ledgerOf is the rows of one kind: level, category, and what others see of a field.
func (k kept) ledgerOf() care.View {
	return care.Show(care.View{Name: "privacy.kind", Roles: keepers, Purpose: care.ForOperations, Place: care.InCounty},
		func(l *care.Look, in kindInput) (TablePage, error) {
			at := slices.IndexFunc(care.Holdings(), func(h care.Holding) bool { return h.Kind == in.Kind })
			if at < 0 {
				return TablePage{}, protocol.Refuse("no-such-kind", "没有这种数据").Offer("/privacy/ledger")
			}
			h := &care.Holdings()[at]
			out := TablePage{Facts: screen.Summary{Rows: []screen.SummaryRow{{Key: "数据", Value: kindName(h.Kind)}, {Key: "负责人", Value: care.RoleLabel(h.Owner)}, {Key: "存多久", Value: keptName(h.Kept)}}},
				Table: screen.Table{Caption: "每一项", Columns: []screen.Column{{Label: "项目"}, {Label: "级别"}, {Label: "分类"}, {Label: "敏感信息"}, {Label: "脱敏方式"}}}}
			for _, f := range h.Fields {
				shown := "原文"
				if f.Shown != "whole" {
					shown = "打码"
				}
				sensitive := screen.Cell{}
				if f.Sensitive() {
					sensitive.Mark = &screen.Mark{Kind: screen.Warn, Text: "敏感"}
				}
				out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{{Text: fieldName(f.Path), Note: f.Path}, {Text: levelNames[f.Level]}, {Text: care.FieldSorts[f.Sort]}, sensitive, {Text: shown}}})
			}
			return out, nil
		})
}
