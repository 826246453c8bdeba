package tables

import (
	"bytes"
	"io"
	"slices"
	"testing"

	"xiangyi/protocol/care/service/people/bulkimport"
	xlsx "xiangyi/protocol/codec/table"
)

type fileInMemory struct{ bytes.Buffer }

func (*fileInMemory) Close() error { return nil }

func TestWorkbooksAreSplitAtTheImportersLimits(t *testing.T) {
	for name, c := range map[string]struct {
		maxRows   int
		residents []int // how many rows each has
		want      []int // rows of each file, with its heading
	}{
		"rows of a file":     {4, []int{2, 2, 3}, []int{4, 4, 2}},
		"rows of a resident": {1000, []int{1, bulkimport.MaxRowsOfResident + 1, 1}, []int{bulkimport.MaxRowsOfResident + 2, 3}},
	} {
		var files []*fileInMemory
		w := workbooks{
			sheet:    &bulkimport.ExportSheet{Table: bulkimport.Table{Title: "居民病史", Columns: []bulkimport.Column{{Head: "内容"}}}},
			maxRows:  c.maxRows,
			maxBytes: bulkimport.MaxCountyBytes,
			create: func(string) (io.WriteCloser, error) {
				files = append(files, &fileInMemory{})
				return files[len(files)-1], nil
			},
		}
		for _, rows := range c.residents {
			if err := w.add(slices.Repeat([][]string{{"=1+1"}}, rows)); err != nil {
				t.Fatal(err)
			}
		}
		if err := w.end(); err != nil {
			t.Fatal(err)
		}
		var got []int
		for _, file := range files {
			sheets, err := xlsx.Read(file.Bytes())
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, len(sheets[0].Rows))
			if text := sheets[0].Rows[1].Cell(0); text != "=1+1" {
				t.Errorf("%s: the cell reads %q", name, text)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the files have %v rows, want %v", name, got, c.want)
		}
	}
}
