package caretest

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/stamp"
)

// modelStamps is few, so that long tests also meet a log that has forgotten.
const modelStamps = 512

// Stamps implements stamp.Source. As on a real node, an action in the county reuses nothing.
func (t *tx) Stamps() (stamp.Snapshot, bool) {
	s := t.m.stamps.Snapshot()
	s.Pending = t.pending
	isView := t.change.Site == ""
	return s, isView || t.m.site != protocol.County
}

// IndexStamp implements stamp.Source.
func (t *tx) IndexStamp(q protocol.Query) (stamp.Key, error) {
	return indexStamp(q.Kind, q.Index, q.Match), nil
}

func indexStamp(kind protocol.Kind, index string, match []string) stamp.Key {
	return stamp.Index(string(kind) + "\x00" + index + "\x00" + strings.Join(match, "\x00"))
}

// appendStamps adds the stamps of a record with some index rows.
func appendStamps(writes []stamp.Write, ref protocol.Ref, rows []protocol.Entry) []stamp.Write {
	for _, row := range rows {
		writes = append(writes, stamp.Write{Key: indexStamp(ref.Kind, row.Index, row.Parts), At: row.Time.UnixMicro()})
	}
	return stamp.AppendRecord(writes, ref)
}

// stampHeads stamps a record as it stands. It is called before and after a write.
func (m *Model) stampHeads(ref protocol.Ref) {
	for _, rev := range m.record(ref).heads {
		rows, _ := m.revs[rev].entries() // a scan reports the error
		m.stamps.Announce(appendStamps(nil, ref, rows))
	}
	m.stamps.Commit()
}

func (m *Model) stampAll() {
	m.stamps.AnnounceAll()
	m.stamps.Commit()
}

// stampPut stamps an action's write, and the heads before it.
func (t *tx) stampPut(spec *protocol.KindSpec, w protocol.Write, before []protocol.Head) {
	for _, h := range append(before, protocol.Head{Write: w}) {
		rows, _ := spec.Entries(h.Value) // a scan reports the error
		t.pending = appendStamps(t.pending, w.Ref, rows)
	}
}
