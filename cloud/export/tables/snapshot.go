package tables

import (
	"context"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// snapshot reads the records as the product does: linked residents are one person, and concurrent edits are merged.
type snapshot struct {
	ctx      context.Context
	services []care.Service
	engine   *care.Engine
	stored   protocol.Reader
	skip     Skip
	file     string // that is being written

	all     protocol.Reader // with what was entered in error
	current protocol.Reader // without it, as clinical rules read
}

func newSnapshot(ctx context.Context, r protocol.Reader, services []care.Service, skip Skip) (*snapshot, error) {
	engine, err := care.NewEngine(nil, care.InCounty, nil, services) // it runs no action, and so needs no store
	if err != nil {
		return nil, fmt.Errorf("open the services: %w", err)
	}
	return &snapshot{ctx: ctx, services: services, engine: engine, stored: r, skip: skip}, nil
}

// readerLife is after how many records the readers are replaced. They remember each person whom they have met.
const readerLife = 256

// each visits every record of an index that has no fields.
func each[T any](s *snapshot, index protocol.Query, visit func(*care.Found[T]) error) error {
	n := 0
	for record, err := range care.Every(s.engine.Linked(s.stored), index) {
		if err != nil {
			return fmt.Errorf("scan %s: %w", index.Kind, err)
		}
		if err := s.ctx.Err(); err != nil {
			return err
		}
		if n%readerLife == 0 {
			s.all, s.current = s.engine.Linked(s.stored), s.engine.ConnectorReader(s.stored)
		}
		n++
		fault := visitRecord(record, visit)
		if fault == nil {
			continue
		}
		if err := s.skip(s.file, record.Ref, fault); err != nil {
			return fmt.Errorf("read a %s: %w", index.Kind, err)
		}
	}
	return nil
}

func visitRecord[T any](record protocol.Record, visit func(*care.Found[T]) error) error {
	f := care.Found[T]{Record: record}
	if err := record.Head().Decode(&f.Value); err != nil {
		return err
	}
	return visit(&f)
}

// records has a row for each record of a kind, as it is.
func records[T any](kind protocol.Kind) source[care.Found[T]] {
	return func(s *snapshot, emit func(*care.Found[T]) error) error {
		return each(s, care.AllOf(kind), emit)
	}
}

// expand replaces each row of a source by those that read gives.
func expand[P, R any](parents source[P], read func(*snapshot, *P) ([]R, error)) source[R] {
	return func(s *snapshot, emit func(*R) error) error {
		return parents(s, func(parent *P) error {
			rows, err := read(s, parent)
			if err != nil {
				return err
			}
			for i := range rows {
				if err := emit(&rows[i]); err != nil {
					return err
				}
			}
			return nil
		})
	}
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
