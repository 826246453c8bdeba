package store

import "xiangyi/protocol"

// EachRecent is EachFeed for a reader that is usually close behind. It takes the Changes that are still in memory from
// there, so visit must not modify what they point to.
func (s *Snapshot) EachRecent(after protocol.Cursor, visit func(protocol.Cursor, protocol.Change) (more bool, err error)) error {
	return s.EachRecentOpening(after, protocol.AllValues, visit)
}

// EachRecentOpening is EachRecent with values only in the Changes that open selects. The others are not decrypted.
func (s *Snapshot) EachRecentOpening(after protocol.Cursor, open func(*protocol.Change) bool,
	visit func(protocol.Cursor, protocol.Change) (more bool, err error),
) error {
	_, err := s.eachBetween(after, s.Last(), open, visit)
	return err
}

// eachBetween visits the feed up to last, and reports whether visit wants more. After an error it does not.
func (s *Snapshot) eachBetween(after, last protocol.Cursor, open func(*protocol.Change) bool,
	visit func(protocol.Cursor, protocol.Change) (more bool, err error),
) (bool, error) {
	const batch = 256
	for s.batch == nil && after < last {
		items, _ := s.core.fresh.after(after, last, batch, open)
		if len(items) == 0 { // too old, or stored and not cached yet
			break
		}
		for i := range items {
			more, err := visit(items[i].Cursor, items[i].Change)
			if err != nil {
				return false, err
			}
			if !more {
				return false, nil
			}
		}
		after = items[len(items)-1].Cursor
	}
	if after >= last {
		return true, nil
	}
	more := true
	err := s.eachFeed(after, open, func(at protocol.Cursor, c protocol.Change) (_ bool, err error) {
		if at <= last {
			more, err = visit(at, c)
		}
		return more && at < last, err
	})
	return more && err == nil, err
}
