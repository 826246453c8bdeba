package caretest

import "xiangyi/protocol"

// CursorOf is the place of a Change in the feed, as a real store's snapshot tells it.
func (t *tx) CursorOf(p protocol.Position) (protocol.Cursor, error) {
	for i := range t.m.feed {
		if t.m.feed[i].Change.Position == p {
			return t.m.feed[i].Cursor, nil
		}
	}
	return 0, protocol.ErrNotFound
}

// Kind gives the spec of a declared kind.
func (t *tx) Kind(kind protocol.Kind) (protocol.KindSpec, bool) {
	spec, declared := t.m.kinds[kind]
	return spec, declared
}

// Upload carries a station's Changes to the county, and stops before any reaction has seen them.
func (s *Site) Upload() { s.world.exchange(s) }
