package tables

import (
	"bufio"
	"io"
	"strings"
)

// table declares a table whose rows are values of R.
type table[R any] struct {
	name    string
	key     string // see Table.Key
	meaning string
	filter  string // see Table.Filter
	rows    source[R]
	cells   func(*R) []cell // also called on the zero R, for the columns
}

// source passes each row to emit, and stops at the first error.
type source[R any] func(s *snapshot, emit func(*R) error) error

// notInError is the filter of most clinical tables.
const notInError = "NOT entered_in_error"

func (t table[R]) describe() Table {
	// A spreadsheet opens .csv on a double click, and would run a text that begins with = as a formula.
	out := Table{File: "tables/" + t.name + ".txt", Name: t.name, Key: t.key, Meaning: t.meaning, Filter: t.filter}
	for _, c := range t.cells(new(R)) {
		out.Columns = append(out.Columns, c.Column)
	}
	return out
}

func (t table[R]) write(s *snapshot, create createFunc) (Table, error) {
	out := t.describe()
	err := writeFile(create, out.File, func(file io.Writer) error {
		w := bufio.NewWriter(file)
		var heading []cell
		for _, c := range out.Columns {
			heading = append(heading, cell{value: c.Name})
		}
		if err := out.writeRecord(w, heading); err != nil {
			return err
		}
		err := t.rows(s, func(row *R) error {
			out.Rows++
			return out.writeRecord(w, t.cells(row))
		})
		if err != nil {
			return err
		}
		return w.Flush()
	})
	return out, err
}

// quoting also replaces NUL, which PostgreSQL refuses and at which sqlite3 cuts a text.
var quoting = strings.NewReplacer(`"`, `""`, "\x00", "␀")

// writeRecord writes one RFC 4180 record. encoding/csv cannot: with CR LF line ends it rewrites those within a text.
func (t *Table) writeRecord(w *bufio.Writer, cells []cell) error {
	record := w.AvailableBuffer()
	for i, c := range cells {
		if i > 0 {
			record = append(record, ',')
		}
		if c.Type == typeText && c.value != "" {
			t.endMarker = t.endMarker || strings.Contains(c.value, "\n\\.")
			c.value = `"` + quoting.Replace(strings.ToValidUTF8(c.value, "\uFFFD")) + `"`
		}
		record = append(record, c.value...)
	}
	_, err := w.Write(append(record, "\r\n"...))
	return err
}
