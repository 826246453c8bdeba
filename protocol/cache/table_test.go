package cache

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestFullTableRefusesAndEvictsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table := NewTable(10*(1000+entryOverhead), time.Hour, bySize)
		for key := range 1000 {
			if got := table.Put(key, make([]byte, 1000)); got != (key < 10) {
				t.Fatalf("Put(%d) = %v", key, got)
			}
		}
		for key := range 10 {
			if _, ok := table.Get(key); !ok {
				t.Errorf("entry %d was evicted", key)
			}
		}
		if !table.Put(3, make([]byte, 1000)) || table.Put(3, make([]byte, 1001)) {
			t.Error("a replacement must get exactly the room of the old entry")
		}
		table.Delete(4)
		if !table.Put(10, make([]byte, 1000)) {
			t.Error("a deleted entry left no room")
		}
		time.Sleep(time.Hour + 2*time.Second)
		if !table.Put(11, make([]byte, 10_000)) {
			t.Error("expired entries left no room")
		}
		time.Sleep(2 * time.Hour)
	})
}

func TestSizeOfCountsNestedDataAndEndsOnCycles(t *testing.T) {
	type node struct {
		text  string
		raw   []byte
		named map[string]any
		next  *node
	}
	n := &node{text: strings.Repeat("a", 1000), raw: make([]byte, 10, 2000)}
	n.named, n.next = map[string]any{"k": []string{strings.Repeat("b", 4000)}}, n
	if got := SizeOf("key", n); got < 7000 || got > 7500 {
		t.Errorf("got %d bytes", got)
	}
}
