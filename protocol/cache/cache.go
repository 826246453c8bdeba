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
	entries  *otter.Cache[K, V]
	maxAge   time.Duration
	sweepDue atomic.Bool
}

// New makes a cache whose entries expire maxAge after they were set. size estimates the bytes that an entry retains.
func New[K comparable, V any](maxBytes int, maxAge time.Duration, size func(K, V) int) *Cache[K, V] {
	entries := otter.Must(&otter.Options[K, V]{
		MaximumWeight:    uint64(maxBytes),
		Weigher:          func(k K, v V) uint32 { return weight(size(k, v)) },
		ExpiryCalculator: otter.ExpiryWriting[K, V](maxAge),
		Executor:         func(evict func()) { evict() },
	})
	// The library's sweeper wakes every second. Ours runs only while there are entries, so an idle host rests.
	entries.StopAllGoroutines()
	return &Cache[K, V]{entries: entries, maxAge: maxAge}
}

func weight(size int) uint32 { return uint32(min(size+entryOverhead, math.MaxInt32)) }

// Get returns an entry that has neither expired nor been evicted.
func (c *Cache[K, V]) Get(key K) (V, bool) { return c.entries.GetIfPresent(key) }

// Set adds or replaces an entry. One that is larger than the cache is dropped.
func (c *Cache[K, V]) Set(key K, value V) {
	c.entries.Set(key, value)
	c.scheduleSweep()
}

// Delete removes an entry, and returns it if it was present.
func (c *Cache[K, V]) Delete(key K) (V, bool) { return c.entries.Invalidate(key) }

// All visits the present entries in no order.
func (c *Cache[K, V]) All() iter.Seq2[K, V] { return c.entries.All() }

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
