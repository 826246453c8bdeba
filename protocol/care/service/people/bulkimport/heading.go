package bulkimport

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/table"
)

// Heading is where a file has its headings, and in which place each column stands; -1 for one that is not there.
// Unread names the columns that are not imported.
type Heading struct {
	Line    int // among the rows
	Places  []int
	Unread  []string
	Skipped []int // lines of totals, signatures and repeated headings

	phones []int // all columns that may hold the mobile number
}

const certainFit = 2

// fit is certainFit for a heading that names the column, and 1 for one that does so only if there is no better. Bracketed
// remarks are ignored, unless they change the meaning: 身份证号（户主） is not the resident's number.
func (c *Column) fit(h table.Heading) int {
	changesMeaning := func(remark string) bool { return wordings()["remark"][remark] != "" || aboutOther(remark) }
	switch sense := cmp.Or(c.Sense, c.Field); {
	case c.Fit != nil && c.Fit(h) >= c.Fit(table.ReadHeading(c.Head)):
		return certainFit
	case c.Fit != nil:
		return min(c.Fit(h), 1)
	case !c.Mobile && slices.ContainsFunc(h.Remarks, changesMeaning):
		return 0
	case h.Is(c.Head, c.Field), h.Is(c.Also...), wordings()["heading"][h.Name] == sense:
		return certainFit
	case wordings()["fallback"][h.Name] == sense:
		return 1
	}
	return 0
}

func (t *Table) fields() (out []table.Field) {
	for i := range t.Columns {
		out = append(out, table.Field{Fit: t.Columns[i].fit, Required: t.Columns[i].Must})
	}
	return out
}

func (t *Table) places(h table.Header) (out []int, _ error) {
	for i := range t.Columns {
		out = append(out, h.Column(i))
	}
	var missing []string
	for _, i := range h.Missing {
		missing = append(missing, t.Columns[i].Head)
	}
	if missing != nil {
		return out, protocol.Refuse("columns-missing", "没有找到这些列：%s", strings.Join(missing, "、"))
	}
	return out, nil
}

// aboutOther reports whether text begins by naming somebody other than the resident.
func aboutOther(text string) bool {
	for word, meaning := range wordings()["remark"] {
		if meaning == "person" && strings.HasPrefix(text, word) {
			return true
		}
	}
	return false
}

// Find looks for the headings. It refuses a sheet in which it is unclear which column holds a field.
func (t *Table) Find(rows []table.Row) (h Heading, err error) {
	found := table.FindHeader(rows, t.fields())
	if h.Places, err = t.places(found); err != nil {
		return h, err
	}
	body, skipped := table.Body(rows, found.Row)
	h.Line, h.Skipped = found.Row, skipped
	if err := t.checkLayout(&h, rows, body); err != nil {
		return h, err
	}
	t.findRecipient(&h, found, rows[found.Row].Cells, body)
	err = t.resolve(&h, found, rows[found.Row].Cells, body)
	return h, err
}

// FindIn is Find that also refuses a sheet whose name contradicts the import, such as 退货.
func (t *Table) FindIn(s table.Sheet) (Heading, error) {
	h, err := t.Find(s.Rows)
	if err != nil {
		return h, err
	}
	if no := s.Refusal(slices.Collect(maps.Keys(wordings()["exclude-"+t.Name]))...); no != nil {
		return h, no
	}
	return h, nil
}

// findRecipient reads the place from a customer column whose rows differ, as in one note for several stations. A single
// customer is often the payer, under a name that the county does not use, so that column stays unread.
func (t *Table) findRecipient(h *Heading, found table.Header, heads []string, body []table.Row) {
	i := slices.IndexFunc(t.Columns, func(c Column) bool { return c.Field == t.OncePer })
	if i < 0 || h.Places[i] >= 0 {
		return
	}
	for at, head := range heads {
		if wordings()["varying"][table.ReadHeading(head).Name] != t.OncePer {
			continue
		}
		names := map[string]bool{}
		for _, r := range body {
			if name := r.Cell(at); name != "" && r.Refusal() == nil {
				names[name] = true
			}
		}
		if len(names) > 1 {
			h.Places[i], found.Columns[i] = at, []int{at}
			return
		}
	}
}

// resolve accounts for every column of the file: it is read, listed as unread, or a reason to refuse the sheet.
func (t *Table) resolve(h *Heading, found table.Header, heads []string, body []table.Row) error {
	differ := func(a, b int) bool {
		return slices.ContainsFunc(body, func(r table.Row) bool { return r.Cell(a) != r.Cell(b) })
	}
	name := func(at int) string { return fmt.Sprintf("%s(%s)", heads[at], table.ColumnName(at)) }
	var clashes []string
	for at, head := range heads {
		i := slices.IndexFunc(found.Columns, func(columns []int) bool { return slices.Contains(columns, at) })
		switch {
		case i < 0 && head != "":
			h.Unread = append(h.Unread, head)
		case i < 0:
			if differ(at, -1) {
				h.Unread = append(h.Unread, name(at))
			}
		case t.Columns[i].Mobile:
			h.phones = append(h.phones, at)
		case !differ(at, h.Places[i]):
		case t.Columns[i].Prose:
			h.Unread = append(h.Unread, name(at))
		default:
			clashes = append(clashes, name(h.Places[i])+" / "+name(at))
		}
	}
	if clashes != nil {
		return protocol.Refuse("columns-twice", "这些列的意思相同，不知道该读哪一列：%s。请删除不用的列或改列名；左右并排的名单请改成一行一条",
			strings.Join(clashes, "、"))
	}
	if at := t.place(h, "number"); at > 0 && at < t.place(h, "name") && aboutOther(heads[at-1]) {
		return protocol.Refuse("column-unclear", "%s 紧跟在 %s 后面，看不出是谁的。是本人的，请把它移到姓名后面；不是，请删除这一列",
			name(at), name(at-1))
	}
	return nil
}

// place is the file's column for a field, or -1.
func (t *Table) place(h *Heading, field string) int {
	if i := slices.IndexFunc(t.Columns, func(c Column) bool { return c.Field == field }); i >= 0 {
		return h.Places[i]
	}
	return -1
}
