package traffic

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

func TestRefusedMessagesHaveADailyQuota(t *testing.T) {
	ctx, r, w := recording(t)
	const large = 2 * delivery.ChunkBytes
	entry := func(key string, size int) Entry {
		m := delivery.Message{System: care.Hospital, Direction: delivery.Inbound, Outcome: delivery.Refused}
		return Entry{Message: m, Key: key, Content: delivery.Content{Data: make([]byte, size)}}
	}
	keeps := func(e Entry, want int) (m delivery.Message) {
		t.Helper()
		if err := r.Commit(ctx, e); err != nil {
			t.Fatal(err)
		}
		var content delivery.Content
		w.County().Look(func(rd protocol.Reader) (err error) {
			if m, err = delivery.Logged(rd, e.ID(rd)); m.Kept > 0 {
				content, err = delivery.ReadContent(rd, e.ID(rd), m.Kept)
			}
			return err
		})
		if m.Kept != want || len(content.Data) != want {
			t.Errorf("%s: kept %d bytes and stored %d, want %d", e.Key, m.Kept, len(content.Data), want)
		}
		return m
	}
	for range maxCopies + 5 {
		keeps(entry("loop", 10), 10)
	}
	if m := keeps(entry("loop", 10), 10); m.Copies != maxCopies || r.refused.entries != maxCopies {
		t.Errorf("a retry loop stored %d copies and was charged %d", m.Copies, r.refused.entries)
	}

	r.refused.bytes = maxRefusedBytes - large
	invalid := entry("not stored", large)
	if invalid.System = ""; r.Commit(ctx, invalid) == nil {
		t.Error("an entry without a system was stored")
	}
	keeps(entry("fits", large), large)
	keeps(entry("fits", large), large)
	keeps(entry("cut", large), excerptBytes)

	r.refused.entries = maxRefused - 1
	keeps(entry("last", 10), 10)
	before := r.store.Last()
	keeps(entry("over", 10), 0)
	keeps(entry("also over", 10), 0)
	if r.store.Last() != before || len(r.pending) != 1 || (<-r.pending).Reason != overQuota {
		t.Error("want one note about the quota, and nothing else written")
	}
	replay := entry("last", 10)
	replay.Replay, replay.Reason = true, "still wrong"
	if keeps(replay, 10).Reason != replay.Reason {
		t.Error("the result of a replay was dropped")
	}

	w.Advance(quotaWindow)
	keeps(entry("cut", large), large)
}
