package tables

import (
	"fmt"
	"io"

	"xiangyi/cloud/export/internal/ordered"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/people/bulkimport"
	xlsx "xiangyi/protocol/codec/table"
)

// sizeMargin covers what the compressor still holds, one more resident, and the parts that end a workbook.
const sizeMargin = 1 << 20

// workbooks writes one sheet's rows into as many files as the importer's limits require.
type workbooks struct {
	sheet    *bulkimport.ExportSheet
	create   createFunc
	maxRows  int // with the heading
	maxBytes int64

	written []Table
	file    countedFile
	book    *xlsx.Writer // nil between files
}

type countedFile struct {
	io.WriteCloser
	bytes int64
}

func (f *countedFile) Write(p []byte) (int, error) {
	n, err := f.WriteCloser.Write(p)
	f.bytes += int64(n)
	return n, err
}

func openWorkbooks(r protocol.Reader, create createFunc) (outputs []*output, _ error) {
	sheets, err := bulkimport.ExportSheets(r)
	if err != nil {
		return nil, err
	}
	for _, sheet := range sheets {
		w := &workbooks{sheet: &sheet, create: create, maxRows: bulkimport.MaxCountyRows, maxBytes: bulkimport.MaxCountyBytes - sizeMargin}
		outputs = append(outputs, &output{file: "import/" + sheet.Name, index: people.index, prepare: w.prepare, close: w.close})
	}
	return outputs, nil
}

func (w *workbooks) prepare(s *snapshot, then func(ordered.Step)) error {
	return people.each(s, func(p *resident) error {
		if p.inError {
			return nil
		}
		rows, err := w.sheet.Rows(s.chart, p.filedAs, &p.Person)
		if err != nil {
			return err
		}
		then(func() error { return w.add(rows) })
		return nil
	})
}

func (w *workbooks) close() ([]Table, error) { return w.written, w.end() }

// add writes one resident's rows.
func (w *workbooks) add(rows [][]string) error {
	for i, row := range rows {
		residentFull := i > 0 && i%bulkimport.MaxRowsOfResident == 0
		if w.book == nil || residentFull || w.full() {
			if err := w.next(); err != nil {
				return err
			}
		}
		w.row(row)
		w.last().Rows++
	}
	return nil
}

func (w *workbooks) last() *Table { return &w.written[len(w.written)-1] }

func (w *workbooks) full() bool { return 1+w.last().Rows >= w.maxRows || w.file.bytes >= w.maxBytes }

func (w *workbooks) row(texts []string) {
	cells := make([]any, len(texts))
	for i, text := range texts {
		if text != "" {
			cells[i] = text
		}
	}
	w.book.Row(cells)
}

func (w *workbooks) next() error {
	if err := w.end(); err != nil {
		return err
	}
	name := fmt.Sprintf("import/%s-%d.xlsx", w.sheet.Name, len(w.written)+1)
	file, err := w.create(name)
	if err != nil {
		return fmt.Errorf("create %s: %w", name, err)
	}
	w.written = append(w.written, Table{File: name, Meaning: "A workbook for another county's import " + w.sheet.Title + "."})
	w.file = countedFile{WriteCloser: file}
	w.book = xlsx.NewWriter(&w.file)
	w.book.Sheet(w.sheet.Title)
	var heading []string
	for i := range w.sheet.Columns {
		heading = append(heading, w.sheet.Columns[i].Head)
	}
	w.row(heading)
	return nil
}

// end finishes the open file, if there is one.
func (w *workbooks) end() error {
	book := w.book
	if book == nil {
		return nil
	}
	w.book = nil
	if err := book.Close(); err != nil {
		_ = w.file.Close() // the first error says more
		return fmt.Errorf("write %s: %w", w.last().File, err)
	}
	if err := w.file.Close(); err != nil {
		return fmt.Errorf("close %s: %w", w.last().File, err)
	}
	return nil
}
