package dashboard

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/codec/table"
)

// exportReport is the monthly report as a workbook, in Chinese.
func exportReport(l *care.Look, in Selection) (care.File, error) {
	p, err := loadReport(l, in)
	if err != nil {
		return care.File{}, err
	}
	columns := slices.Clone(allIndicators)
	for _, topic := range functions {
		columns = append(columns, volume(functionLabels[topic], topic))
	}
	bySite, err := p.bySite(l, bySiteTitle, p.selectedSites(), columns)
	if err != nil {
		return care.File{}, err
	}
	prescribing, err := p.prescribing(l, p.selectedSites())
	if err != nil {
		return care.File{}, err
	}
	definitions := [][]any{nil}
	for _, text := range prescribingDefinitions {
		definitions = append(definitions, []any{text})
	}
	return care.File{}, list.Export(l, "运营月报-"+p.Month+"-"+cmp.Or(string(p.Site), strings.TrimSuffix(p.names[""], "合计")),
		p.byIndicator("运营月报", allIndicators).sheet(p.notes(l.Now())...), p.byFunction().sheet(), bySite.sheet(),
		p.byMonth(columns).sheet(), list.SheetOf(p.findings(l), list.Query{}), prescribing.sheet(definitions...))
}

// notes say what the workbook covers and how fresh it is.
func (p *report) notes(now time.Time) [][]any {
	updated := p.checkpoint.At.In(care.Zone).Format(time.DateTime)
	if p.checkpoint.incomplete() {
		updated = "正在统计已有记录，数字还不完整"
	}
	return [][]any{
		{},
		{"统计范围", p.names[p.Site]},
		{"统计更新时间", updated},
		{"导出时间", now.In(care.Zone).Format(time.DateTime)},
		{"说明", strconv.Itoa(p.silent) + " 个站点当月无数据。断网站点的记录上传后计入原月份。比率不含未办结的记录。"},
	}
}

func (g grid) sheet(notes ...[]any) list.Sheet {
	rows := [][]any{nil}
	for _, label := range g.columns {
		rows[0] = append(rows[0], label)
	}
	for _, row := range g.rows {
		cells := []any{row.label}
		for _, v := range row.values {
			if f, ok := v.(figure); ok {
				v = f.cell()
			}
			cells = append(cells, v)
		}
		rows = append(rows, cells)
	}
	return list.Plain(g.title, append(rows, notes...))
}

func (f figure) cell() any {
	switch {
	case !f.known:
		return noData
	case f.percent:
		return table.Percent(f.value)
	}
	return f.value
}
