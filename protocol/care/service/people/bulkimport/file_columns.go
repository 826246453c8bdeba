package bulkimport

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/seal"
)

// ColumnsUndecided refuses a list of residents until its importer has said what each unknown column with values holds.
const ColumnsUndecided protocol.Code = "columns-undecided"

// Choice is a field of the Matching form with its value. It holds nothing of the file's cells.
type Choice struct {
	Field string `json:"field"`
	Value string `json:"value"`
}

// FileColumns are the columns of one sheet of residents or histories, with what the importer has decided about them.
// Any of them may be about health, so none is left out unasked.
type FileColumns struct {
	table   *Table
	written table.Row // the headings
	heads   []string  // as if the file had been edited to say what was decided
	free    []string  // see Matching.Free
	columns []fileColumn
}

// FileColumns finds the headings among the top rows of a sheet. Choose must follow.
func (t *Table) FileColumns(top table.Sheet) *FileColumns {
	cells := t.likeliestHeadings([]table.Sheet{top})
	line := max(0, slices.IndexFunc(top.Rows, func(r table.Row) bool { return slices.Equal(r.Cells, cells) }))
	f := &FileColumns{table: t, written: top.Rows[line]}
	groups := make([]string, len(cells))
	if line > 0 {
		groups = t.groupsIn(top.Rows[line-1], cells)
	}
	for at, head := range cells {
		c := fileColumn{at: at, heading: head, group: groups[at], legend: legendOf(head)}
		c.known = c.group == "" && t.recognises(&c)
		f.columns = append(f.columns, c)
	}
	for i := range t.Columns {
		c := &t.Columns[i]
		taken := slices.ContainsFunc(f.columns, func(x fileColumn) bool {
			return x.known && c.fit(table.ReadHeading(x.heading)) == certainFit
		})
		if repeatable := c.Mobile || slices.Contains(historyFacts, summary.Fact(c.Field)); repeatable || !taken {
			f.free = append(f.free, c.Head)
		}
	}
	return f
}

var titleNote, idleRemark = pattern("title-note"), pattern("idle-remark")

// groupsIn gives each column the heading that spans it in the row above, such as 家族史. A title or note is none, nor is
// the group that has the resident's name.
func (t *Table) groupsIn(above table.Row, heads []string) []string {
	groups, group := make([]string, len(heads)), ""
	for at := range heads {
		if cell := above.Cell(at); cell != "" {
			group = cell
		}
		if titleNote.MatchString(group) || group == heads[at] {
			group = ""
		}
		groups[at] = group
	}
	own, isTitle := "", filled(above.Cells) == 1
	for at, head := range slices.Backward(heads) {
		if isTitle || t.Columns[0].fit(table.ReadHeading(head)) > 0 && !aboutOther(groups[at]) {
			own = groups[at]
		}
	}
	for at := range groups {
		if groups[at] == own {
			groups[at] = ""
		}
	}
	return groups
}

// recognises reports whether a heading says by itself what its column holds. A remark on a history can say anything,
// as in 高血压（家族史）, so only a legend or 必填 may stand there.
func (t *Table) recognises(c *fileColumn) bool {
	if t.namesHistory(c.heading) {
		return c.legend != nil || idleRemark.MatchString(strings.Join(table.ReadHeading(c.heading).Remarks, ""))
	}
	return t.knows(c.heading)
}

func (t *Table) namesHistory(heading string) bool {
	_, isHistory := t.historyColumn(&Heading{Places: slices.Repeat([]int{-1}, len(t.Columns))}, 0, heading)
	return isHistory
}

// Layout is equal for files with the same headings in the same order.
func (f *FileColumns) Layout() string {
	parts := []string{f.table.Name}
	for i := range f.columns {
		parts = append(parts, f.columns[i].title())
	}
	return seal.Sum([]byte(strings.Join(parts, "\n"))).String()[:24]
}

