package table

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/xuri/excelize/v2"
)

// TypedSheet is a sheet to calculate with, its headings first. A cell is a string, a number or a Percent.
type TypedSheet struct {
	Name string
	Rows [][]any
}

// Percent is a cell from 0 to 100. It is stored as a fraction and shown as a percentage.
type Percent float64

// EncodeTyped makes a workbook whose first rows and columns are frozen. A string never becomes a formula.
func EncodeTyped(sheets ...TypedSheet) ([]byte, error) {
	f := excelize.NewFile()
	var err error
	for n, s := range sheets {
		if n == 0 {
			err = f.SetSheetName(f.GetSheetName(0), s.Name)
		}
		err = cmp.Or(err, s.write(f))
	}
	var out bytes.Buffer
	if err = cmp.Or(err, f.Write(&out), f.Close()); err != nil {
		return nil, fmt.Errorf("write workbook: %w", err)
	}
	return out.Bytes(), nil
}

func (s TypedSheet) write(f *excelize.File) error {
	format, width := "0.0%", 1
	percent, percentErr := f.NewStyle(&excelize.Style{CustomNumFmt: &format})
	text, textErr := f.NewStyle(&excelize.Style{NumFmt: textFormat})
	_, err := f.NewSheet(s.Name)
	for y, row := range s.Rows {
		width = max(width, len(row))
		for x, value := range row {
			cell, style := fmt.Sprint(ColumnName(x), y+1), 0
			switch v := value.(type) {
			case Percent:
				value, style = float64(v)/100, percent
			case string:
				style = text
			}
			err = cmp.Or(err, f.SetCellValue(s.Name, cell, value), f.SetCellStyle(s.Name, cell, cell, style))
		}
	}
	panes := excelize.Panes{Freeze: true, XSplit: 1, YSplit: 1, TopLeftCell: "B2", ActivePane: "bottomRight"}
	return cmp.Or(percentErr, textErr, err, f.SetColWidth(s.Name, "A", ColumnName(width-1), 20), f.SetPanes(s.Name, &panes))
}
