package cache

import (
	"iter"
	"sync"
	"time"
)

// Table holds what must not be forgotten early, such as an attempt counter or a used nonce. It is safe for concurrent use.
type Table[K comparable, V any] struct {
	maxBytes uint64

	mu    sync.Mutex // makes the check for room and the write one step
	cache *Cache[K, V]
}

// NewTable makes a table whose entries expire maxAge after they were put.
func NewTable[K comparable, V any](maxBytes int, maxAge time.Duration, size func(K, V) int) *Table[K, V] {
	// Put keeps the cache at half of its bound, so it never evicts.
	return &Table[K, V]{maxBytes: uint64(maxBytes), cache: New(2*maxBytes, maxAge, size)}
}

// Get returns an entry that has not expired.
func (t *Table[K, V]) Get(key K) (V, bool) { return t.cache.Get(key) }

// Put adds or replaces an entry. If there is no room, it changes nothing and returns false.
func (t *Table[K, V]) Put(key K, value V) bool {
	bytes := t.cache.size(key, value)
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.cache.store.bytesAfterSet(key, bytes) > t.maxBytes {
		return false
	}
	t.cache.store.set(key, value, bytes)
	return true
}

// Delete removes an entry, and returns it if it was present.
func (t *Table[K, V]) Delete(key K) (V, bool) { return t.cache.Delete(key) }

// All visits the present entries in no order.
func (t *Table[K, V]) All() iter.Seq2[K, V] { return t.cache.All() }
