package store

import (
	"encoding/binary"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// How many stamps a store remembers. A revision leaves about six.
const (
	stationStamps = 1 << 13
	countyStamps  = 1 << 16
)

// batchStamps are those of one Update. Only applying a revision is stamped key by key. Any other write to a row that
// readers see, as by eviction, erasure, repair or reindexing, changes every key.
type batchStamps struct {
	writes   []stamp.Write
	all      bool
	applying bool // the rows that are being written have their stamps
}

// rowWritten is told of each row that the batch sets or deletes.
func (s *batchStamps) rowWritten(key []byte) {
	switch key[0] {
	case rowRecord, rowRevision, rowIndex, rowOther, rowClosed:
		s.all = s.all || !s.applying
	}
}

func (s *batchStamps) announce(log *stamp.Log) {
	if s.all {
		protocol.ForgetDecoded()
		log.AnnounceAll()
		return
	}
	log.Announce(s.writes)
}

func appendRowStamps(writes []stamp.Write, rows rowSet) []stamp.Write {
	for key := range rows {
		if key[0] == rowIndex || key[0] == rowOther {
			at := binary.BigEndian.Uint64([]byte(key[indexPrefixSize : indexPrefixSize+8]))
			writes = append(writes, stamp.Write{Key: stamp.Index(key[:indexPrefixSize]), At: int64(at ^ 1<<63)})
		}
	}
	return writes
}

// Stamps implements stamp.Source.
func (s *Snapshot) Stamps() (stamp.Snapshot, bool) {
	return s.stamps, s.batch == nil && s.txn.damage() == nil
}

// IndexStamp implements stamp.Source.
func (s *Snapshot) IndexStamp(q protocol.Query) (stamp.Key, error) {
	p, err := s.plan(q)
	if err != nil {
		return 0, err
	}
	return stamp.Index(string(p.prefix)), nil
}

// Stamps implements stamp.Source. An action in the county reuses nothing, so that its read set is complete.
func (t *tx) Stamps() (stamp.Snapshot, bool) {
	s, ok := t.Snapshot.Stamps()
	for _, o := range slices.Backward(t.over) {
		s.Pending = append(s.Pending, o.stamps...)
	}
	return s, ok && !t.core.opts.Authority
}

// stampPut stamps a revision with the given index rows, and the rows of the heads before it.
func (t *tx) stampPut(spec *protocol.KindSpec, ref protocol.Ref, before []protocol.Head, rows rowSet) {
	if t.core.opts.Authority {
		return
	}
	t.own.stamps = appendRowStamps(stamp.AppendRecord(t.own.stamps, ref), rows)
	for i := range before {
		old, _ := t.specs.addRows(nil, spec, ref, before[i].Value) // a value that the spec cannot read has no rows
		t.own.stamps = appendRowStamps(t.own.stamps, old)
	}
}
