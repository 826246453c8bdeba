package store

import (
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
)

// sharedReads lets all views between two commits use one of Badger's read transactions, which are safe for concurrent
// use. Opening and discarding one each wake a goroutine of Badger's, and opening waits for the commit in progress. A
// Change is followed by dozens of views, most of which read nothing. The zero value is ready.
type sharedReads struct {
	mu      sync.Mutex
	current *sharedRead // nil: nothing has been read since the last commit
	off     bool
}

// sharedRead is discarded by its last user. Being the current one counts as a use.
type sharedRead struct {
	txn   *badger.Txn
	users atomic.Int32
}

// acquire returns a transaction that sees every commit that has returned, and no less than any earlier call's.
func (s *sharedReads) acquire(db *badger.DB) *sharedRead {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.current
	if r == nil {
		r = &sharedRead{txn: db.NewTransaction(false)}
		if !s.off {
			r.users.Add(1)
			s.current = r
		}
	}
	r.users.Add(1)
	return r
}

func (r *sharedRead) release() {
	if r.users.Add(-1) == 0 {
		r.txn.Discard()
	}
}

// expire must follow each commit, before its writer goes on.
func (s *sharedReads) expire() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current != nil {
		s.current.release()
		s.current = nil
	}
}

// disable gives each later view a transaction of its own.
func (s *sharedReads) disable() {
	s.mu.Lock()
	s.off = true
	s.mu.Unlock()
	s.expire()
}
