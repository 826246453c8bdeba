package tables

import (
	"context"
	"fmt"

	"xiangyi/cloud/export/internal/ordered"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// county is what all passes of one Write share.
type county struct {
	ctx      context.Context
	services []care.Service
	engine   *care.Engine
	view     ordered.View
	skip     Skip
}

// fill makes one pass for each index that the outputs derive from.
func (c *county) fill(r protocol.Reader, outputs []*output) error {
	byKind := map[protocol.Kind][]*output{}
	for _, o := range outputs {
		byKind[o.index.Kind] = append(byKind[o.index.Kind], o)
	}
	for _, o := range outputs {
		if together := byKind[o.index.Kind]; o == together[0] {
			if err := c.pass(r, together); err != nil {
				return fmt.Errorf("read the kind %s: %w", o.index.Kind, err)
			}
		}
	}
	return nil
}

// pass gives each record of an index to all outputs, before it goes on to the next.
func (c *county) pass(r protocol.Reader, outputs []*output) error {
	start := func(r protocol.Reader) ordered.Prepare[protocol.Record] {
		s := &snapshot{county: c, stored: r, rows: map[any]any{}}
		return func(record protocol.Record, then func(ordered.Step)) error {
			s.moveTo(record)
			for _, o := range outputs {
				if fault := o.prepare(s, then); fault != nil {
					then(func() error { return c.skip(o.file, record.Ref, fault) })
				}
			}
			return nil
		}
	}
	return ordered.Run(c.ctx, c.view, start, func(add func(protocol.Record) error) error {
		for record, err := range care.Every(c.engine.Linked(r), outputs[0].index) {
			if err != nil {
				return err
			}
			if err := add(record); err != nil {
				return err
			}
		}
		return nil
	})
}
