package catalogue

import (
	"context"
	"errors"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// news is a feed of Changes that write one record each.
type news struct{ kinds []protocol.Kind }

func (n *news) Last() protocol.Cursor { return protocol.Cursor(len(n.kinds)) }

func (n *news) Next(_ context.Context, after protocol.Cursor, most int, _ func(*protocol.Change) bool) (out []protocol.Item, _ error) {
	for i := int(after); i < len(n.kinds) && len(out) < most; i++ {
		out = append(out, protocol.Item{Cursor: protocol.Cursor(i + 1), Change: protocol.Change{Writes: []protocol.Write{{Ref: protocol.Ref{Kind: n.kinds[i], ID: "a"}}}}})
	}
	if len(out) == 0 {
		return nil, errors.New("nobody may wait here")
	}
	return out, nil
}

func TestTheMenuIsReadAgainWhenWhatIsOfferedChanges(t *testing.T) {
	feed, reads, fails := &news{}, 0, error(nil)
	now := time.Date(2031, 5, 4, 8, 0, 0, 0, time.UTC)
	m := &Menu{Feed: feed, Now: func() time.Time { return now }, Read: func(context.Context) (map[string]bool, error) {
		reads++
		return map[string]bool{}, fails
	}}
	look := func(want int, why string) {
		t.Helper()
		if _, err := m.Closed(t.Context()); (err != nil) != (fails != nil) || reads != want {
			t.Errorf("%s: read %d times, want %d; %v", why, reads, want, err)
		}
	}
	look(1, "the first page")
	look(1, "the next")
	for range 300 {
		feed.kinds = append(feed.kinds, "appointment")
	}
	look(1, "others' bookings")
	for n, kind := range []protocol.Kind{care.KindItem, care.KindTerminal, care.KindOrganisation} {
		feed.kinds = append(feed.kinds, kind, "appointment")
		look(2+n, string(kind))
		look(2+n, "after "+string(kind))
	}
	for range 2 * mostNews {
		feed.kinds = append(feed.kinds, "appointment")
	}
	look(5, "after a long silence")
	feed.kinds, fails = append(feed.kinds, care.KindItem), errors.New("the disk")
	look(6, "records that cannot be read")
	fails = nil
	look(7, "and can again")
	now = now.Add(lasts)
	look(8, "what came past the feed")
}
