package table

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// layout is what excelize's row iterator does not report about a sheet.
type layout struct {
	numbers map[int][mostColumns]numberKind // by line
	merged  []string                        // ranges such as A3:A5
}

// scanLayout also rejects a damaged sheet, at which the iterator would stop without an error.
func scanLayout(part *zip.File, kinds []numberKind, maxRows int) (*layout, error) {
	r, err := part.Open()
	if err != nil {
		return nil, err
	}
	defer func() { _ = r.Close() }() // read-only
	l := &layout{numbers: map[int][mostColumns]numberKind{}}
	var line, column int
	var kind numberKind
	for d := xml.NewDecoder(r); len(l.numbers) <= maxRows+1; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return l, nil
		}
		if err != nil {
			return nil, err
		}
		switch e, _ := token.(xml.StartElement); e.Name.Local {
		case "row":
			n, _ := strconv.Atoi(attribute(e, "r")) // optional
			if n != 0 && n <= line {
				return nil, errors.New("rows out of order") // the iterator would join them
			}
			line, column = cmp.Or(n, line+1), 0
		case "c":
			column++
			if at, _, err := excelize.CellNameToCoordinates(attribute(e, "r")); err == nil {
				if at < column {
					return nil, errors.New("cells out of order") // the iterator would shift them
				}
				column = at
			}
			kind = kindOfCell(e, kinds)
		case "v":
			if kind != notNumber && column >= 1 && column <= mostColumns {
				row := l.numbers[line]
				row[column-1] = kind
				l.numbers[line] = row
			}
		case "mergeCell":
			l.merged = append(l.merged, attribute(e, "ref"))
		}
	}
	return nil, ErrSize
}

func kindOfCell(e xml.StartElement, kinds []numberKind) numberKind {
	style, _ := strconv.Atoi(attribute(e, "s")) // optional
	switch {
	case cmp.Or(attribute(e, "t"), "n") != "n":
		return notNumber
	case style >= 0 && style < len(kinds):
		return kinds[style]
	}
	return plainNumber
}

func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// spread repeats a vertically merged cell, such as a family's household number, in each of its rows.
func spread(rows []Row, area string) {
	from, to, _ := strings.Cut(area, ":")
	column, first, errFrom := excelize.CellNameToCoordinates(from)
	_, last, errTo := excelize.CellNameToCoordinates(to)
	column--
	at, there := slices.BinarySearchFunc(rows, first, func(r Row, line int) int { return r.Line - line })
	if errFrom != nil || errTo != nil || !there || rows[at].Cell(column) == "" {
		return
	}
	text := rows[at].Cell(column)
	for at++; at < len(rows) && rows[at].Line <= last; at++ {
		r := &rows[at]
		for len(r.Cells) <= column {
			r.Cells = append(r.Cells, "")
		}
		r.Cells[column] = cmp.Or(r.Cells[column], text)
	}
}
