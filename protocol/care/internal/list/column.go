package list

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/internal/drugsearch"
)

// Column declares one column.
type Column[T any] struct {
	Label string
	// Value gives a string, which is shown as recorded; a Word; an int, float64, care.Fen or table.Percent; a time.Time;
	// a screen.Mark or a pointer to one; a screen.Cell; or nil. A column without it numbers the rows.
	Value func(*T) any
	Link  func(*T) string // may be nil, or give ""
	Total bool            // sums int or care.Fen values

	Numeric  bool   // aligns numbers that have no total
	Under    string // the Label of the column in whose cell the page shows it; the workbook gives it its own
	PageOnly bool   // buttons, or what must not leave in a file; as the last column it is not printed either
	Medicine bool   // a generic name, which a search also finds by its common and brand names
}

// Word is a label or a coded value, which pages translate.
type Word string

// Lines is a cell with one line for each item.
func Lines[T any](items []T, line func(T) screen.Cell) (c screen.Cell) {
	for i, item := range items {
		if i == 0 {
			c = line(item)
		} else {
			c.More = append(c.More, line(item))
		}
	}
	return c
}

// totals are of the rows that match.
type totals struct {
	rows    int
	columns []any
	partial bool // the scan ended early
}

// values are nil for a row that Keep rejects.
func (s *untyped) values(row any, number int) ([]any, error) {
	if s.Fill != nil {
		if err := s.Fill(row); err != nil {
			return nil, err
		}
	}
	if s.Keep != nil && !s.Keep(row) {
		return nil, nil
	}
	return s.cells(row, number), nil
}

func (s *untyped) cells(row any, number int) []any {
	values := make([]any, len(s.Columns))
	for i, c := range s.Columns {
		if values[i] = number; c.Value != nil {
			values[i] = c.Value(row)
		}
	}
	return values
}

func (s *untyped) add(sum *totals, values []any) {
	for i, value := range values {
		switch v := value.(type) {
		case int:
			before, _ := sum.columns[i].(int)
			sum.columns[i] = before + v
		case care.Fen:
			before, _ := sum.columns[i].(care.Fen)
			sum.columns[i] = before + v
		}
	}
}

// totalled yields the number of rows, and then each total, with their labels.
func (s *untyped) totalled(sum totals) iter.Seq2[string, any] {
	return func(yield func(string, any) bool) {
		more := yield("记录数", sum.rows)
		for i, c := range s.Columns {
			if more && c.Total && sum.columns[i] != nil {
				more = yield(c.Label, sum.columns[i])
			}
		}
	}
}

// maxSpelled is the length of the longest cell that is also found by its pinyin: a person's or a medicine's name.
const maxSpelled = 16

// matches reports whether each word stands in some cell. It sees only what the page shows, so a search cannot reveal
// what is masked.
func (s *untyped) matches(values []any, words map[string]*drugsearch.Query) bool {
	for word, drug := range words {
		found, spelled := false, strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == ""
		for i, value := range values {
			if found || s.Columns[i].Value == nil {
				continue
			}
			shown := text(value)
			byPinyin := spelled && utf8.RuneCountInString(shown) <= maxSpelled && pinyin.Matches(shown, word)
			found = byPinyin || strings.Contains(strings.ToLower(strings.ReplaceAll(normal.Text(shown), " ", "")), word)
			if !found && s.Columns[i].Medicine {
				found = drug.Match(drugsearch.Product{Generic: cell(value).Text}, false).Found()
			}
		}
		if !found {
			return false
		}
	}
	return true
}

func (s *untyped) headings() (out []screen.Column) {
	for _, c := range s.Columns {
		if c.Under == "" {
			out = append(out, screen.Column{Label: c.Label, Numeric: c.Numeric || c.Total || strings.Contains(c.Label, "（元）")})
		}
	}
	return out
}

func (s *untyped) row(row any, values []any) screen.Row {
	headings := s.headings()
	cells, next := make([]screen.Cell, len(headings)), 0
	for i, c := range s.Columns {
		made := cell(values[i])
		if c.Link != nil {
			made.Href = c.Link(row)
		}
		if c.Under == "" {
			made.More = slices.Concat(made.More, cells[next].More)
			cells[next], next = made, next+1
		} else if text(made) != "" {
			above := &cells[slices.IndexFunc(headings, func(h screen.Column) bool { return h.Label == c.Under })]
			made.Label = c.Label
			above.More = append(above.More, made)
		}
	}
	return screen.Row{Cells: cells}
}

func cell(value any) screen.Cell {
	switch v := value.(type) {
	case nil:
		return screen.Cell{}
	case screen.Cell:
		return v
	case Word:
		return screen.Cell{Text: string(v)}
	case screen.Mark:
		return screen.Cell{Mark: &v}
	case *screen.Mark:
		return screen.Cell{Mark: v}
	case care.Fen:
		return screen.Cell{Text: v.Signed()}
	case table.Percent:
		return screen.Cell{Text: fmt.Sprintf("%.1f%%", v)}
	case time.Time:
		if v.IsZero() {
			return screen.Cell{}
		}
		return screen.Cell{Text: screen.Stamp(v)}
	}
	return screen.Cell{Text: fmt.Sprint(value), Recorded: true}
}

// text is a value as the Chinese page reads.
func text(value any) string {
	c := cell(value)
	parts := []string{c.Text, c.Note}
	if !c.Recorded {
		parts[0] = chinese(c.Text)
	}
	if !c.NoteRecorded {
		parts[1] = chinese(c.Note)
	}
	if c.Mark != nil {
		parts = append(parts, chinese(c.Mark.Text))
	}
	for _, more := range c.More {
		parts = append(parts, text(more))
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " ")
}

// chinese drops the hint with which a dictionary key tells two meanings apart.
func chinese(key string) string {
	shown, _, _ := strings.Cut(key, "||")
	return shown
}
