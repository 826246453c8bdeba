package cache

import (
	"testing"
	"testing/synctest"
	"time"
)

func bySize(_ int, v []byte) int { return len(v) }

func TestCacheStaysWithinItsBytes(t *testing.T) {
	c := New(100_000, time.Hour, bySize)
	for key := range 1000 {
		c.Set(key, make([]byte, 1000))
	}
	held := 0
	for _, v := range c.All() {
		held += len(v)
	}
	if held > 100_000 || held < 50_000 {
		t.Errorf("it holds %d bytes", held)
	}
}

func TestUnusedCacheReleasesExpiredEntries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := New(100_000, time.Hour, bySize)
		c.Set(1, []byte("a"))
		time.Sleep(59 * time.Minute)
		if _, ok := c.Get(1); !ok {
			t.Fatal("the entry expired early")
		}
		time.Sleep(time.Hour)
		if n := c.store.(*otterStore).entries.EstimatedSize(); n != 0 {
			t.Errorf("%d entries are still held", n)
		}
	})
}

func TestDeleteReturnsAnEntryOnce(t *testing.T) {
	c := New(100_000, time.Hour, bySize)
	c.Set(1, []byte("a"))
	if v, ok := c.Delete(1); !ok || string(v) != "a" {
		t.Errorf("got %q, %v", v, ok)
	}
	if _, ok := c.Delete(1); ok {
		t.Error("the entry was returned twice")
	}
}

func TestFullCacheKeepsItsNewestEntries(t *testing.T) {
	c := New(100_000, time.Hour, bySize)
	for key := range 1000 {
		c.Set(key, make([]byte, 1000))
		if key < 2 {
			continue
		}
		if _, ok := c.Get(key - 2); !ok {
			t.Fatalf("entry %d was evicted before its first use", key-2)
		}
	}
}

func TestGetOrSetKeepsTheFirstValue(t *testing.T) {
	c := New(100_000, time.Hour, bySize)
	if first, second := c.GetOrSet(1, []byte("a")), c.GetOrSet(1, []byte("b")); string(first)+string(second) != "aa" {
		t.Errorf("got %q and %q", first, second)
	}
}
