package list

import (
	"bytes"
	"fmt"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/table"
)

// Sheet writes one sheet of a workbook, and returns its rows for the last sheet, which states filters and totals.
type Sheet func(*care.Look, *table.Writer) (notes [][]any, err error)

// Export has the view answer with a workbook, in Chinese. Rows are compressed as they are read. The file leaves only
// once it is whole, and its export is on record.
func Export(l *care.Look, name string, sheets ...Sheet) error {
	var data bytes.Buffer
	w := table.NewWriter(&data)
	var all [][]any
	for _, sheet := range sheets {
		notes, err := sheet(l, w)
		if err != nil {
			return err
		}
		all = append(all, notes...)
	}
	if len(all) > 0 { // a form has neither filters nor totals
		patient, err := patientOf(l)
		if err != nil {
			return err
		}
		heading := [][]any{{"导出时间", l.Now()}, {"导出站点", care.SiteLabel(l, l.Site())}}
		for _, row := range patient {
			heading = append(heading, []any{row.Key, row.Value})
		}
		if _, err := Plain("条件与合计", append(heading, all...))(l, w); err != nil {
			return err
		}
	}
	if err := w.Close(); err != nil {
		return fmt.Errorf("export a list: %w", err)
	}
	l.Download(care.File{Name: name + ".xlsx", Type: table.Type, Data: data.Bytes()})
	return nil
}

// Plain is a sheet that is no list, such as a report's notes. Its values are those of a Column.
func Plain(name string, rows [][]any) Sheet {
	return func(_ *care.Look, w *table.Writer) ([][]any, error) {
		w.Sheet(name)
		for _, row := range rows {
			w.Row(typed(row))
		}
		return nil, nil
	}
}

// SheetOf is a list as one sheet of several. It holds headings and rows alone, so that its columns can be summed.
func SheetOf[T any](s List[T], q Query) Sheet {
	return untypedList(&s).sheet(q)
}

func (s *untyped) sheet(q Query) Sheet {
	return func(l *care.Look, w *table.Writer) (notes [][]any, _ error) {
		write := func(_ any, values []any) {
			var row []any
			for i, c := range s.Columns {
				if !c.PageOnly {
					row = append(row, values[i])
				}
			}
			w.Row(typed(row))
		}
		var labels []any
		for _, c := range s.Columns {
			labels = append(labels, Word(c.Label))
		}
		w.Sheet(chinese(s.Title))
		write(nil, labels)
		sum, err := s.scan(l, q.Search, window{to: maxExamined, whole: true}, write)
		notes = [][]any{nil, {Word(s.Title)}}
		for _, warning := range s.Warnings {
			notes = append(notes, []any{Word(warning.Title), warning.Text})
		}
		for _, f := range s.controls(q, sum).Fields {
			if f.Value != "" {
				notes = append(notes, []any{Word(f.Label), Word(f.Chosen())})
			}
		}
		for label, value := range s.totalled(sum) {
			notes = append(notes, []any{Word(label), value})
		}
		return notes, err
	}
}

// typed keeps numbers as numbers, and makes text of the rest.
func typed(values []any) (out []any) {
	for _, value := range values {
		switch v := value.(type) {
		case care.Fen:
			out = append(out, float64(v)/100)
		case int, float64, table.Percent:
			out = append(out, v)
		default:
			out = append(out, text(v))
		}
	}
	return out
}
