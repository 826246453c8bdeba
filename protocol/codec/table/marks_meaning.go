package table

import (
	"slices"
	"strings"

	"xiangyi/protocol"
)

// Every import treats marks alike. It refuses what plainly does not count, and warns of a mark that has no fixed meaning.
// An import without a preview refuses in place of a warning. The English of these texts is with the service roll.

// Refusal says why a row is not imported whatever its cells say, or is nil.
func (r *Row) Refusal() *protocol.Refusal {
	switch {
	case r.Hidden:
		return protocol.Refuse("row-hidden", "这一行被隐藏或筛选掉了。要登记它，请先取消隐藏或筛选")
	case r.struck:
		return protocol.Refuse("row-struck", "这一行有删除线。要登记它，请先删除划去的内容，或取消删除线")
	case r.yearAsDate != "":
		const words = "%s 只填了年份，表格软件把它当成了别的日期。请写全年月日；只知道年份的，请把这一格设成文本格式，再填一次"
		return protocol.Refuse("year-as-date", words, r.yearAsDate)
	}
	return nil
}

var voidWords = []string{"停用", "作废", "废止", "注销", "删除"}

// Refusal says that a sheet's name marks its rows as void, or is nil. An import adds its own words, such as 退货.
func (s *Sheet) Refusal(words ...string) *protocol.Refusal {
	for _, word := range slices.Concat(voidWords, words) {
		if before, _, found := strings.Cut(s.Name, word); found && !strings.ContainsAny(before, "不未无非可") {
			return protocol.Refuse("title-contradicts", "工作表的名称是“%s”，不能照常导入。请删除这张工作表；确实要登记的，请改名", s.Name)
		}
	}
	return nil
}

// Warning says that a sheet has a conditional format, or is nil. Only a spreadsheet's formula engine can tell which rows
// such a format marks.
func (s *Sheet) Warning() *protocol.Refusal {
	if len(s.Rows) == 0 || !s.Rows[0].conditional {
		return nil
	}
	return protocol.Refuse("sheet-marked", "这张工作表有条件格式，系统看不到它标出的行。不该登记的行，请删除；清除条件格式后不再提示")
}

// Marks collects the comments and colours of the rows below one sheet's headings.
type Marks struct {
	rows      int
	commented []int            // lines
	coloured  map[string][]int // lines by colour
}

// Add takes the next row.
func (m *Marks) Add(r *Row) {
	if m.rows++; m.coloured == nil {
		m.coloured = map[string][]int{}
	}
	if r.commented {
		m.commented = append(m.commented, r.Line)
	}
	for _, colour := range r.colours {
		m.coloured[colour] = append(m.coloured[colour], r.Line)
	}
}

// Warnings gives the rows that stand out, by line. A colour that every row has, such as a column's, marks nothing.
func (m *Marks) Warnings() map[int]*protocol.Refusal {
	lines := slices.Clone(m.commented)
	for _, some := range m.coloured {
		if len(some) < m.rows {
			lines = append(lines, some...)
		}
	}
	why := protocol.Refuse("row-marked", "这一行有颜色标记或批注，系统不读取它们的含义。不该登记的行，请删除；清除标记后不再提示")
	out := map[int]*protocol.Refusal{}
	for _, line := range lines {
		out[line] = why
	}
	return out
}

// Warnings is Marks.Warnings for rows that are all at hand.
func Warnings(body []Row) map[int]*protocol.Refusal {
	var m Marks
	for i := range body {
		m.Add(&body[i])
	}
	return m.Warnings()
}
