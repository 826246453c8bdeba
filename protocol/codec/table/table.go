// Package table reads the tables that people keep in spreadsheets: .xlsx, or text with commas,
// semicolons or tabs between, in an encoding that package charset reads.
package table

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Why a file gives no table.
var (
	ErrFormat = errors.New("table: neither .xlsx nor text with separators")
	ErrNamed  = errors.New("table: an .xls or password-protected workbook, a web page or another document")
	ErrSize   = errors.New("table: too many rows")
	ErrEmpty  = errors.New("table: nothing below the headings")

	// These match ErrSize. The same table may be read when it is saved as CSV.
	ErrUnpacked   = fmt.Errorf("%w or cells: the workbook unpacks to more than its limit", ErrSize)
	ErrSharedText = fmt.Errorf("%w or cells: the workbook's distinct texts exceed their limit", ErrSize)
)

// LongRowError reports a row with over a megabyte of text, usually in one cell. It matches ErrFormat.
type LongRowError struct{ Line int }

func (e *LongRowError) Error() string { return fmt.Sprintf("table: line %d has too much text", e.Line) }
func (e *LongRowError) Unwrap() error { return ErrFormat }

const (
	// MostRows is how many rows a table may have below its headings.
	MostRows = 20_000
	// MaxUnpacked is how many bytes a workbook may unpack to for Read, which holds all its rows.
	MaxUnpacked = 64 << 20
	// MaxSharedText bounds the bytes of a workbook's distinct texts, which even Scan has to hold.
	MaxSharedText = 64 << 20

	maxColumns = 64
)

// Limits bound the work of Scan.
type Limits struct {
	Rows     int // of one sheet, below its headings
	Columns  int // what stands further to the right is not read
	Unpacked int // bytes of a workbook
}

// ReadLimits are those of Read.
var ReadLimits = Limits{Rows: MostRows, Columns: maxColumns, Unpacked: MaxUnpacked}

// Sheet is one table of a file. Text has one, without a name.
type Sheet struct {
	Name string
	Rows []Row
}

// Read gives the tables with their cells trimmed, the headings first. Rows without any text are left out but
// counted: Line says where a row stands in the file. So are tables that people hid, or that have nothing below the headings.
func Read(raw []byte) ([]Sheet, error) { return ReadUpTo(raw, MostRows) }

// ReadUpTo is Read with another limit than MostRows.
func ReadUpTo(raw []byte, maxRows int) ([]Sheet, error) {
	var sheets []Sheet
	limits := ReadLimits
	limits.Rows = maxRows
	err := Scan(raw, limits, func(name string, r Row) {
		if len(sheets) == 0 || sheets[len(sheets)-1].Name != name {
			sheets = append(sheets, Sheet{Name: name})
		}
		last := &sheets[len(sheets)-1]
		last.Rows = append(last.Rows, r)
	})
	if err != nil {
		return nil, err
	}
	if sheets = slices.DeleteFunc(sheets, func(s Sheet) bool { return len(s.Rows) < 2 }); len(sheets) == 0 {
		return nil, ErrEmpty
	}
	return sheets, nil
}

// Scan hands visit the rows that Read would give, with their sheet's name, and keeps none. It finds too many rows, or an
// oversized one, before the first visit. After another error the rows so far are only a part of the file.
func Scan(raw []byte, limits Limits, visit func(sheet string, r Row)) error {
	switch head := bytes.ToLower(bytes.TrimSpace(bytes.TrimPrefix(raw[:min(len(raw), 512)], []byte("\ufeff")))); {
	case bytes.HasPrefix(raw, []byte("PK\x03\x04")):
		return scanWorkbook(raw, limits, visit)
	// The Go libraries for .xls are unmaintained or under the GPL, so the user is told to save it as .xlsx.
	case bytes.HasPrefix(raw, []byte("\xd0\xcf\x11\xe0")), bytes.HasPrefix(head, []byte("<")):
		return ErrNamed
	}
	return scanText(raw, limits, visit)
}

// Row is one line of a table.
type Row struct {
	Line   int // from 1, as the spreadsheet counts
	Cells  []string
	Hidden bool // by a filter, by hand, or by a height of zero

	// Marks of a workbook, which people use to say that a row does not count. See Refusal and Marks.
	struck      bool     // some of its text is struck through
	commented   bool     // a cell has a comment
	conditional bool     // its sheet has a conditional format
	colours     []string // opaque names of its fills and font colours, other than white and black

	yearAsDate string // the name of a date cell that holds only a year, such as C5
}

// Cell is the text of a column, "" beyond the last.
func (r *Row) Cell(n int) string {
	if n < 0 || n >= len(r.Cells) {
		return ""
	}
	return r.Cells[n]
}

// rowSink trims and counts the rows of one sheet.
type rowSink struct {
	sheet  string
	limits Limits
	visit  func(string, Row) // nil: it only counts
	rows   int
	marks  Row // of the current row
}

func (s *rowSink) add(line int, cells []string) error {
	empty := true
	for i := range cells {
		cells[i] = strings.TrimSpace(strings.ReplaceAll(cells[i], "\u00a0", " "))
		empty = empty && cells[i] == ""
	}
	if empty {
		return nil
	}
	if s.rows > s.limits.Rows {
		return ErrSize
	}
	s.rows++
	if s.visit == nil {
		return nil
	}
	row := s.marks
	row.Line, row.Cells = line, slices.Clone(cells)
	s.visit(s.sheet, row)
	return nil
}
