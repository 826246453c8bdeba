// Package cache keeps values in memory within a bound in bytes and an age. A Cache can evict any entry early, so it
// holds only what can be computed again. A Table keeps every entry for its whole age, and refuses more when it is full.
package cache

import (
	"iter"
	"time"
)

// Cache is safe for concurrent use. It needs no closing.
type Cache[K comparable, V any] struct {
	store store
	size  func(K, V) int
}

// New makes a cache whose entries expire maxAge after they were set. size estimates the bytes that an entry retains.
func New[K comparable, V any](maxBytes int, maxAge time.Duration, size func(K, V) int) *Cache[K, V] {
	return &Cache[K, V]{store: newStore(maxBytes, maxAge), size: size}
}

// Get returns an entry that has neither expired nor been evicted.
func (c *Cache[K, V]) Get(key K) (V, bool) {
	value, ok := c.store.get(key)
	return as[V](value), ok
}

// Set adds or replaces an entry. One that is larger than the cache is dropped.
func (c *Cache[K, V]) Set(key K, value V) { c.store.set(key, value, c.size(key, value)) }

// GetOrSet returns the present entry, or adds value and returns that.
func (c *Cache[K, V]) GetOrSet(key K, value V) V {
	if present, ok := c.Get(key); ok {
		return present
	}
	return as[V](c.store.setIfAbsent(key, value, c.size(key, value)))
}

// Delete removes an entry, and returns it if it was present.
func (c *Cache[K, V]) Delete(key K) (V, bool) {
	value, ok := c.store.delete(key)
	return as[V](value), ok
}

// Clear removes all entries.
func (c *Cache[K, V]) Clear() { c.store.clear() }

// All visits the present entries in no order.
func (c *Cache[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		c.store.each(func(key, value any) bool { return yield(as[K](key), as[V](value)) })
	}
}

// as gives the zero value for nil.
func as[T any](v any) T {
	typed, _ := v.(T)
	return typed
}
