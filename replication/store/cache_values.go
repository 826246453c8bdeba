package store

import (
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// opened holds values that were opened lately: somebody who is served is looked at again and again. They are found only with
// the cipher that opened them, so a key that was destroyed takes them along, and by what the revision says of its value: after
// a fire its name may mean another one (restore_collision.go). Whoever gets one may not change it. The zero value is empty.
type opened struct {
	spare      int // bytes beyond openedBytes
	mu         sync.Mutex
	young, old map[openedName]protocol.Value
	bytes      int // of the young
}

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
	if v, ok := s.core.opened.get(name); ok {
		return v, nil
	}
	v, err := s.open(rev, w, sealed)
	if err == nil && v != nil {
		s.core.opened.keep(name, v)
	}
	return v, err
}

func (o *opened) get(n openedName) (protocol.Value, bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	v, ok := o.young[n]
	if !ok {
		if v, ok = o.old[n]; ok {
			o.add(n, v)
		}
	}
	return v, ok
}

func (o *opened) keep(n openedName, v protocol.Value) {
	if len(v) > openedBytes/16 { // a picture would push everybody out
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.add(n, v)
}

func (o *opened) add(n openedName, v protocol.Value) {
	if o.young == nil || o.bytes > openedBytes+o.spare {
		o.old, o.young, o.bytes = o.young, map[openedName]protocol.Value{}, 0
	}
	o.young[n] = v
	o.bytes += len(v) + 200
}
