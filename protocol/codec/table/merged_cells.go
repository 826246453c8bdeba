package table

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"regexp"
	"slices"

	"github.com/xuri/excelize/v2"
)

const maxMerged = 2 << 20

var (
	mergeCellTag = regexp.MustCompile(`^(?:\w+:)?mergeCell\s+ref\s*=\s*["'](\w+):(\w+)["']`)
	conditionTag = regexp.MustCompile(`^(?:\w+:)?cfRule\s`)
)

// mergedRange is a cell that spans several lines.
type mergedRange struct{ column, first, last int32 }

// mergedCells repeats a vertically merged cell, such as a family's household number, in each of its rows.
type mergedCells struct {
	ahead []mergedRange // by first line
	open  map[int]openRange
}

type openRange struct {
	last int
	text string
}

// trailer is what a sheet's XML says about its rows after the last of them.
type trailer struct {
	merged      mergedCells
	conditional bool // it has a conditional format
}

// readTrailer makes a pass of its own. Searching bytes costs a small part of decoding XML.
func readTrailer(part *zip.File, columns int) (trailer, error) {
	t := trailer{merged: mergedCells{open: map[int]openRange{}}}
	r, err := part.Open()
	if err != nil {
		return t, err
	}
	defer func() { _ = r.Close() }() // read-only
	for tags := bufio.NewReader(r); len(t.merged.ahead) <= maxMerged; {
		tag, err := tags.ReadSlice('<')
		if errors.Is(err, io.EOF) {
			slices.SortFunc(t.merged.ahead, func(a, b mergedRange) int { return cmp.Compare(a.first, b.first) })
			return t, nil
		}
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return t, err
		}
		if bytes.Contains(tag, []byte("mergeCell")) {
			t.merged.add(mergeCellTag.FindSubmatch(tag), columns)
		}
		if bytes.Contains(tag, []byte("cfRule")) && conditionTag.Match(tag) {
			t.conditional = true
		}
	}
	return t, errXMLSize
}

func (m *mergedCells) add(corners [][]byte, columns int) {
	if corners == nil {
		return
	}
	column, first, errFrom := excelize.CellNameToCoordinates(string(corners[1]))
	_, last, errTo := excelize.CellNameToCoordinates(string(corners[2]))
	if errFrom == nil && errTo == nil && last > first && column <= columns {
		m.ahead = append(m.ahead, mergedRange{int32(column - 1), int32(first), int32(last)})
	}
}

// spread fills a row's merged cells, except in the columns of counts. Lines must come in order.
func (m *mergedCells) spread(line int, cells []string, counts map[int]bool) []string {
	row := Row{Cells: cells}
	for ; len(m.ahead) > 0 && int(m.ahead[0].first) <= line; m.ahead = m.ahead[1:] {
		r := m.ahead[0]
		if counts[int(r.column)] {
			continue
		}
		if text := row.Cell(int(r.column)); int(r.first) == line && text != "" {
			m.open[int(r.column)] = openRange{int(r.last), text}
		}
	}
	for column, r := range m.open {
		if r.last < line {
			delete(m.open, column)
			continue
		}
		for len(cells) <= column {
			cells = append(cells, "")
		}
		cells[column] = cmp.Or(cells[column], r.text)
	}
	return cells
}
