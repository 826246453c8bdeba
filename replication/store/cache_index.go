package store

import (
	"encoding/binary"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// Most scans are of one person's few rows, or find none, and opening an iterator over every table is most of their
// cost. A scan that has seen all rows of a token from some time on therefore leaves them in recent, under the token's
// prefix. Writing any row of that token drops them.

const (
	indexPrefixSize = 1 + seal.TokenSize
	maxCachedRows   = 32
)

// cachedIndex gives a plan's rows in its order, if they are cached.
func (s *Snapshot) cachedIndex(p *plan) (rows []candidate, known bool) {
	if s.batch != nil {
		return nil, false
	}
	b, known := s.core.recent.get(s.began, p.prefix)
	if !known || p.from < binary.BigEndian.Uint64(b) {
		return nil, false
	}
	for b = b[8:]; len(b) > 0; {
		at, end := binary.BigEndian.Uint64(b), 10+int(binary.BigEndian.Uint16(b[8:]))
		if at >= p.from && at < p.to {
			rows = append(rows, candidate{at, protocol.ID(b[10:end])})
		}
		b = b[end:]
	}
	if p.latest {
		slices.Reverse(rows)
	}
	return rows, true
}

// cacheIndex keeps the rows of a scan that ran to its end, as from:8 {time:8 length:2 id}, oldest first.
func (s *Snapshot) cacheIndex(p *plan, rows []candidate) {
	complete := p.after.id == "" && p.to == ^uint64(0) && len(rows) <= maxCachedRows && s.txn.damage() == nil
	if !complete || s.batch != nil {
		return
	}
	if p.latest {
		slices.Reverse(rows)
	}
	b := binary.BigEndian.AppendUint64(nil, p.from)
	for _, c := range rows {
		b = binary.BigEndian.AppendUint64(b, c.time)
		b = binary.BigEndian.AppendUint16(b, uint16(len(c.id)))
		b = append(b, c.id...)
	}
	s.core.recent.keep(s.began, p.prefix, b)
}
