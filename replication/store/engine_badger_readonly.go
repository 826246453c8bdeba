package store

import (
	"errors"

	"xiangyi/replication/store/internal/lsm"
)

// ErrNeedsWrite means that records which were opened ReadOnly need recovery, repair or new index rows first.
var ErrNeedsWrite = errors.New("the records cannot be read without writing to them")

func openBadgerReadOnly(o CoreOptions, failed func(error)) (*badgerEngine, error) {
	o, err := withFileKey(o)
	if err != nil {
		return nil, err
	}
	if lsm.NeedsWrite(o.Dir, o.fileKey) {
		return nil, ErrNeedsWrite
	}
	return startBadger(badgerOptions(o).WithReadOnly(true), o, lsm.Report{}, failed)
}
