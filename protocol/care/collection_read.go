package care

import (
	"errors"
	"fmt"

	"xiangyi/protocol"
)

// Found is a decoded record of a scan.
type Found[T any] struct {
	protocol.Record
	Value T
}

// Read gets a record and decodes its newest head. The value is the caller's own.
func Read[T any](r protocol.Reader, c Collection[T], id ID) (v T, rec protocol.Record, err error) {
	rec, err = c.declared.read(r, id, &v)
	return v, rec, err
}

// ReadOrNone is Read of a record that need not be there: then it gives an empty one.
func ReadOrNone[T any](r protocol.Reader, c Collection[T], id ID) (none T, _ error) {
	head, err := c.declared.headOrNil(r, id)
	if head == nil { // the usual case, which should not allocate a T
		return none, err
	}
	var v T
	err = head.Decode(&v)
	return v, err
}

// Exists reports whether a record is there.
func Exists(r protocol.Reader, ref protocol.Ref) (bool, error) {
	_, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

// DecodeOrZero reads a revision's value. One that was erased, or is unreadable, gives the zero value.
func DecodeOrZero[T any](v protocol.Value) (zero T) {
	var record T
	if (&protocol.Write{Value: v}).Decode(&record) != nil {
		return zero
	}
	return record
}

func (d *declaration) read(r protocol.Reader, id ID, into any) (protocol.Record, error) {
	rec, err := r.Get(d.ref(id))
	if err != nil {
		return rec, fmt.Errorf("read %s: %w", d.kind.Kind, err)
	}
	return rec, rec.Head().Decode(into)
}

func (d *declaration) headOrNil(r protocol.Reader, id ID) (*protocol.Head, error) {
	rec, err := r.Get(d.ref(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", d.kind.Kind, err)
	}
	return rec.Head(), nil
}
