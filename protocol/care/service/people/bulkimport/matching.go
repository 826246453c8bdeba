package bulkimport

import (
	"slices"
	"strconv"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/table"
)

// searchedRows is how many rows of a sheet may hold its headings, as in table.FindHeader.
const searchedRows = 20

// Matching is the form in which a user says what a file's unknown headings mean.
type Matching struct {
	Action   string // the address that took the file
	File     string // the host's token for it
	Headings []UnknownHeading
	Free     []string // the columns that no heading names for certain
	Problem  string   // why the file cannot be previewed yet, in the reader's language

	// Of a list of residents, whose every unknown heading needs a choice.
	Uses    []care.Coded // the choices besides Free
	Effects []care.Coded // the choices for a value of a status column
}

// UnknownHeading is a heading of the file that names no column.
type UnknownHeading struct {
	Field  string // of the form
	Text   string
	Chosen string // one of Free or Uses, or empty

	Sheet string   // in a file whose sheets are matched one by one
	Free  []string // of that sheet, in place of Matching.Free

	Samples []string         // of its cells
	Values  []UnknownHeading // of a status column, each with one of Effects
}

// Chosen reports whether the user has matched any heading.
func (m *Matching) Chosen() bool {
	return slices.ContainsFunc(m.Headings, func(h UnknownHeading) bool { return h.Chosen != "" })
}

// Match renames the headings that the user has matched, as if the file had been edited, so that every check of an
// import applies to them. typed reads the form. The result is nil if there is nothing to choose.
func (t *Table) Match(sheets []table.Sheet, typed func(field string) string) *Matching {
	cells := slices.Clone(t.likeliestHeadings(sheets))
	m, renamed := &Matching{}, slices.Clone(cells)
	for i := range t.Columns {
		c := &t.Columns[i]
		if !slices.ContainsFunc(cells, func(cell string) bool { return c.fit(table.ReadHeading(cell)) == certainFit }) {
			m.Free = append(m.Free, c.Head)
		}
	}
	for at, cell := range cells {
		first, _ := utf8.DecodeRuneInString(cell)
		if cell == "" || unicode.IsDigit(first) || t.knows(cell) { // a number is data, perhaps an identity number
			continue
		}
		h := UnknownHeading{Field: "column" + strconv.Itoa(at), Text: cell}
		if head := typed(h.Field); slices.Contains(m.Free, head) {
			h.Chosen, renamed[at] = head, withRemarks(head, cell)
		}
		m.Headings = append(m.Headings, h)
	}
	if m.Headings == nil || m.Free == nil {
		return nil
	}
	for _, s := range sheets {
		for i := range s.Rows {
			if slices.Equal(s.Rows[i].Cells, cells) { // also where a page break or another sheet repeats them
				s.Rows[i].Cells = renamed
			}
		}
	}
	return m
}

// TableOf is a Table for Match alone, of an import that finds its columns itself. heads has a heading that names each
// field.
func TableOf(fields []table.Field, heads []string) *Table {
	t := &Table{}
	for i, f := range fields {
		t.Columns = append(t.Columns, Column{Head: heads[i], Must: f.Required, Fit: f.Fit})
	}
	return t
}

// withRemarks keeps a heading's brackets, which may hold its unit.
func withRemarks(head, cell string) string {
	for _, remark := range table.ReadHeading(cell).Remarks {
		head += "(" + remark + ")"
	}
	return head
}

func (t *Table) knows(cell string) bool {
	heading := table.ReadHeading(cell)
	return slices.ContainsFunc(t.Columns, func(c Column) bool { return c.fit(heading) > 0 })
}

// likeliestHeadings is the first row that names every required column. Failing that, it is the first of the widest,
// since a title or a note above the headings has fewer cells.
func (t *Table) likeliestHeadings(sheets []table.Sheet) (best []string) {
	most := 0
	for _, s := range sheets {
		if h := table.FindHeader(s.Rows, t.fields()); h.Missing == nil && len(s.Rows) > 0 {
			return s.Rows[h.Row].Cells
		}
		for _, r := range s.Rows[:min(len(s.Rows), searchedRows)] {
			score := 0
			for _, cell := range r.Cells {
				if t.knows(cell) {
					score += 2
				} else if cell != "" {
					score++
				}
			}
			if score > most {
				best, most = r.Cells, score
			}
		}
	}
	return best
}
