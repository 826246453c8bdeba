package bulkimport

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/table"
)

// An import assumes that a sheet is one table, that each row is current, and that a bare number counts packs. The checks
// in this file refuse a sheet or row whose unread content says otherwise.

// checkLayout refuses a title or a section's title that contradicts the import, and headings below the headings.
func (t *Table) checkLayout(h *Heading, rows, body []table.Row) error {
	for _, r := range rows[:h.Line] {
		for _, cell := range r.Cells {
			if t.excludes(cell) || t.changesUnit(cell) {
				const words = "第 %d 行写着“%s”，不能照常导入。单位请写进列名，例如 数量（片）；与内容无关的请删除"
				return protocol.Refuse("title-contradicts", words, r.Line, cell)
			}
		}
	}
	fields := t.fields()
	for i, r := range body {
		inReadColumn := slices.ContainsFunc(h.Places, func(at int) bool { return !normal.Blank(r.Cell(at)) })
		subheadings := i == 0 && r.Cell(h.Places[0]) == "" && inReadColumn && !r.HasNumber()
		if subheadings || r.IsHeading(fields) {
			const words = "第 %d 行又是一行列名。两行的列名请合成一行，例如 数量（盒）；两张表请分成两个文件"
			return protocol.Refuse("headings-twice", words, r.Line)
		}
		if title := onlyText(r); i < len(body)-1 && t.excludes(title) {
			const words = "第 %d 行写着“%s”，看不出下面哪些行不该登记。请删除这一行，以及不该登记的行"
			return protocol.Refuse("title-contradicts", words, r.Line, title)
		}
	}
	return nil
}

// onlyText is the text of a row that has just one, which a merged cell may repeat. Otherwise it is empty.
func onlyText(r table.Row) (text string) {
	for _, cell := range r.Cells {
		if cell == "" || cell == text {
			continue
		}
		if text != "" {
			return ""
		}
		text = cell
	}
	return text
}

// checkUnread refuses a row that one of its unread cells contradicts.
func (t *Table) checkUnread(h *Heading, heads []string, e *Entry) error {
	assumesPacks := t.assumesPacks(e)
	for at, cell := range e.Cells {
		if normal.Blank(cell) || slices.Contains(h.Places, at) {
			continue
		}
		var head string
		if at < len(heads) {
			head = table.ReadHeading(heads[at]).Name
		}
		name := table.ColumnName(at) + strconv.Itoa(e.Line) + " " + head
		switch role := wordings()["unread"][head]; {
		case t.excludesRow(cell), t.excludes(head) && !aboutOther(head) && !isNo(cell):
			return protocol.Refuse("row-excluded", "%s 是“%s”，这一行不登记。确实要登记的，请清空这一格", name, cell)
		case t.excludes(cell):
			e.Warnings = append(e.Warnings, protocol.Refuse("not-kept", "%s 是“%s”。如果说的是本人，请删除这一行", name, cell))
		case assumesPacks && role != "form" && t.changesUnit(cell):
			return protocol.Refuse("unit-unclear", "%s 是“%s”，看不出是否按整盒计。请在“单位”一列写明", name, cell)
		case role == "total" && e.totalDiffers(cell):
			return protocol.Refuse("total-differs", "%s 是“%s”，与数量乘以进价不符。请核对单位，以及是不是退货", name, cell)
		}
	}
	return nil
}

var negation = regexp.MustCompile(`[不未无非可]`)

// excludes reports whether a text marks what the table does not import, as 销售退回 does for a delivery.
func (t *Table) excludes(text string) bool {
	for word := range wordings()["exclude-"+t.Name] {
		if before, _, found := strings.Cut(text, word); found && !negation.MatchString(before) {
			return true
		}
	}
	return false
}

var ownStatus = pattern("own-status")

// excludesRow is excludes for a cell. A remark on a resident may speak of somebody or something else: 老伴去世.
func (t *Table) excludesRow(cell string) bool {
	if !t.OfResidents() {
		return t.excludes(cell)
	}
	for word := range wordings()["exclude-"+t.Name] {
		if before, _, found := strings.Cut(normal.Text(cell), word); found && ownStatus.MatchString(before) {
			return true
		}
	}
	return false
}

func isNo(cell string) bool { return wordings()["answer"][fold(plain(cell))] == "no" }

var unitStatement = regexp.MustCompile(`^\(?(?:\p{Han}{0,2}单位:|按|以)?(.+?)(?:计|计价|计数|入库)?\)?$`)

// changesUnit reports whether a text only names a unit that the table would not assume: 片, 按件计, 单位：万元.
func (t *Table) changesUnit(text string) bool {
	m := unitStatement.FindStringSubmatch(strings.ToLower(strings.ReplaceAll(normal.Text(text), " ", "")))
	if m == nil {
		return false
	}
	hasUnits := slices.ContainsFunc(t.Columns, func(c Column) bool { return c.UnitField != "" })
	return wordings()["remark"][m[1]] == "unit" || hasUnits && wordings()["part"][m[1]] != ""
}

// assumesPacks reports whether a row leaves the unit of its quantity or price to the default.
func (t *Table) assumesPacks(e *Entry) bool {
	return slices.ContainsFunc(t.Columns, func(c Column) bool {
		inCell := strings.ContainsFunc(strings.Trim(e.value(c.Field), currency), unicode.IsLetter)
		return c.Must && c.UnitField != "" && !inCell && e.value(c.UnitField)+e.value("unit") == ""
	})
}

// maxTotalFactor allows for tax and discounts. A wrong unit is off by a factor of two or more.
const maxTotalFactor = 1.9

// totalDiffers compares a delivery row's amount of money with its quantity and cost. Free goods have no amount.
func (e *Entry) totalDiffers(cell string) bool {
	total, quantity, cost := amountOf(cell), amountOf(e.value("quantity")), amountOf(e.value("cost"))
	sameUnit := e.value("quantityUnit") == e.value("costUnit") && amountOf(e.value("pieces")) == 0
	if !sameUnit || total == 0 || quantity*cost <= 0 {
		return total < 0 && quantity > 0
	}
	return total > maxTotalFactor*quantity*cost || total*maxTotalFactor < quantity*cost
}

const currency = "¥￥元 "

// amountOf is zero for a text that is not a number.
func amountOf(text string) float64 {
	text = strings.Trim(text, currency)
	if n, err := normal.Int(text); err == nil { // its comma groups thousands
		return float64(n)
	}
	number, _ := normal.Number(text)
	n, _ := strconv.ParseFloat(number, 64)
	return n
}

func (e *Entry) value(field string) string { return strings.Join(e.Values[field], "") }
