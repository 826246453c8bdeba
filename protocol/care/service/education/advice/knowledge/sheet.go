package knowledge

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/table"
)

// WriteSheet makes a workbook that ReadSheet reads. Its last column, which is not read back, has each ID's provenance.
func WriteSheet(articles []*Article, provenance map[string]string) ([]byte, error) {
	rows := make([]table.Row, len(articles)+1)
	for _, c := range new(Article).Columns() {
		rows[0].Cells = append(rows[0].Cells, c.Label)
	}
	rows[0].Cells = append(rows[0].Cells, "版本")
	for i, a := range articles {
		for _, c := range a.Columns() {
			rows[i+1].Cells = append(rows[i+1].Cells, *c.Value)
		}
		rows[i+1].Cells = append(rows[i+1].Cells, provenance[a.ID])
	}
	return table.Encode(table.Sheet{Name: "健康知识库", Rows: rows})
}

func badFile(words string, args ...any) error {
	return protocol.Refuse("bad-file", words, args...).OnField("file")
}

// ReadSheet reads the articles of every sheet of an .xlsx or CSV file. One faulty or marked row refuses the file.
func ReadSheet(raw []byte) (out []Article, err error) {
	sheets, err := table.Read(raw)
	if errors.Is(err, table.ErrEmpty) {
		return nil, badFile("读不出文章，请用导出的表格填写，存为 .xlsx 或 CSV")
	}
	if err != nil {
		why := table.Explain(err, table.ReadLimits)
		return nil, badFile(why.Words, why.Args...)
	}
	seen := map[string]bool{}
	for _, s := range sheets {
		at, body, err := readHeader(s)
		if err != nil {
			return nil, err
		}
		if no := cmp.Or(s.Refusal(), s.Warning()); no != nil {
			return nil, no.OnField("file")
		}
		marked := table.Warnings(body)
		for _, row := range body {
			if no := cmp.Or(row.Refusal(), marked[row.Line]); no != nil {
				return nil, badFile("单元格 %s：%s", strings.TrimSpace(fmt.Sprintf("%s A%d", s.Name, row.Line)), no.Words)
			}
			var a Article
			for _, c := range a.Columns() {
				if i, ok := at[c.Name]; ok {
					*c.Value = row.Cell(i)
				}
			}
			r := a.Normalize()
			if r == nil && seen[a.ID] {
				r = protocol.Refuse("bad-article", "编号和前面的文章重复").OnField("id")
			}
			if r != nil {
				cell := strings.TrimSpace(fmt.Sprintf("%s %s%d", s.Name, table.ColumnName(at[r.Field]), row.Line))
				return nil, badFile("单元格 %s：%s", cell, fmt.Sprintf(r.Words, r.Args...))
			}
			seen[a.ID], out = true, append(out, a)
		}
	}
	return out, nil
}

// readHeader maps field names to column numbers, and gives the rows of articles.
func readHeader(s table.Sheet) (map[string]int, []table.Row, error) {
	columns := new(Article).Columns()
	var fields []table.Field
	for _, c := range columns {
		fields = append(fields, table.Field{Required: !c.Optional, Fit: func(h table.Heading) int {
			if h.Is(c.Label, c.Name) {
				return 1
			}
			return 0
		}})
	}
	h, at := table.FindHeader(s.Rows, fields), map[string]int{}
	for i, c := range columns {
		switch found := h.Columns[i]; {
		case len(found) == 1:
			at[c.Name] = found[0]
		case len(found) > 1 || !c.Optional:
			return nil, nil, badFile("表格 %s 要有一列“%s”，而且只能有一列", s.Name, c.Label)
		}
	}
	body, _ := table.Body(s.Rows, h.Row)
	return at, body, nil
}
