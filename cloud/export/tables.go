package export

import (
	"context"
	"errors"
	"io"
	"os"

	"xiangyi/cloud/export/tables"
	"xiangyi/protocol"
)

// writeTables leaves no table if one cannot be finished, since a query would take it for complete.
func (e *exporter) writeTables(ctx context.Context, progress *Progress) error {
	var created []string
	create := func(name string) (io.WriteCloser, error) {
		progress.set("writing %s", name)
		created = append(created, name)
		return e.create(name)
	}
	written, err := tables.Write(ctx, e.Snapshot, e.Services, create)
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
