package delivery

import (
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// listedStates are the columns whose documents can be listed. A list of those that are protected or lack consent would
// disclose that about a visit.
var listedStates = map[string]string{
	"delivered":   delivered,
	"outstanding": outstanding,
	"unsigned":    withheldColumns[disclosure.Unsigned],
	"cancelled":   withheldColumns[parts.WithheldCancelled],
	"unreviewed":  withheldColumns[parts.WithheldUnreviewed],
}

type dayTotal struct {
	date   string
	to     system
	counts map[string]int // by column
}

type documentRow struct {
	date, receiver string
	kind           protocol.Kind
	set            string
}

// setShown is empty for a document whose withdrawal is outstanding because it is protected or lacks consent.
func (c *Comparison) setShown() string {
	if c.Withheld == parts.WithheldProtected || disclosure.OfResident(c.Withheld) {
		return ""
	}
	return c.Set
}

func (p *TotalsPage) listDocument(row documentRow, to *receiver, column string) {
	if to.name == p.query.System && column == listedStates[p.query.State] {
		row.receiver = to.title
		p.documents = append(p.documents, row)
	}
}

// withList fills Totals with the counts by day, or with the documents that were asked for.
func (p TotalsPage) withList(l *care.Look) (_ TotalsPage, err error) {
	var warnings []screen.Notice
	if p.Next != "" {
		warnings = []screen.Notice{{Kind: screen.Warn, Title: "这一页没有列完所选的日期。"}}
	}
	filters := []screen.Field{p.From, p.Until}
	if state := listedStates[p.query.State]; state != "" {
		p.Back = totalsURL(p.From.Value, p.Until.Value)
		p.Totals, err = list.List[documentRow]{
			Title: "文档明细", Empty: "没有可核对的上传", Path: totalsPath,
			Filters: append(filters,
				screen.Field{Name: "system", Value: string(p.query.System)}, screen.Field{Name: "state", Value: p.query.State}),
			Warnings: warnings,
			Rows:     list.Of(p.documents),
			Columns: []list.Column[documentRow]{
				{Label: "日期", Value: func(d *documentRow) any { return d.date }},
				{Label: "接收系统", Value: func(d *documentRow) any { return list.Word(d.receiver) }},
				{Label: "事项", Value: func(d *documentRow) any { return list.Word(care.KindLabelOf(d.kind).Name) }},
				{Label: "文档集编号", Value: func(d *documentRow) any { return d.set }},
				{Label: "状态", Value: func(*documentRow) any { return list.Word(state) }},
			},
		}.Show(l, p.query.Query)
		return p, err
	}
	p.Totals, err = list.List[dayTotal]{
		Title: "文档份数", Empty: "没有可核对的上传", Path: totalsPath,
		File:     strings.Join([]string{"上传核对", p.From.Value, p.Until.Value}, "-"),
		Filters:  filters,
		Warnings: warnings,
		Rows:     list.Of(p.days),
		Columns:  p.dayColumns(),
	}.Show(l, p.query.Query)
	return p, err
}

// dayColumns leaves out the reasons to withhold that no day has. A workbook keeps them, so that its layout is fixed.
func (p *TotalsPage) dayColumns() []list.Column[dayTotal] {
	columns := []list.Column[dayTotal]{
		{Label: "日期", Value: func(d *dayTotal) any { return d.date }},
		{Label: "接收系统||totals", Value: func(d *dayTotal) any { return list.Word(d.to.title) }},
	}
	for _, label := range totalColumns {
		always := label == recorded || label == delivered || label == outstanding || p.query.Export
		if !always && !slices.ContainsFunc(p.days, func(d dayTotal) bool { return d.counts[label] > 0 }) {
			continue
		}
		columns = append(columns, list.Column[dayTotal]{
			Label: label,
			Total: true,
			Value: func(d *dayTotal) any { return d.counts[label] },
			Link:  func(d *dayTotal) string { return d.documentsURL(label) },
		})
	}
	return columns
}

func (d *dayTotal) documentsURL(column string) string {
	for state, label := range listedStates {
		if label == column && d.counts[column] > 0 {
			return totalsURL(d.date, d.date) + "&" + url.Values{"system": {string(d.to.name)}, "state": {state}}.Encode()
		}
	}
	return ""
}
