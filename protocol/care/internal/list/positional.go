package list

import (
	"iter"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Values is a row that has no type of its own: one value for each column, in their order.
type Values struct {
	Cells  []any
	Person care.ID
}

// Patient is for List.Person.
func (v *Values) Patient() care.ID { return v.Person }

// Positional declares the columns of Values. Those named in totalled are summed.
func Positional(labels []string, totalled ...string) (out []Column[Values]) {
	for i, label := range labels {
		value := func(v *Values) any { return v.Cells[i] }
		out = append(out, Column[Values]{Label: label, Value: value, Total: slices.Contains(totalled, label)})
		out[i].Medicine = label == "药品" || label == "药名"
	}
	return out
}

// Headed is Positional with headings that say more than their label. A Hidden one is of buttons.
func Headed(headings []screen.Column) (out []Column[Values]) {
	for i, h := range headings {
		value := func(v *Values) any { return v.Cells[i] }
		out = append(out, Column[Values]{Label: h.Label, Value: value, Numeric: h.Numeric, PageOnly: h.Hidden})
	}
	return out
}

// Row is the Values of ready cells. person may be empty.
func Row(person care.ID, cells []screen.Cell) Values {
	v := Values{Person: person}
	for _, c := range cells {
		v.Cells = append(v.Cells, c)
	}
	return v
}

// Mapped is Rows for records whose row takes further reads. It leaves out a row without cells.
func Mapped[R any](records iter.Seq2[R, error], row func(R) (Values, error)) iter.Seq2[Values, error] {
	return func(yield func(Values, error) bool) {
		for record, err := range records {
			var made Values
			if err == nil {
				made, err = row(record)
			}
			if err != nil {
				yield(made, err)
				return
			}
			if made.Cells != nil && !yield(made, nil) {
				return
			}
		}
	}
}
