package store

import (
	"errors"
	"io"

	"xiangyi/protocol"
)

// Rejournaled lists the journals that hold Changes which were journaled again after a fork, each by its first lane.
func (s *Snapshot) Rejournaled() ([]Lane, error) {
	var out []Lane
	seen := map[Lane]bool{}
	err := s.each([]byte{rowWas}, func(_, value []byte) error {
		p, _, err := parsePosition(value)
		if l := (Lane{Site: p.Site, Incarnation: p.Incarnation}); err == nil && !seen[l] {
			seen[l], out = true, append(out, l)
		}
		return damaged("successor", err)
	})
	return out, err
}

// Copies gives the Changes that a site journaled again under an incarnation. They begin its lanes.
func (s *Snapshot) Copies(site protocol.Site, inc protocol.Incarnation) ([]protocol.Change, error) {
	var out []protocol.Change
	for lane := range protocol.Lane(protocol.Lanes) {
		rows, err := s.leadingCopies(protocol.Position{Site: site, Incarnation: inc, Lane: lane})
		if err != nil {
			return nil, err
		}
		for i := range rows {
			c, err := s.assemble(&rows[i], protocol.AllValues)
			if err != nil {
				return nil, err
			}
			out = append(out, c)
		}
	}
	return out, nil
}

func (s *Snapshot) leadingCopies(lane protocol.Position) ([]changeRow, error) {
	var out []changeRow
	key := changeKey(lane)
	err := s.each(key[:len(key)-8], func(_, value []byte) error {
		row, err := parseChangeRow(value)
		if err != nil {
			return damaged("changes of a lane", err)
		}
		if row.change.Was.IsZero() {
			return io.EOF
		}
		out = append(out, row)
		return nil
	})
	if errors.Is(err, io.EOF) && !errors.Is(err, ErrDisk) {
		err = nil
	}
	return out, err
}