// Choose takes the importer's decisions from the form, or else from an earlier import.
func (f *FileColumns) Choose(typed func(field string) string, earlier []Choice) {
	remembered := map[string]string{}
	for _, c := range earlier {
		remembered[c.Field] = c.Value
	}
	chosen := func(field string) string { return cmp.Or(typed(field), remembered[field]) }
	for i := range f.columns {
		c := &f.columns[i]
		head, use := c.heading, chosen(c.field())
		switch {
		case c.known:
		case slices.Contains(f.free, use):
			head, c.use = use, use
		case c.heading == "":
			c.use = offered(columnUses, use)
		default:
			head, c.use = c.title(), offered(columnUses, use)
			if f.table.knows(head) || f.table.namesHistory(head) {
				head = "“" + head + "”" // so that it is not read
			}
		}
		c.chosen, f.heads = chosen, append(f.heads, head)
	}
}

func offered(choices []care.Coded, code string) string {
	if slices.ContainsFunc(choices, func(c care.Coded) bool { return c.Code == code }) {
		return code
	}
	return ""
}

// Read gives a row with the decided headings, or with its codes in words. It notes the values of unknown columns.
func (f *FileColumns) Read(r table.Row) table.Row {
	if slices.Equal(r.Cells, f.written.Cells) { // also where a page break repeats them
		r.Cells = f.heads
		return r
	}
	if r.Line < f.written.Line || r.IsFooter(f.written) {
		return r
	}
	r.Cells = slices.Clone(r.Cells)
	for at := range min(len(r.Cells), len(f.columns)) {
		c := &f.columns[at]
		if r.Cells[at] = c.legend.decode(r.Cells[at]); !c.known {
			c.note(r.Cells[at])
		}
	}
	return r
}

// CheckDecided refuses the rows so far if they have a value about which the importer has not decided.
func (f *FileColumns) CheckDecided() error {
	var open []string
	for i := range f.columns {
		c := &f.columns[i]
		if c.use == useStatus && len(c.values) > maxStatusValues {
			return protocol.Refuse(ColumnsUndecided, "“%s”有 %d 种以上的内容，不能作为状态", c.title(), maxStatusValues)
		}
		if c.undecided() {
			open = append(open, c.title())
		}
	}
	if open == nil {
		return nil
	}
	const words = "请指定这些列的内容，或者从表格里删除：%s。导入以后，同样的表格不再询问"
	return protocol.Refuse(ColumnsUndecided, words, strings.Join(open, "、"))
}

// Matching has the unknown columns in which Read has met a value.
func (f *FileColumns) Matching() *Matching {
	m := &Matching{Free: f.free, Uses: columnUses, Effects: statusEffects}
	for i := range f.columns {
		if c := &f.columns[i]; len(c.values) > 0 || c.use != "" {
			m.Headings = append(m.Headings, c.question())
		}
	}
	return m
}

// Choices lists the decisions, for the next file with this Layout.
func (f *FileColumns) Choices() (out []Choice) {
	for _, h := range f.Matching().Headings {
		for _, decided := range append(h.Values, h) {
			out = append(out, Choice{decided.Field, decided.Chosen})
		}
	}
	return out
}

// Sheet is Table.ResidentSheet for rows that Read gave.
func (f *FileColumns) Sheet(h Heading) (*ResidentSheet, error) {
	var answers []historyColumn
	for i := range f.columns {
		if c := &f.columns[i]; answerFacts[c.use] != "" {
			answers = append(answers, historyColumn{at: c.at, fact: answerFacts[c.use], subject: c.subject()})
		}
	}
	s, err := f.table.ResidentSheet(h, f.heads, answers...)
	if err != nil {
		return nil, err
	}
	s.columns, s.Unread = f.columns, slices.Clone(s.Unread)
	for i := range f.columns {
		c := &f.columns[i]
		if c.group != "" && c.use != useRemark { // its allergies may be a relative's
			s.others = slices.DeleteFunc(s.others, func(at int) bool { return at == c.at })
		}
		if !c.known && c.use != useNone { // it is read, or empty
			s.Unread = slices.DeleteFunc(s.Unread, func(name string) bool { return name == f.heads[i] })
		}
	}
	return s, nil
}
