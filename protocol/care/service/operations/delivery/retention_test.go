package delivery

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

type sweptLog struct {
	*caretest.World
	t       *testing.T
	service care.Service
	holds   map[care.ID]bool
}

func newSweptLog(t *testing.T) *sweptLog {
	l := &sweptLog{t: t, holds: map[care.ID]bool{}}
	l.service = WithRetention(func(_ protocol.Reader, person care.ID) (bool, error) { return l.holds[person], nil })
	l.World = caretest.New(t, l.service)
	return l
}

func (l *sweptLog) add(id care.ID, outcome Outcome, chunks int, first Content) {
	for n := 1; n < chunks; n++ {
		l.County().Do(connector, StoreContent, ChunkInput{ID: id, N: n, Data: []byte("OBX")})
	}
	size := chunks * ChunkBytes
	m := Message{System: care.Hospital, Direction: Inbound, Outcome: outcome, Size: size, Kept: size}
	l.County().Do(connector, LogMessage, LogInput{ID: id, Message: m, First: first})
}

// expect counts the records of each message: its entry and its chunks.
func (l *sweptLog) expect(records int, ids ...care.ID) {
	l.t.Helper()
	for _, id := range ids {
		refs, got := []protocol.Ref{MessageKind.Ref(id)}, 0
		for n := range 128 {
			refs = append(refs, contentRef(id, n))
		}
		l.County().Look(func(r protocol.Reader) error {
			for _, ref := range refs {
				if history, _ := r.History(ref); len(history) > 0 {
					got++
				}
			}
			return nil
		})
		if got != records {
			l.t.Errorf("%s has %d records, want %d", id, got, records)
		}
	}
}

func (l *sweptLog) due() (steps []care.Request) {
	l.County().Look(func(r protocol.Reader) (err error) {
		steps, err = l.service.Chores(r)
		return err
	})
	return steps
}

func (l *sweptLog) sweepAfter(years, days int) {
	l.At(l.Now().AddDate(years, 0, days))
	l.Chores()
}

func TestOnlyResolvedMessagesExpire(t *testing.T) {
	l := newSweptLog(t)
	for _, outcome := range []Outcome{Succeeded, Failed, Ignored, Dismissed, Refused, Replaying} {
		l.add(care.ID(outcome), outcome, 1, Content{Person: "p1"})
	}
	l.add("empty", Succeeded, 0, Content{})
	l.add("large", Dismissed, 128, Content{})
	l.add("held", Succeeded, 1, Content{Person: "p2"})
	l.add("parked", Failed, 1, Content{About: visit})
	l.County().Do(connector, Record, about(care.DeliveryParked))
	l.holds["p2"] = true

	l.sweepAfter(3, -1)
	l.expect(2, "succeeded")
	l.sweepAfter(0, 2)
	l.expect(0, "succeeded", "failed", "ignored", "dismissed", "empty", "large")
	l.expect(2, "refused", "replaying", "held", "parked")
	if len(l.due()) > 0 {
		t.Error("the sweep does not rest")
	}

	clear(l.holds)
	l.County().Do(connector, Record, about(care.DeliveryAcknowledged))
	l.County().Do(operator, Dismiss, MessageInput{"refused"})
	l.sweepAfter(0, 1)
	l.expect(0, "held", "parked")
	l.expect(2, "refused")
	l.sweepAfter(3, 0)
	l.expect(0, "refused")
}

func TestSweepRechecksAndSurvivesInterruption(t *testing.T) {
	l := newSweptLog(t)
	l.add("large", Dismissed, 100, Content{})
	l.Advance(time.Second)
	l.add("held", Succeeded, 1, Content{Person: "p1"})
	l.add("replayed", Dismissed, 1, Content{})
	l.At(l.Now().AddDate(3, 0, 1))
	steps := l.due()
	l.County().Run(steps[0])
	l.County().Refused("not-refused", operator, Replay, MessageInput{"large"})

	l.add("large", Refused, 100, Content{}) // the hospital sends it again
	l.holds["p1"] = true
	l.County().Do(operator, Replay, MessageInput{"replayed"})
	l.County().Run(steps[1])
	l.expect(2, "held", "replayed")
	l.expect(101, "large")
}

func TestUnresolvedMessagesDoNotBlockTheSweep(t *testing.T) {
	l := newSweptLog(t)
	for n := range sweepPage + 1 {
		l.add(care.ID(fmt.Sprint("m", n)), Refused, 0, Content{})
	}
	l.Advance(time.Second)
	l.add("later", Succeeded, 1, Content{})
	l.sweepAfter(3, 1)
	l.Chores()
	l.Chores()
	l.expect(0, "later")
}
