package list

import (
	"iter"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// untyped is a List without its row type, so that the code of lists compiles once. A row is a *T in an interface.
type untyped struct {
	Name, Title, Empty, Hint, Path, File string

	Filters  []screen.Field
	Columns  []column
	Rows     iter.Seq2[any, error]
	Warnings []screen.Notice
	History  bool
	Searched bool
	Fill     func(row any) error
	Keep     func(row any) bool
	Footer   any
	Person   func(row any) care.ID

	onPage func(row any) // if set, receives each row of the table
}

// column is a Column without its row type.
type column struct {
	Label, Under string
	Value        func(row any) any
	Link         func(row any) string

	Total, Numeric, PageOnly, Medicine bool
}

func untypedList[T any](s *List[T]) *untyped {
	u := &untyped{
		Name:     s.Name,
		Title:    s.Title,
		Empty:    s.Empty,
		Hint:     s.Hint,
		Path:     s.Path,
		File:     s.File,
		Filters:  s.Filters,
		Columns:  make([]column, len(s.Columns)),
		Warnings: s.Warnings,
		History:  s.History,
		Searched: s.Searched,
		Fill:     untypedFunc(s.Fill),
		Keep:     untypedFunc(s.Keep),
		Person:   untypedFunc(s.Person),
	}
	for i, c := range s.Columns {
		u.Columns[i] = column{
			Label:    c.Label,
			Under:    c.Under,
			Value:    untypedFunc(c.Value),
			Link:     untypedFunc(c.Link),
			Total:    c.Total,
			Numeric:  c.Numeric,
			PageOnly: c.PageOnly,
			Medicine: c.Medicine,
		}
	}
	rows := s.Rows
	u.Rows = func(yield func(any, error) bool) {
		rows(func(row T, err error) bool { return yield(&row, err) })
	}
	if s.Footer != nil {
		u.Footer = s.Footer
	}
	return u
}

// untypedFunc lets f take its argument in an interface. A nil f stays nil.
func untypedFunc[Arg, Result any](f func(Arg) Result) func(any) Result {
	if f == nil {
		return nil
	}
	return func(arg any) Result { return f(arg.(Arg)) }
}
