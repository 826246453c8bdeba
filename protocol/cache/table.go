package cache

import (
	"iter"
	"sync"
	"time"
)

// Table holds what must not be forgotten early, such as an attempt counter or a used nonce. It is safe for concurrent use.
type Table[K comparable, V any] struct {
	maxBytes uint64
	size     func(K, V) int

	mu    sync.Mutex // makes the check for room and the write one step
	cache *Cache[K, sized[V]]
}

type sized[V any] struct {
	value V
	size  int
}

// NewTable makes a table whose entries expire maxAge after they were put.
func NewTable[K comparable, V any](maxBytes int, maxAge time.Duration, size func(K, V) int) *Table[K, V] {
	// Put keeps the cache at half of its bound, so it never evicts.
	cache := New(2*maxBytes, maxAge, func(_ K, v sized[V]) int { return v.size })
	return &Table[K, V]{maxBytes: uint64(maxBytes), size: size, cache: cache}
}

// Get returns an entry that has not expired.
func (t *Table[K, V]) Get(key K) (V, bool) {
	v, ok := t.cache.Get(key)
	return v.value, ok
}

// Put adds or replaces an entry. If there is no room, it changes nothing and returns false.
func (t *Table[K, V]) Put(key K, value V) bool {
	entry := sized[V]{value, t.size(key, value)}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.cache.entries.CleanUp()
	room := t.maxBytes
	if old, ok := t.cache.Get(key); ok {
		room += uint64(weight(old.size))
	}
	if t.cache.entries.WeightedSize()+uint64(weight(entry.size)) > room {
		return false
	}
	t.cache.Set(key, entry)
	return true
}

// Delete removes an entry, and returns it if it was present.
func (t *Table[K, V]) Delete(key K) (V, bool) {
	v, ok := t.cache.Delete(key)
	return v.value, ok
}

// All visits the present entries in no order.
func (t *Table[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for key, v := range t.cache.All() {
			if !yield(key, v.value) {
				return
			}
		}
	}
}
