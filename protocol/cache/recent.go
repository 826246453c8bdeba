package cache

import "sync"

// Recent keeps the entries that were used last, in two generations of at most Bytes each. It is for values that cost
// microseconds to make, where a Cache's bookkeeping would cost more than it saves. It is safe for concurrent use.
type Recent[K comparable, V any] struct {
	Bytes int

	mu         sync.Mutex
	young, old map[K]recentEntry[V]
	youngBytes int
}

type recentEntry[V any] struct {
	value V
	bytes int
}

// Get returns an entry that has not been evicted.
func (c *Recent[K, V]) Get(key K) (V, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	entry, ok := c.young[key]
	if ok {
		return entry.value, true
	}
	if entry, ok = c.old[key]; ok {
		c.add(key, entry)
	}
	return entry.value, ok
}

// Set adds an entry that retains so many bytes. One that would push out many others is dropped.
func (c *Recent[K, V]) Set(key K, value V, bytes int) {
	if bytes > c.Bytes/16 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.add(key, recentEntry[V]{value, bytes + entryOverhead})
}

// Clear removes all entries.
func (c *Recent[K, V]) Clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.young, c.old = nil, nil
}

func (c *Recent[K, V]) add(key K, entry recentEntry[V]) {
	if c.young == nil || c.youngBytes+entry.bytes > c.Bytes {
		c.old, c.young, c.youngBytes = c.young, map[K]recentEntry[V]{}, 0
	}
	c.young[key] = entry
	c.youngBytes += entry.bytes
}
