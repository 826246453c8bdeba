package tables

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"

	"xiangyi/cloud/export/internal/ordered"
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

func (t table[R]) open(create createFunc) (*output, error) {
	f, err := createCSV(t.describe(), create)
	if err != nil {
		return nil, err
	}
	prepare := func(s *snapshot, then func(ordered.Step)) error {
		return t.rows.each(s, func(row *R) error {
			record := encodeRecord(t.cells(row))
			then(func() error { return f.add(record) })
			return nil
		})
	}
	return &output{file: f.File, index: t.rows.index, prepare: prepare, close: f.close}, nil
}

// csvFile is a table's open file.
type csvFile struct {
	Table
	file io.Closer
	out  *bufio.Writer
}

func createCSV(t Table, create createFunc) (*csvFile, error) {
	file, err := create(t.File)
	if err != nil {
		return nil, fmt.Errorf("create %s: %w", t.File, err)
	}
	f := &csvFile{Table: t, file: file, out: bufio.NewWriter(file)}
	var heading []cell
	for _, c := range t.Columns {
		heading = append(heading, cell{value: c.Name})
	}
	_, _ = f.out.Write(encodeRecord(heading)) // a bufio.Writer repeats its error
	return f, nil
}

func (f *csvFile) add(record []byte) error {
	f.Rows++
	f.endMarker = f.endMarker || bytes.Contains(record, []byte("\n\\."))
	if _, err := f.out.Write(record); err != nil {
		return fmt.Errorf("write %s: %w", f.File, err)
	}
	return nil
}

func (f *csvFile) close() ([]Table, error) {
	if err := errors.Join(f.out.Flush(), f.file.Close()); err != nil {
		return nil, fmt.Errorf("close %s: %w", f.File, err)
	}
	return []Table{f.Table}, nil
}

// quoting also replaces NUL, which PostgreSQL refuses and at which sqlite3 cuts a text.
var quoting = strings.NewReplacer(`"`, `""`, "\x00", "␀")

// encodeRecord makes one RFC 4180 record. encoding/csv cannot: with CR LF line ends it rewrites those within a text.
func encodeRecord(cells []cell) []byte {
	record := make([]byte, 0, 16*len(cells))
	for i, c := range cells {
		if i > 0 {
			record = append(record, ',')
		}
		if c.Type == typeText && c.value != "" {
			c.value = `"` + quoting.Replace(strings.ToValidUTF8(c.value, "\uFFFD")) + `"`
		}
		record = append(record, c.value...)
	}
	return append(record, "\r\n"...)
}
