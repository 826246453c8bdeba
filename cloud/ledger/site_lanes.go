package ledger

import (
	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// LanesOf is Sites for one site, and reads no other's rows.
func (l *Ledger) LanesOf(site protocol.Site) (out []SiteLane, err error) {
	err = l.shelf.view(func(s *store.Snapshot) error {
		out, err = LanesIn(s, site)
		return err
	})
	return out, err
}

// LanesIn is LanesOf within a snapshot that the caller has open.
func LanesIn(s *store.Snapshot, site protocol.Site) (out []SiteLane, _ error) {
	prefix := string(site) + "\x00"
	err := s.EachMeta(rowLane+prefix, func(rest string, value []byte) error {
		c := &cutter{b: []byte(prefix + rest)}
		id := c.laneKey()
		held, err := decodeLane(value)
		if err != nil {
			return err
		}
		out = append(out, SiteLane{id.site, id.inc, id.lane, held})
		return c.done()
	})
	return out, err
}
