package store

import (
	"testing"
	"time"

	"xiangyi/protocol"
)

// mustForgetDecoded fails unless a record that was decoded before the event has to be parsed again after it.
func mustForgetDecoded(t *testing.T, event func()) {
	t.Helper()
	w := protocol.Write{Value: protocol.Value(`{"name":"` + t.Name() + `"}`)}
	parse := func() uint64 {
		var record struct {
			Name string `json:"name"`
		}
		before := protocol.Decodes.Load()
		must(t, w.Decode(&record))
		if record.Name != t.Name() {
			t.Fatalf("decoded %+v", record)
		}
		return protocol.Decodes.Load() - before
	}
	parse()
	if parse() != 0 {
		t.Fatal("the record is not cached")
	}
	event()
	if parse() == 0 {
		t.Error("the record is still cached")
	}
}

func TestErasureEmptiesTheDecodedRecords(t *testing.T) {
	now := noon
	o := stationOptions(t.TempDir())
	o.Now, o.Site = func() time.Time { return now }, protocol.County
	d := openDB(t, o)
	written := do(t, d, order, func(tx protocol.Tx) error {
		_, err := tx.Put(protocol.Draft{Ref: visitRef("old"), Subject: "p1", Value: visitValue("east", "2030-01-07T08:00:00Z")})
		return err
	})
	now = noon.AddDate(15, 0, 1)
	mustForgetDecoded(t, func() {
		_, err := wipes(t, d, written.Rev(0))
		must(t, err)
	})
}

func TestEvictionEmptiesTheDecodedRecords(t *testing.T) {
	c := openCounty(t)
	f := newFollower(c)
	d := station(t, "v01", t.TempDir())
	f.begin(lookedUp)
	c.write(about("p-9", "theirs", nil))
	c.settle(d)
	mustForgetDecoded(t, func() {
		f.end(lookedUp)
		c.settle(d)
		emptied(t, d, lookedUp)
	})
}

func TestClosingEmptiesTheDecodedRecords(t *testing.T) {
	d := openDB(t, stationOptions(t.TempDir()))
	mustForgetDecoded(t, func() { must(t, d.Close()) })
}
