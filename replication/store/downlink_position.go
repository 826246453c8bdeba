package store

import (
	"time"

	"xiangyi/protocol"
)

// positionInterval is how often a position without news is stored. A busy county tells a new one every two seconds, and
// each commit wears a station's eMMC. After a crash the station reads that stretch of the feed again, and finds nothing.
const positionInterval = time.Minute

// Position is the place in the county's ledger up to which this station heard.
func (d *DB) Position() (at protocol.Cursor, err error) {
	err = d.look(func(s *Snapshot) (err error) { at, err = d.position(s); return err })
	return at, err
}

// AsOf is the place in the county's ledger, at or behind Position, as of which
// walks and marks came.
func (d *DB) AsOf() (at protocol.Cursor, err error) {
	err = d.look(func(s *Snapshot) (err error) { at, err = d.asOf(s); return err })
	return at, err
}

func (d *DB) asOf(s *Snapshot) (protocol.Cursor, error) {
	at, err := d.position(s)
	if err != nil {
		return 0, err
	}
	n, err := s.number(MetaKey(metaAsOf))
	return max(at, protocol.Cursor(n)), err
}

func (d *DB) position(s *Snapshot) (protocol.Cursor, error) {
	if at := d.heard.Load(); at != 0 {
		return protocol.Cursor(at), nil
	}
	n, err := s.number(MetaKey(metaPosition))
	return protocol.Cursor(n), err
}

// savePosition writes the arrival's position if the arrival stored anything else, or the row is old and differs. The
// stored position therefore always describes the stored records.
func (in *intake) savePosition(b *Batch) error {
	stored, err := b.number(MetaKey(metaPosition))
	if err != nil {
		return err
	}
	at := uint64(in.arrival.Position)
	news := b.rows > 0 || len(b.digests) > 0
	due := stored == 0 || at < stored || in.now.Sub(in.db.positionSaved).Abs() >= positionInterval
	if at == stored || !news && !due {
		return nil
	}
	in.db.positionSaved = in.now
	return b.SetMeta(metaPosition, number(at))
}
