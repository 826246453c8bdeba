package export

import (
	"context"
	"errors"
	"io"
	"os"

	"xiangyi/cloud/export/tables"
	"xiangyi/protocol"
)

// writeTables lists each record whose rows it leaves out. It leaves no table if a whole scan fails, since nobody could
// tell what that table lacks.
func (e *exporter) writeTables(ctx context.Context, progress *Progress) error {
	progress.set("writing the tables")
	var created []string
	create := func(name string) (io.WriteCloser, error) {
		created = append(created, name)
		return e.create(name)
	}
	skip := func(file string, record protocol.Ref, fault error) error {
		return e.skipUnreadable(Missing{Record: record.String(), File: file}, fault)
	}
	written, err := tables.Write(ctx, e.Snapshot, e.View, e.Services, create, skip)
	if err != nil {
		if err := e.skipUnreadable(Missing{File: "tables"}, err); err != nil {
			return err
		}
		return e.remove(created)
	}
	audit, err := tables.Audit(ctx, e.changes, create)
	if err != nil {
		return err
	}
	e.tables = append(written, audit)
	return nil
}

func (o *output) remove(names []string) (err error) {
	for _, name := range names {
		err = errors.Join(err, os.Remove(o.path(name)))
	}
	return err
}

// changes yields the ledger without its values.
func (e *exporter) changes(yield func(protocol.Change, error) bool) {
	err := e.Ledger.EachRecentOpening(0, nil, func(_ protocol.Cursor, c protocol.Change) (bool, error) {
		return yield(c, nil), nil
	})
	if err != nil {
		yield(protocol.Change{}, err)
	}
}
