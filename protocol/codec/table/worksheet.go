package table

import (
	"cmp"
	"encoding/xml"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// Two kinds of column are read by their heading. A count that is merged over several rows is their total, so it is not
// repeated in each. A batch number is compared with the pack's, so it keeps the zeros of its number format.
var (
	countHeading = Named(`(入库|库存|期初|实收|拆零)?数量|盒数|库存`)
	batchHeading = Named(`.*批号`)
)

// minRowHeight, in points, is the least at which a row can be seen.
const minRowHeight = 1

// maxColours bounds the memory of a row.
const maxColours = 16

// worksheet turns a sheet's XML tokens into rows.
type worksheet struct {
	*workbook
	trailer
	sink      *rowSink
	commented map[int]bool // by line

	counts, batches map[int]bool // by column, from 0

	line, column  int // from 1
	cells         []string
	kind          numberKind
	format        numberFormat
	style         cellMarks
	cellType      string
	isFormula     bool
	value, inline cellText // some programs write both
}

func (b *workbook) scanSheet(part string, sink *rowSink) error {
	after, err := readTrailer(b.parts[part], b.limits.Columns)
	if err != nil {
		return err
	}
	s := &worksheet{workbook: b, sink: sink, trailer: after, counts: map[int]bool{}, batches: map[int]bool{}}
	s.commented, err = b.parts.commentedLines(part)
	if err != nil {
		return err
	}
	return b.parts.stream(part, s.take)
}

func (s *worksheet) take(token xml.Token) error {
	switch e := token.(type) {
	case xml.StartElement:
		switch e.Name.Local {
		case "row":
			return s.startRow(e)
		case "c":
			return s.startCell(e)
		case "f":
			s.isFormula = true
		}
	case xml.EndElement:
		switch e.Name.Local {
		case "row":
			return s.endRow()
		case "c":
			return s.endCell()
		}
	}
	if err := s.value.take(token); err != nil {
		return err
	}
	return s.inline.take(token)
}

func (s *worksheet) startRow(e xml.StartElement) error {
	n, _ := strconv.Atoi(attribute(e, "r")) // optional
	if n != 0 && n <= s.line {
		return errors.New("rows out of order")
	}
	s.line, s.column, s.cells = cmp.Or(n, s.line+1), 0, s.cells[:0]
	hidden, _ := strconv.ParseBool(attribute(e, "hidden")) // optional
	if height, err := strconv.ParseFloat(cmp.Or(attribute(e, "ht"), "15"), 64); err == nil {
		hidden = hidden || height < minRowHeight
	}
	s.sink.marks = Row{Hidden: hidden, commented: s.commented[s.line], conditional: s.conditional}
	return nil
}

func (s *worksheet) startCell(e xml.StartElement) error {
	s.column++
	if at, _, err := excelize.CellNameToCoordinates(attribute(e, "r")); err == nil { // optional
		if at < s.column {
			return errors.New("cells out of order")
		}
		s.column = at
	}
	s.value, s.inline = cellText{element: "v", bytes: s.value.bytes[:0]}, cellText{element: "t", bytes: s.inline.bytes[:0]}
	s.kind, s.cellType, s.isFormula = kindOfCell(e, s.kinds), attribute(e, "t"), false
	s.format, s.style = s.formats[attribute(e, "s")], s.marks[attribute(e, "s")]
	return nil
}

// notCalculated stands for a formula that was saved without its result, which must not pass for an empty cell.
const notCalculated = "#N/A"

// storedText is the content that the cell's type selects, and whether a run of it is struck through.
func (s *worksheet) storedText() (text string, struck bool) {
	switch value, inline := s.value.flush(), s.inline.flush(); {
	case s.isFormula && !s.value.present && !s.inline.present:
		return notCalculated, false
	case s.cellType == "s":
		return s.shared.text(value)
	case s.cellType == "inlineStr":
		return cmp.Or(inline, value), s.inline.struck
	case s.isFormula && s.kind != notNumber:
		return cmp.Or(value, notCalculated), false
	default:
		return cmp.Or(value, inline), s.inline.struck
	}
}

func (s *worksheet) endCell() error {
	text, struck := s.storedText()
	if s.budget -= len(text) + 1; s.budget < 0 {
		return ErrUnpacked
	}
	inRange := s.column > len(s.cells) && s.column <= s.limits.Columns
	if !inRange {
		return nil
	}
	row := &s.sink.marks
	for _, colour := range s.style.colours {
		if len(row.colours) < maxColours && !slices.Contains(row.colours, colour) {
			row.colours = append(row.colours, colour)
		}
	}
	if strings.TrimSpace(text) == "" {
		return nil
	}
	row.struck = row.struck || struck || s.style.struck
	if s.budget -= s.column - 1 - len(s.cells); s.budget < 0 {
		return ErrUnpacked
	}
	s.cells = append(s.cells, make([]string, s.column-1-len(s.cells))...)
	if s.kind.holdsYear(text) {
		row.yearAsDate, text = ColumnName(s.column-1)+strconv.Itoa(s.line), guessedDate
	}
	// The stored value is read: the displayed one would round a dose of 0.125 to 0.13.
	text = s.kind.format(text, s.from1904)
	if s.kind.isDate() && s.batches[s.column-1] { // 2603-1 is stored as January 2603, and its spelling is lost
		text = guessedDate
	}
	if s.kind == plainNumber && text != notCalculated {
		if s.batches[s.column-1] {
			text = s.format.code(text)
		}
		text = s.format.prefix + text + s.format.suffix
		s.budget -= len(text)
	}
	s.cells = append(s.cells, text)
	return nil
}

func (s *worksheet) endRow() error {
	if len(s.cells) == 0 {
		return nil
	}
	s.cells = s.merged.spread(s.line, s.cells, s.counts)
	if s.sink.rows < headingRows {
		s.noteHeadings()
	}
	return s.sink.add(s.line, s.cells)
}

func (s *worksheet) noteHeadings() {
	for column, cell := range s.cells {
		heading := ReadHeading(cell)
		s.counts[column] = s.counts[column] || countHeading(heading) > 0
		s.batches[column] = s.batches[column] || batchHeading(heading) > 0
	}
}

func kindOfCell(e xml.StartElement, kinds []numberKind) numberKind {
	if cmp.Or(attribute(e, "t"), "n") != "n" {
		return notNumber
	}
	style, _ := strconv.Atoi(attribute(e, "s")) // optional
	if style >= 0 && style < len(kinds) {
		return kinds[style]
	}
	return plainNumber
}
