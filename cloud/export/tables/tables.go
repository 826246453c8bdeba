// Package tables writes a county's records as tables for SQLite and PostgreSQL, and as workbooks that another county
// imports. docs/reference/export.md#tables describes the files.
//
// Each table is one declaration, from which its rows, its DDL and its dictionary entry come. All tables and
// workbooks that derive from one index are written in one pass over it, on every core.
package tables

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"xiangyi/cloud/export/internal/ordered"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Table describes a written file for the manifest and the data dictionary.
type Table struct {
	File    string // with slashes: tables/visits.txt
	Name    string // that queries use; empty for a workbook
	Key     string // the columns, separated by commas, in which any two rows differ
	Meaning string
	Filter  string // an SQL condition. If set, Name is a view of the rows that count, and Name_all has every row
	Rows    int    // without the heading
	Columns []Column

	endMarker bool // a text has a line that psql takes for the end of the data
}

// Column describes a column.
type Column struct {
	Name    string
	Type    string // as in PostgreSQL
	Meaning string
}

type createFunc = func(name string) (io.WriteCloser, error)

// Skip is told of a record whose rows could not be made or written. If it returns nil, the file goes on without them.
type Skip func(file string, record protocol.Ref, fault error) error

// declared is a table of any row type.
type declared interface {
	open(createFunc) (*output, error)
}

// output is a table or a series of workbooks that is being written.
type output struct {
	file  string
	index protocol.Query
	// prepare makes the rows of the snapshot's current record, and hands the steps that write them to then.
	prepare func(s *snapshot, then func(ordered.Step)) error
	close   func() ([]Table, error)
}

var recordTables = []declared{
	residents, residentRecords, staff, organisations, medicines,
	visits, diagnoses, allergies, conditions, longTermMedicines,
	prescriptions, prescriptionLines, handOuts,
	reports, results, vitalSigns,
	enrolments, followUps, followUpOutcomes,
	bills, billLines, payments, refunds, debts,
	stockMovements, stockBatches,
}

// Write writes every table but the audit log, the scripts that load them, and the workbooks. r is the stored reader of
// one snapshot, and view gives further ones. The scripts also load the file that Audit writes.
func Write(
	ctx context.Context, r protocol.Reader, view ordered.View, services []care.Service,
	create func(name string) (io.WriteCloser, error), skip Skip,
) (written []Table, err error) {
	engine, err := care.NewEngine(nil, care.InCounty, nil, services) // it runs no action, and so needs no store
	if err != nil {
		return nil, fmt.Errorf("open the services: %w", err)
	}
	outputs, err := openOutputs(engine.Linked(r), create)
	if err == nil {
		err = (&county{ctx: ctx, services: services, engine: engine, view: view, skip: skip}).fill(r, outputs)
	}
	for _, o := range outputs {
		files, closeErr := o.close()
		written, err = append(written, files...), errors.Join(err, closeErr)
	}
	if err != nil {
		return nil, err
	}
	return written, writeScripts(slices.Concat(written[:len(recordTables)], []Table{auditLog.describe()}), create)
}

// openOutputs also returns those that it opened before an error.
func openOutputs(r protocol.Reader, create createFunc) (outputs []*output, _ error) {
	for _, t := range recordTables {
		o, err := t.open(create)
		if err != nil {
			return outputs, err
		}
		outputs = append(outputs, o)
	}
	books, err := openWorkbooks(r, create)
	return append(outputs, books...), err
}

// writeFile closes the file whatever fill returns.
func writeFile(create createFunc, name string, fill func(io.Writer) error) error {
	file, err := create(name)
	if err != nil {
		return fmt.Errorf("create %s: %w", name, err)
	}
	if err := fill(file); err != nil {
		_ = file.Close() // the first error says more
		return fmt.Errorf("write %s: %w", name, err)
	}
	if err := file.Close(); err != nil {
		return fmt.Errorf("close %s: %w", name, err)
	}
	return nil
}
