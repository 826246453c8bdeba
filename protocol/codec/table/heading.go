package table

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/codec/normal"
)

// headingRows is how many rows are searched for the headings. A title, a date and instructions may stand above them.
const headingRows = 20

var (
	headingRemark = regexp.MustCompile(`[(\[【〔]([^)\]】〕]*)[)\]】〕]`)
	headingNoise  = regexp.MustCompile(`[*★☆※:_\-\[\]【】]`)
	footerCell    = regexp.MustCompile(`^((本页)?(合计|小计|总计)(金额)?|total)(:.*)?$|^(制表|制单|填表|审核|验收|送货)人?:`)
)

// Heading is a heading cell without what does not change its meaning: width, case, spaces and marks.
type Heading struct {
	Name    string
	Remarks []string // what stood in brackets
}

// ReadHeading folds a cell.
func ReadHeading(cell string) (h Heading) {
	cell = strings.ToLower(strings.ReplaceAll(normal.Text(cell), " ", ""))
	for _, m := range headingRemark.FindAllStringSubmatch(cell, -1) {
		h.Remarks = append(h.Remarks, m[1])
	}
	if bare := headingRemark.ReplaceAllString(cell, ""); bare != "" {
		cell = bare
	}
	h.Name = headingNoise.ReplaceAllString(cell, "")
	return h
}

// Is reports whether the heading is one of some names, which have no brackets or spaces.
func (h Heading) Is(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(strings.ReplaceAll(name, "-", ""), h.Name) })
}

// Field is a column that an import looks for.
type Field struct {
	Fit      func(Heading) int // zero: the heading does not name it. Of several that do, the highest fits best
	Required bool
}

// Header says where a sheet has its fields.
type Header struct {
	Row     int     // index of the headings among the rows
	Columns [][]int // of each field, those that fit it best. More than one is for the import to settle
	Missing []int   // required fields without a column
}

// Column is a field's first column, or -1.
func (h *Header) Column(field int) int {
	if len(h.Columns[field]) == 0 {
		return -1
	}
	return h.Columns[field][0]
}

// FindHeader finds the first row that names all required fields. Failing that it gives the row that names most fields.
func FindHeader(rows []Row, fields []Field) Header {
	best, most := locate(nil, fields)
	for n := range min(len(rows), headingRows) {
		h, found := locate(rows[n].Cells, fields)
		if h.Row = n; h.Missing == nil {
			return h
		}
		if found > most {
			best, most = h, found
		}
	}
	return best
}

func locate(cells []string, fields []Field) (h Header, found int) {
	h.Columns = make([][]int, len(fields))
	fits := make([]int, len(fields))
	for at, cell := range cells {
		heading := ReadHeading(cell)
		for i, f := range fields {
			switch fit := f.Fit(heading); {
			case fit > fits[i]:
				fits[i], h.Columns[i] = fit, []int{at}
			case fit > 0 && fit == fits[i]:
				h.Columns[i] = append(h.Columns[i], at)
			}
		}
	}
	for i, f := range fields {
		if fits[i] > 0 {
			found++
		} else if f.Required {
			h.Missing = append(h.Missing, i)
		}
	}
	return h, found
}

// Named makes a Field's Fit from regular expressions for the whole of Heading.Name, the best first. They are
// compiled at its first use.
func Named(patterns ...string) func(Heading) int {
	names := sync.OnceValue(func() (compiled []*regexp.Regexp) {
		for _, p := range slices.Backward(patterns) {
			compiled = append(compiled, regexp.MustCompile("^(?:"+p+")$"))
		}
		return compiled
	})
	return func(h Heading) int {
		return 1 + slices.IndexFunc(names(), func(name *regexp.Regexp) bool { return name.MatchString(h.Name) })
	}
}

// Body lists the rows below the headings. It sets aside totals, signatures, and headings that a page break repeats.
func Body(rows []Row, headings int) (body []Row, skippedLines []int) {
	for _, r := range rows[headings+1:] {
		if r.IsFooter(rows[headings]) {
			skippedLines = append(skippedLines, r.Line)
		} else {
			body = append(body, r)
		}
	}
	return body, skippedLines
}

// IsFooter reports a total, a signature, or the headings again.
func (r *Row) IsFooter(headings Row) bool {
	first := r.Cell(slices.IndexFunc(r.Cells, func(cell string) bool { return cell != "" }))
	first = strings.ToLower(strings.ReplaceAll(normal.Text(first), " ", ""))
	return footerCell.MatchString(first) || slices.Equal(r.Cells, headings.Cells)
}

// HasNumber reports whether a cell begins with a digit, as no heading does.
func (r *Row) HasNumber() bool {
	return slices.ContainsFunc(r.Cells, func(cell string) bool { return cell != "" && cell[0] >= '0' && cell[0] <= '9' })
}

// IsHeading reports whether a row names several fields. Below the headings it starts another table, whose columns may
// stand in another order.
func (r *Row) IsHeading(fields []Field) bool {
	if r.HasNumber() {
		return false
	}
	_, found := locate(r.Cells, fields)
	return found > 1
}

// ScanSheets is Scan for a file with headings. It calls start with the top rows of each sheet, which suffice for
// FindHeader, and then hands every row of that sheet, those too, to the function that start returns.
func ScanSheets(raw []byte, limits Limits, start func(top Sheet) func(Row)) error {
	var top Sheet
	var visit func(Row)
	begin := func() {
		if visit != nil || len(top.Rows) == 0 {
			return
		}
		visit = start(top)
		for _, r := range top.Rows {
			visit(r)
		}
	}
	err := Scan(raw, limits, func(sheet string, r Row) {
		if sheet != top.Name {
			begin()
			top, visit = Sheet{Name: sheet}, nil
		}
		if visit != nil {
			visit(r)
		} else if top.Rows = append(top.Rows, r); len(top.Rows) == headingRows {
			begin()
		}
	})
	if err != nil {
		return err
	}
	begin()
	return nil
}
