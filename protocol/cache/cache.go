// Package cache keeps values in memory within a bound in bytes and an age. A Cache can evict any entry early, so it
// holds only what can be computed again. A Table keeps every entry for its whole age, and refuses more when it is full.
package cache

import (
	"iter"
	"math"
	"sync/atomic"
	"time"

	"github.com/maypok86/otter/v2"
)

// entryOverhead is about what an entry costs besides its key and value, in bytes.
const entryOverhead = 128

// Cache is safe for concurrent use. It needs no closing.
type Cache[K comparable, V any] struct {
	entries  *otter.Cache[K, sized[V]]
	maxAge   time.Duration
	size     func(K, V) int
	sweepDue atomic.Bool
}

type sized[V any] struct {
	value V
	bytes uint32
}

// New makes a cache whose entries expire maxAge after they were set. size estimates the bytes that an entry retains.
func New[K comparable, V any](maxBytes int, maxAge time.Duration, size func(K, V) int) *Cache[K, V] {
	entries := otter.Must(&otter.Options[K, sized[V]]{
		MaximumWeight:    uint64(maxBytes),
		Weigher:          func(_ K, v sized[V]) uint32 { return v.bytes },
		ExpiryCalculator: otter.ExpiryWriting[K, sized[V]](maxAge),
		Executor:         func(evict func()) { evict() },
	})
	// The library's sweeper wakes every second. Ours runs only while there are entries, so an idle host rests.
	entries.StopAllGoroutines()
	return &Cache[K, V]{entries: entries, maxAge: maxAge, size: size}
}

// Get returns an entry that has neither expired nor been evicted.
func (c *Cache[K, V]) Get(key K) (V, bool) {
	entry, ok := c.entries.GetIfPresent(key)
	return entry.value, ok
}

// Set adds or replaces an entry. One that is larger than the cache is dropped.
func (c *Cache[K, V]) Set(key K, value V) {
	entry := c.weigh(key, value)
	c.makeRoom(entry.bytes)
	c.entries.Set(key, entry)
	c.scheduleSweep()
}

// GetOrSet returns the present entry, or adds value and returns that.
func (c *Cache[K, V]) GetOrSet(key K, value V) V {
	if present, ok := c.Get(key); ok {
		return present
	}
	entry := c.weigh(key, value)
	c.makeRoom(entry.bytes)
	entry, _ = c.entries.SetIfAbsent(key, entry)
	c.scheduleSweep()
	return entry.value
}

// Delete removes an entry, and returns it if it was present.
func (c *Cache[K, V]) Delete(key K) (V, bool) {
	entry, ok := c.entries.Invalidate(key)
	return entry.value, ok
}

// Clear removes all entries.
func (c *Cache[K, V]) Clear() { c.entries.InvalidateAll() }

// All visits the present entries in no order.
func (c *Cache[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for key, entry := range c.entries.All() {
			if !yield(key, entry.value) {
				return
			}
		}
	}
}

func (c *Cache[K, V]) weigh(key K, value V) sized[V] {
	return sized[V]{value, uint32(min(c.size(key, value)+entryOverhead, math.MaxInt32))}
}

// makeRoom evicts the least used entries. Left to itself, a full otter cache rejects a key that it has not seen before,
// and here the newest entry is usually the next one to be read.
func (c *Cache[K, V]) makeRoom(bytes uint32) {
	maxBytes := int64(c.entries.GetMaximum())
	excess := int64(c.entries.WeightedSize()) + int64(bytes) - maxBytes
	if excess <= 0 || int64(bytes) > maxBytes {
		return
	}
	var victims []K
	for entry := range c.entries.Coldest() { // holds the cache's lock
		victims = append(victims, entry.Key)
		if excess -= int64(entry.Weight); excess <= 0 {
			break
		}
	}
	for _, key := range victims {
		c.entries.Invalidate(key)
	}
}

// scheduleSweep has expired entries released, even if the cache is never used again.
func (c *Cache[K, V]) scheduleSweep() {
	if !c.sweepDue.CompareAndSwap(false, true) {
		return
	}
	time.AfterFunc(max(c.maxAge/4, time.Second), func() {
		c.sweepDue.Store(false)
		c.entries.CleanUp()
		if c.entries.EstimatedSize() > 0 {
			c.scheduleSweep()
		}
	})
}
