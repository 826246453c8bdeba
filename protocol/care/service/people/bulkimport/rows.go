package bulkimport

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/table"
)

// Entry is one row of a sheet as input for the table's action.
type Entry struct {
	table.Row
	Values   map[string][]string
	Err      error               // why the row is refused
	Warnings []*protocol.Refusal // what is left out of a row that is imported
}

// Entries reads the rows below a sheet's headings.
func (t *Table) Entries(h Heading, rows []table.Row) []Entry {
	heads := rows[h.Line].Cells
	body, _ := table.Body(rows, h.Line)
	width, marked := allowedWidth(heads, body), table.Warnings(body)
	out := make([]Entry, len(body))
	for i, r := range body {
		e := &out[i]
		e.Row = r
		if no := r.Refusal(); no != nil {
			e.Err = no
			continue
		}
		if why := marked[r.Line]; why != nil {
			e.Warnings = append(e.Warnings, why)
		}
		if len(r.Cells) > width || filled(r.Cells) > filled(heads) || t.splitPrice(&h, r, len(heads)) {
			e.Err = protocol.Refuse("row-too-wide", "这一行的单元格比列名多，内容可能错位了。带逗号的内容请加引号，数字请写成 1280.00；多出的列请补上列名")
			continue
		}
		if e.Values, e.Err = t.Values(h.Places, r.Cell); e.Err != nil {
			continue
		}
		if h.phones != nil {
			e.pickMobile(h.phones)
		}
		for i := range t.Columns {
			e.complete(&t.Columns[i], rows[h.Line].Cell(h.Places[i]))
		}
		if t.Name == "stock" {
			e.takeNoteNumber(rows[:h.Line])
		}
		e.Err = t.checkUnread(&h, heads, e)
	}
	if t.repeats != nil {
		t.repeats(t, out)
		return out
	}
	seen := Twice{}
	for _, surest := range []bool{true, false} {
		for i := range out {
			if e := &out[i]; e.Err == nil && len(t.Once) > 0 && (t.rowKey(t.Once[0], e.Values) != "") == surest {
				e.Err = seen.Row(t, e.Line, e.Values)
			}
		}
	}
	return out
}

// complete takes a unit from a column's heading, and reports a word that is accepted but has no code.
func (e *Entry) complete(c *Column, head string) {
	if c.Words != nil && slices.Equal(e.Values[c.Field], []string{NoCode}) {
		delete(e.Values, c.Field)
		why := protocol.Refuse("not-kept", "这是执业资格，不是职称，职称留空")
		if c.Lenient {
			why = protocol.Refuse("not-kept", "系统里没有对应的一项，这一格留空")
		}
		e.Warnings = append(e.Warnings, why.OnField(c.Field))
	}
	if c.UnitField == "" {
		return
	}
	for _, remark := range table.ReadHeading(head).Remarks {
		if unit := unitIn(remark); unit != "" { // it is surer than a column 单位, which may count stock
			e.Values[c.UnitField] = []string{unit}
		}
	}
}

// unitIn gives the unit that a heading's remark names, as 元/kg, 每10g and 片 do. The action refuses one that it does
// not know.
func unitIn(remark string) string {
	if _, unit, stated := strings.Cut(remark, "/"); stated {
		return unit
	}
	for word := range wordings()["lead"] {
		remark = strings.TrimPrefix(remark, word)
	}
	for word := range wordings()["measure"] {
		if strings.HasSuffix(remark, word) {
			return remark
		}
	}
	return ""
}

// Reading is a row as it was understood, for a preview. It leaves out the first column, which names the row.
func (t *Table) Reading(values map[string][]string) (out []string) {
	for _, c := range t.Columns[1:] {
		for _, v := range values[c.Field] {
			switch {
			case c.Field == "number": // identity numbers are never shown whole
				v = "…" + string([]rune(v)[max(0, len([]rune(v))-4):])
			case v == c.Absent.Code:
				v = c.Absent.Label
			case c.Mobile:
				v = mask.Phone(v)
			case c.Words != nil:
				v = c.word(v)
			}
			out = append(out, v)
		}
	}
	return out
}

// filled is the number of cells up to the last with text.
func filled(cells []string) int {
	n := len(cells)
	for n > 0 && cells[n-1] == "" {
		n--
	}
	return n
}

// allowedWidth is that of the headings, or more if every row ends in extra separators, as some programs write them.
func allowedWidth(heads []string, body []table.Row) int {
	if len(body) < 2 {
		return len(heads)
	}
	narrowest := slices.MinFunc(body, func(a, b table.Row) int { return len(a.Cells) - len(b.Cells) })
	return max(len(heads), len(narrowest.Cells))
}

var splitNumber = regexp.MustCompile(`^\D?[1-9]\d{0,2},\d{3}(\.\d+)?$`)

// splitPrice detects an unquoted 1,280.00 whose second half fell into a column that the row leaves empty.
func (t *Table) splitPrice(h *Heading, r table.Row, width int) bool {
	at := t.place(h, "price")
	split := splitNumber.MatchString(r.Cell(at) + "," + r.Cell(at+1))
	intoText := at+1 == t.place(h, "note") || at+1 == t.place(h, "unit")
	return split && (len(r.Cells) > width || intoText)
}

// shortNumber is too short even for a mistyped phone number. It suggests shifted columns, so the action refuses it.
var shortNumber = regexp.MustCompile(`^[1-9]\d{0,2}$`)

// pickMobile keeps the first mobile number of the phone columns, and reports everything else in them.
func (e *Entry) pickMobile(columns []int) {
	warn := func(words string, args ...any) {
		e.Warnings = append(e.Warnings, protocol.Refuse("not-kept", words, args...))
	}
	if shortNumber.MatchString(e.Cell(columns[0])) {
		return
	}
	delete(e.Values, "phone")
	for _, at := range columns {
		numbers, rest := normal.Phones(plain(e.Cell(at)))
		for _, n := range numbers {
			switch kept := e.Values["phone"]; {
			case !n.Mobile:
				warn("%s 是固定电话，收不到短信，没有保存", n.Digits)
			case kept == nil:
				e.Values["phone"] = []string{n.Digits}
			case kept[0] != n.Digits:
				warn("短信发到 %s；另一个号码 %s 没有保存", mask.Phone(kept[0]), mask.Phone(n.Digits))
			}
		}
		if !normal.Blank(rest) {
			warn("电话里的“%s”不是号码，没有保存", rest)
		}
	}
}

// Quote names the cell of a field with its text, such as C5 性别 “难”. It is "" if the file has no such column.
func (t *Table) Quote(h Heading, r table.Row, field string) string {
	at := t.place(&h, field)
	if at < 0 {
		return ""
	}
	name := fmt.Sprintf("%s%d %s", table.ColumnName(at), r.Line, t.Columns[slices.Index(h.Places, at)].Head)
	if field == "number" || r.Cell(at) == "" { // identity numbers are never shown whole
		return name
	}
	return fmt.Sprintf("%s “%.40s”", name, r.Cell(at))
}
