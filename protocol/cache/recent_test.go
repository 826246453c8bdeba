package cache

import "testing"

func TestRecentKeepsWhatIsUsedWithinItsBound(t *testing.T) {
	const bytes, entries = 128, 1000
	c := Recent[int, int]{Bytes: 100 * (bytes + entryOverhead)}
	c.Set(-1, -1, c.Bytes/2)
	if _, ok := c.Get(-1); ok {
		t.Error("an entry of half the cache was kept")
	}
	for i := range entries {
		c.Set(i, i, bytes)
		if _, ok := c.Get(0); !ok {
			t.Fatalf("the entry in use was evicted by entry %d", i)
		}
	}
	if held := len(c.young) + len(c.old); held < 100 || held > 200 {
		t.Errorf("the cache holds %d entries, want 100 to 200", held)
	}
	c.Clear()
	if _, ok := c.Get(entries - 1); ok {
		t.Error("an entry outlived Clear")
	}
}
