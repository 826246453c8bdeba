package store

import (
	"bytes"
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/replication/scrub"
)

// The sums of CheckRows need all records and rows in one snapshot. A piece is checked with point reads instead.

// checkRecords looks for the missing rows of the records after a record's key.
func (s *Snapshot) checkRecords(after []byte, limit int) (scrub.Piece, []RowFault, error) {
	keys := s.rowsAfter(rowRecord, after, limit)
	refs := make([]protocol.Ref, len(keys))
	for i, key := range keys {
		kind, id, _ := bytes.Cut(key[1:], []byte{0})
		refs[i], after = protocol.Ref{Kind: protocol.Kind(kind), ID: protocol.ID(id)}, key
	}
	faults, err := s.missingRows(refs)
	return scrub.Piece{Next: after, Cost: int64(len(keys)), End: len(keys) < limit}, faults, err
}

// checkFeed looks for the missing rows of the records that the Changes after a cursor wrote.
func (s *Snapshot) checkFeed(after []byte, limit int) (scrub.Piece, []RowFault, error) {
	written, end := map[protocol.Ref]bool{}, true
	err := s.eachFeed(protocol.Cursor(scrub.Number(after)), nil, func(at protocol.Cursor, c protocol.Change) (bool, error) {
		for i := range c.Writes {
			written[c.Writes[i].Ref] = true
		}
		limit--
		after, end = scrub.Position(uint64(at)), limit > 0
		return end, nil
	})
	if err != nil {
		return scrub.Piece{}, nil, err
	}
	faults, err := s.missingRows(slices.Collect(maps.Keys(written)))
	return scrub.Piece{Next: after, Cost: int64(len(written)), End: end}, faults, err
}

func (s *Snapshot) missingRows(refs []protocol.Ref) (faults []RowFault, err error) {
	for _, ref := range refs {
		rows, err := s.askedRows(ref)
		if err != nil {
			return nil, err
		}
		for key, value := range rows {
			stored, err := s.get([]byte(key))
			if err != nil {
				return nil, err
			}
			sound := stored != nil && bytes.Equal(stored, value)
			if sound || !s.judged(key[0]) {
				continue
			}
			index, err := s.indexOfRow(ref, key)
			if err != nil {
				return nil, err
			}
			faults = append(faults, RowFault{ref, index, []byte(key)})
		}
	}
	return faults, nil
}

// askedRows gives the rows that a record asks for; none if there is no such record.
func (s *Snapshot) askedRows(ref protocol.Ref) (rowSet, error) {
	spec := s.specs.kinds[ref.Kind].spec
	if len(spec.Indexes) == 0 && ref.Kind != protocol.KindFollow {
		return nil, nil
	}
	record, err := s.record(ref)
	if err != nil || len(record.heads) == 0 {
		return nil, err
	}
	return s.liveRows([]protocol.KindSpec{spec}, ref, record.heads)
}

// strayCheck looks for rows that no record asks for. A row does not name its kind, so the kinds are tried, the most
// recently found first: neighbouring rows mostly share theirs.
type strayCheck struct{ kinds []protocol.Kind }

func (c *strayCheck) checkRows(s *Snapshot, after []byte, limit int) (scrub.Piece, []RowFault, error) {
	if len(c.kinds) != len(s.specs.kinds) { // kinds are never removed
		c.kinds = slices.Sorted(maps.Keys(s.specs.kinds))
	}
	var keys [][]byte
	for _, family := range []byte{rowIndex, rowOther, rowFollow} {
		if s.judged(family) {
			from := slices.MaxFunc([][]byte{after, {family}}, bytes.Compare)
			keys = append(keys, s.rowsAfter(family, from, limit-len(keys))...)
		}
	}
	var faults []RowFault
	for _, key := range keys {
		fault, err := c.stray(s, key)
		if err != nil {
			return scrub.Piece{}, nil, err
		}
		if after = key; fault != nil {
			faults = append(faults, *fault)
		}
	}
	return scrub.Piece{Next: after, Cost: int64(len(keys)), End: len(keys) < limit}, faults, nil
}

func (c *strayCheck) stray(s *Snapshot, key []byte) (*RowFault, error) {
	id, _ := idOfRow(key)
	for i, kind := range c.kinds {
		rows, err := s.askedRows(protocol.Ref{Kind: kind, ID: id})
		if err != nil {
			return nil, err
		}
		if _, asked := rows[string(key)]; asked {
			c.kinds = slices.Insert(slices.Delete(c.kinds, i, i+1), 0, kind)
			return nil, nil
		}
	}
	return s.leadsTo(key)
}
