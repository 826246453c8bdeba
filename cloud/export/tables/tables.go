// Package tables writes a county's records as tables for SQLite and PostgreSQL, and as workbooks that another county
// imports. docs/reference/export-tables.md describes the files.
//
// Each table is one declaration, from which its rows, its DDL and its dictionary entry come. A pass holds the records of
// at most one resident in memory.
package tables

import (
	"context"
	"fmt"
	"io"
	"slices"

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
	describe() Table
	write(*snapshot, createFunc) (Table, error)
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

// Write writes every table but the audit log, the scripts that load them, and the workbooks, one file at a time. r is
// the stored reader of one snapshot. The scripts also load the file that Audit writes.
func Write(
	ctx context.Context, r protocol.Reader, services []care.Service, create func(name string) (io.WriteCloser, error), skip Skip,
) ([]Table, error) {
	s, err := newSnapshot(ctx, r, services, skip)
	if err != nil {
		return nil, err
	}
	var written []Table
	for _, t := range recordTables {
		s.file = t.describe().File
		described, err := t.write(s, create)
		if err != nil {
			return nil, err
		}
		written = append(written, described)
	}
	if err := writeScripts(append(slices.Clone(written), auditLog.describe()), create); err != nil {
		return nil, err
	}
	books, err := writeWorkbooks(s, create)
	if err != nil {
		return nil, err
	}
	return append(written, books...), nil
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
