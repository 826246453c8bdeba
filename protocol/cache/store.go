package cache

import (
	"math"
	"sync/atomic"
	"time"

	"github.com/maypok86/otter/v2"
)

// store hides otter's generic types from the packages that use a Cache. The compiler instantiates them again in every
// package that can reach them, which costs seconds and most of a megabyte for each type of entry.
type store interface {
	get(key any) (any, bool)
	set(key, value any, bytes int)
	setIfAbsent(key, value any, bytes int) any
	bytesAfterSet(key any, bytes int) uint64
	delete(key any) (any, bool)
	clear()
	each(yield func(key, value any) bool)
}

// entryOverhead is about what an entry costs besides its key and value, in bytes.
const entryOverhead = 128

type otterStore struct {
	entries  *otter.Cache[any, sized]
	maxAge   time.Duration
	sweepDue atomic.Bool
}

type sized struct {
	value any
	bytes uint32
}

func weigh(value any, bytes int) sized {
	return sized{value, uint32(min(bytes+entryOverhead, math.MaxInt32))}
}

// newStore must not be inlined, which would show its callers the types that store hides.
//
//go:noinline
func newStore(maxBytes int, maxAge time.Duration) store {
	entries := otter.Must(&otter.Options[any, sized]{
		MaximumWeight:    uint64(maxBytes),
		Weigher:          func(_ any, v sized) uint32 { return v.bytes },
		ExpiryCalculator: otter.ExpiryWriting[any, sized](maxAge),
		Executor:         func(evict func()) { evict() },
	})
	// The library's sweeper wakes every second. Ours runs only while there are entries, so an idle host rests.
	entries.StopAllGoroutines()
	return &otterStore{entries: entries, maxAge: maxAge}
}

func (c *otterStore) get(key any) (any, bool) {
	entry, ok := c.entries.GetIfPresent(key)
	return entry.value, ok
}

func (c *otterStore) set(key, value any, bytes int) {
	entry := weigh(value, bytes)
	c.makeRoom(entry.bytes)
	c.entries.Set(key, entry)
	c.scheduleSweep()
}

func (c *otterStore) setIfAbsent(key, value any, bytes int) any {
	entry := weigh(value, bytes)
	c.makeRoom(entry.bytes)
	entry, _ = c.entries.SetIfAbsent(key, entry)
	c.scheduleSweep()
	return entry.value
}

// bytesAfterSet is what the entries that have not expired would take, if a key were set and nothing evicted.
func (c *otterStore) bytesAfterSet(key any, bytes int) uint64 {
	c.entries.CleanUp()
	replaced, _ := c.entries.GetIfPresent(key)
	total := c.entries.WeightedSize() + uint64(weigh(nil, bytes).bytes)
	return total - min(total, uint64(replaced.bytes))
}

func (c *otterStore) delete(key any) (any, bool) {
	entry, ok := c.entries.Invalidate(key)
	return entry.value, ok
}

func (c *otterStore) clear() { c.entries.InvalidateAll() }

func (c *otterStore) each(yield func(key, value any) bool) {
	for key, entry := range c.entries.All() {
		if !yield(key, entry.value) {
			return
		}
	}
}

// makeRoom evicts the least used entries. Left to itself, a full otter cache rejects a key that it has not seen before,
// and here the newest entry is usually the next one to be read.
func (c *otterStore) makeRoom(bytes uint32) {
	maxBytes := int64(c.entries.GetMaximum())
	excess := int64(c.entries.WeightedSize()) + int64(bytes) - maxBytes
	if excess <= 0 || int64(bytes) > maxBytes {
		return
	}
	var victims []any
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
func (c *otterStore) scheduleSweep() {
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
