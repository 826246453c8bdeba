package main

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/seal"
	"xiangyi/replication/frame"
)

// inserts are the records of a volley as rows. The table follows from the index rows that a node keeps for a record,
// with one B-tree for each: on the time, after a column that holds the indexed texts if there are any.
type inserts struct {
	spec      protocol.KindSpec
	entries   []protocol.Entry // of one record; all have the same shape
	arguments [][][]any        // by client and frame
}

func postgresInserts(keys seal.Keyring, frames [][]testcluster.Packed) (*inserts, error) {
	kinds := vitalsigns.Service().Kinds
	in := &inserts{
		spec:      kinds[slices.IndexFunc(kinds, func(k care.Kind) bool { return k.Kind == observation.KindObservation })].KindSpec,
		arguments: make([][][]any, len(frames)),
	}
	for client := range frames {
		for _, packed := range frames[client] {
			args, err := in.rows(keys, packed.Bytes)
			if err != nil {
				return nil, fmt.Errorf("make rows of a frame: %w", err)
			}
			in.arguments[client] = append(in.arguments[client], args)
		}
	}
	return in, nil
}

// rows returns the values of a frame's rows, in the order of columns.
func (in *inserts) rows(keys seal.Keyring, raw []byte) (args []any, err error) {
	f, err := protocol.DecodeFrame(raw)
	if err != nil {
		return nil, err
	}
	changes, err := frame.Unpack(keys, &f)
	if err != nil {
		return nil, err
	}
	for i := range changes {
		w := &changes[i].Writes[0]
		if in.entries, err = in.spec.Entries(w.Value); err != nil {
			return nil, err
		}
		args = append(args, string(w.Ref.ID), string(w.Value), in.entries[0].Time.Format(time.RFC3339Nano))
		for _, e := range in.entries {
			if len(e.Parts) > 0 {
				args = append(args, strings.Join(e.Parts, " "))
			}
		}
	}
	return args, nil
}

func keyColumn(n int, e protocol.Entry) string { return fmt.Sprintf("%s_%d", e.Index, n) }

func (in *inserts) columns() []string {
	columns := []string{"id", "body", "observed"}
	for n, e := range in.entries {
		if len(e.Parts) > 0 {
			columns = append(columns, keyColumn(n, e))
		}
	}
	return columns
}

// schema also has the record's name as primary key, and a sequence for the order of the feed.
func (in *inserts) schema() string {
	ddl := `CREATE TABLE observation (id text PRIMARY KEY, seq bigserial UNIQUE, body jsonb NOT NULL, observed timestamptz NOT NULL);`
	for n, e := range in.entries {
		if len(e.Parts) == 0 {
			ddl += "CREATE INDEX ON observation (observed);"
			continue
		}
		ddl += fmt.Sprintf("ALTER TABLE observation ADD %s text; CREATE INDEX ON observation (%[1]s, observed);", keyColumn(n, e))
	}
	return ddl
}

// statement inserts so many rows at once.
func (in *inserts) statement(rows int) string {
	columns := in.columns()
	tuples := make([]string, rows)
	for row := range tuples {
		parameters := make([]string, len(columns))
		for i := range parameters {
			parameters[i] = fmt.Sprint("$", row*len(columns)+i+1)
		}
		tuples[row] = "(" + strings.Join(parameters, ", ") + ")"
	}
	return fmt.Sprintf("INSERT INTO observation (%s) VALUES %s", strings.Join(columns, ", "), strings.Join(tuples, ", "))
}
