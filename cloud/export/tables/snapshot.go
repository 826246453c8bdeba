package tables

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// snapshot reads the records as the product does: linked residents are one person, and concurrent edits are merged. It
// serves one worker of a pass.
type snapshot struct {
	*county
	stored  protocol.Reader
	all     protocol.Reader // with what was entered in error
	current protocol.Reader // without it, as clinical rules read

	record  protocol.Record // that the pass has reached
	rows    map[any]any     // what the sources have made of it
	chart   protocol.Reader // current, for its summaries, which share the lists that they read
	visited int
}

// readerLife is after how many records the readers are replaced. They remember each person whom they have met.
const readerLife = 256

func (s *snapshot) moveTo(record protocol.Record) {
	if s.visited%readerLife == 0 {
		s.all, s.current = s.engine.Linked(s.stored), s.engine.ConnectorReader(s.stored)
	}
	s.record, s.chart = record, care.NewSummaryReader(s.current)
	s.visited++
	clear(s.rows)
}

// source derives rows from each record of an index that has no fields. A kind has one such index in all sources.
type source[R any] struct {
	index protocol.Query
	// each passes the rows of the snapshot's current record to emit, and stops at the first error.
	each func(s *snapshot, emit func(*R) error) error
}

// indexed has a row for each record of an index, as it is.
func indexed[T any](index protocol.Query) source[care.Found[T]] {
	return source[care.Found[T]]{index, func(s *snapshot, emit func(*care.Found[T]) error) error {
		f := care.Found[T]{Record: s.record}
		if err := s.record.Head().Decode(&f.Value); err != nil {
			return err
		}
		return emit(&f)
	}}
}

func records[T any](kind protocol.Kind) source[care.Found[T]] { return indexed[T](care.AllOf(kind)) }

// expand replaces each row of a source by those that read gives. It reads them once, and gives each table a
// shallow copy.
func expand[P, R any](parents source[P], read func(*snapshot, *P) ([]R, error)) source[R] {
	type outcome struct {
		rows  []R
		fault error // behind them
	}
	return source[R]{parents.index, func(s *snapshot, emit func(*R) error) error {
		made, known := s.rows[&read].(*outcome)
		if !known {
			made = &outcome{}
			made.fault = parents.each(s, func(parent *P) error {
				rows, err := read(s, parent)
				if err == nil {
					made.rows = append(made.rows, rows...)
				}
				return err
			})
			s.rows[&read] = made
		}
		for _, row := range made.rows {
			if err := emit(&row); err != nil {
				return err
			}
		}
		return made.fault
	}}
}

// part is an element of a list in another row.
type part[P, T any] struct {
	of       P
	position int // from 1
	value    T
}

func partsOf[P, T any](parent *P, values []T) (out []part[P, T]) {
	for i, v := range values {
		out = append(out, part[P, T]{of: *parent, position: i + 1, value: v})
	}
	return out
}

// parts has a row for each element of a list in each row of a source.
func parts[P, T any](parents source[P], values func(*P) []T) source[part[P, T]] {
	return expand(parents, func(_ *snapshot, p *P) ([]part[P, T], error) { return partsOf(p, values(p)), nil })
}

// subject is whom a row is about, with its marks.
type subject struct {
	resident  care.ID // the main one of the person's linked records
	filedAs   care.ID
	protected bool
	inError   bool
}

func (s *snapshot) subjectOf(person care.ID) (subject, error) {
	main, err := care.Main(s.all, person)
	return subject{resident: main, filedAs: person}, err
}

// personal puts the person before a row's cells, and its protection after them.
func (s subject) personal(cells ...cell) []cell {
	return slices.Concat([]cell{
		text("resident_id", s.resident, "The person, in residents. It is equal for all of their linked records."),
		text("resident_record_id", s.filedAs, "The record under which this was filed, in resident_records."),
	}, cells, []cell{boolean("protected", s.protected, protectedMeaning)})
}

const protectedMeaning = "It is specially protected: the product shows it only to a clinician who gives a reason."

// clinical is personal for what can be withdrawn.
func (s subject) clinical(cells ...cell) []cell {
	return append(s.personal(cells...), boolean("entered_in_error", s.inError, "It was withdrawn, and does not count."))
}

// charted is a record of a person's chart.
type charted[T any] struct {
	subject
	id    care.ID
	value T
}

// chartRecords has a row for each record of a kind, marked as the engine marks it.
func chartRecords[T any](kind protocol.Kind) source[charted[T]] {
	return expand(records[T](kind), func(s *snapshot, f *care.Found[T]) ([]charted[T], error) {
		about, err := s.subjectOf(f.Head().Subject)
		if err != nil {
			return nil, err
		}
		about.protected, err = care.IsProtected(s.all, care.StrictestHead(&f.Record))
		if err != nil {
			return nil, err
		}
		about.inError, err = care.Retracted(s.all, f.Ref)
		return []charted[T]{{subject: about, id: f.Ref.ID, value: f.Value}}, err
	})
}
