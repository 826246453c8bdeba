package table

import (
	"archive/zip"
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"
)

var (
	rowNumber  = regexp.MustCompile(`\sr\s*=\s*["'](\d+)["']`)
	sharedType = [][]byte{[]byte(`t="s"`), []byte(`t='s'`)}
)

// sheetMeasure counts a sheet's rows and the text of its cells. It searches bytes, at a small part of the cost of
// decoding XML. What it overlooks, reading the sheet still finds.
type sheetMeasure struct {
	*workbook
	rowTag    []byte // the latest
	rowTags   int
	rows      int  // with text
	counted   bool // the current row
	isShared  bool // the current cell
	cellBytes int
}

// checkLimits finds too many rows or an oversized cell before any row is read.
func (b *workbook) checkLimits(part *zip.File) error {
	r, err := part.Open()
	if err != nil {
		return err
	}
	defer func() { _ = r.Close() }() // read-only
	m := sheetMeasure{workbook: b}
	for tags := bufio.NewReaderSize(r, maxTokenBytes); ; {
		piece, err := tags.ReadSlice('<')
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return err
		}
		if err := m.take(piece); err != nil {
			return err
		}
	}
}

// take is given a tag without its first character, and the text behind it.
func (m *sheetMeasure) take(piece []byte) error {
	tag, text, _ := bytes.Cut(piece, []byte(">"))
	name := tag
	if end := bytes.IndexAny(tag, " \t\r\n/"); end >= 0 {
		name = tag[:end]
	}
	switch string(name[bytes.IndexByte(name, ':')+1:]) {
	case "row":
		m.rowTag, m.counted = append(m.rowTag[:0], tag...), false
		m.rowTags++
	case "c":
		m.isShared, m.cellBytes = bytes.Contains(tag, sharedType[0]) || bytes.Contains(tag, sharedType[1]), 0
	case "v", "t":
		m.cellBytes += len(piece)
		return m.addText(strings.TrimSuffix(string(text), "<"))
	}
	return nil
}

func (m *sheetMeasure) addText(text string) error {
	if m.cellBytes >= maxTokenBytes || m.isShared && text == m.shared.oversized && text != "" {
		return &LongRowError{Line: m.line()}
	}
	if m.isShared {
		text, _ = m.shared.text(text)
	}
	if m.counted || strings.TrimSpace(text) == "" {
		return nil
	}
	if m.rows > m.limits.Rows {
		return ErrSize
	}
	m.rows, m.counted = m.rows+1, true
	return nil
}

func (m *sheetMeasure) line() int {
	number := rowNumber.FindSubmatch(m.rowTag)
	if number == nil { // optional
		return m.rowTags
	}
	line, _ := strconv.Atoi(string(number[1])) // digits
	return line
}
