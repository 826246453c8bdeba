package store

import (
	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/seal"
)

// opened holds values that were opened lately: somebody who is served is looked at again and again. They are found only with
// the cipher that opened them, so a key that was destroyed takes them along, and by what the revision says of its value: after
// a fire its name may mean another one (restore_collision.go). Whoever gets one may not change it.
type opened = cache.Recent[openedName, protocol.Value]

type openedName struct {
	under  *seal.Cipher
	rev    protocol.Rev
	commit seal.Digest
}

// openedBytes is about half of what they take.
const openedBytes = 1 << 20

// recallOpen is open of a head that may have been opened lately.
func (s *Snapshot) recallOpen(rev protocol.Rev, w *protocol.Write, sealed []byte) (protocol.Value, error) {
	name := openedName{s.core.ciphers.Of(s.core.keyOf(w, s.core.under.Load())), rev, w.Commit}
	if v, ok := s.core.opened.Get(name); ok {
		return v, nil
	}
	v, err := s.open(rev, w, sealed)
	if err == nil && v != nil {
		s.core.opened.Set(name, v, len(v)+len(name.commit))
	}
	return v, err
}
