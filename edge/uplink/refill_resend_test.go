package uplink

import (
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// scriptedJournal has a backlog of one lane, which shrinks by one Change a second until only unreadable ones are left.
type scriptedJournal struct {
	began               time.Time
	epoch               protocol.Cursor
	backlog, unreadable int
}

func (j scriptedJournal) Epoch() (protocol.Cursor, error) { return j.epoch, nil }

func (j scriptedJournal) Waiting() (w store.Waiting, _ error) {
	if left := max(j.backlog-int(time.Since(j.began)/time.Second), j.unreadable); left > 0 {
		w.Count[protocol.Clinical], w.Oldest[protocol.Clinical] = uint64(left), protocol.HLC(1+j.backlog-left)
	}
	return w, nil
}

func TestReplacementWaitsForTheResendUntilItStalls(t *testing.T) {
	const epoch = 7
	for name, c := range map[string]struct {
		journal scriptedJournal
		offline time.Duration
		sent    bool
		after   time.Duration
	}{
		"nothing to send":      {scriptedJournal{epoch: epoch}, 0, true, 0},
		"long backlog":         {scriptedJournal{epoch: epoch, backlog: 100}, 0, true, 100 * time.Second},
		"unreadable Change":    {scriptedJournal{epoch: epoch, backlog: 50, unreadable: 10}, 0, false, 40*time.Second + stallTime},
		"cannot resynchronise": {scriptedJournal{}, 0, false, stallTime},
		"offline":              {scriptedJournal{}, time.Minute, false, time.Minute + stallTime},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			c.journal.began = began
			r := &resend{journal: c.journal, online: func() bool { return time.Since(began) > c.offline }}
			sent, err := r.await(t.Context(), epoch)
			if took := time.Since(began); err != nil || sent != c.sent || took != c.after || r.stalled.Load() == sent {
				t.Errorf("%s: sent %v after %v, error %v; want %v after %v", name, sent, took, err, c.sent, c.after)
			}
		})
	}
}
