package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
)

// pausedLeader swallows requests, as the subscription of a stopped process does, until a successor subscribes.
type pausedLeader struct {
	term     atomic.Uint64
	answers  atomic.Bool
	executed atomic.Int32
}

func (p *pausedLeader) Ask(ctx context.Context, what string, _ []byte) ([]byte, error) {
	if !p.answers.Load() {
		<-ctx.Done()
		return nil, fmt.Errorf("%w: %w", protocol.ErrUnknown, ctx.Err())
	}
	if what == "do" {
		p.executed.Add(1)
	}
	return []byte("{}"), nil
}

func TestForwardedRequestFollowsAChangeOfLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var county pausedLeader
		county.term.Store(1)
		county.answers.Store(true)
		f := &forwarder{gate: &county, term: county.term.Load}
		do := func() error { _, err := f.Ask(t.Context(), "do", nil); return err }
		if err := do(); err != nil {
			t.Fatal(err)
		}
		county.answers.Store(false)
		began := time.Now()
		time.AfterFunc(time.Second, func() { county.term.Store(2) })
		time.AfterFunc(1300*time.Millisecond, func() { county.answers.Store(true) }) // it subscribes after the election
		if err := do(); !errors.Is(err, protocol.ErrUnknown) {
			t.Fatalf("in flight at the old leader: %v", err)
		}
		if err := do(); err != nil || time.Since(began) > 1500*time.Millisecond || county.executed.Load() != 2 {
			t.Errorf("the repeat took until %v, with %d executions: %v", time.Since(began), county.executed.Load(), err)
		}
		county.answers.Store(false)
		county.term.Store(3)
		if err := do(); !errors.Is(err, protocol.ErrNotLeader) {
			t.Errorf("without a leader: %v", err)
		}
	})
}

func overTheWire(t *testing.T, sent any) error {
	t.Helper()
	raw, err := json.Marshal(sent)
	if err != nil {
		t.Fatal(err)
	}
	var v verdict
	if err := json.Unmarshal(raw, &v); err != nil {
		t.Fatal(err)
	}
	return v.error()
}

func TestRefusalReadsTheSameOnAFollower(t *testing.T) {
	words, err := screen.LoadWords(identity.Service().Screens)
	if err != nil {
		t.Fatal(err)
	}
	translated := protocol.Refuse("locked", "输错次数太多，请 %d 分钟后再试，或请管理员解锁", 15)
	if words.Text(screen.English, translated.Words) == translated.Words {
		t.Fatal("the sample has no English")
	}
	for _, want := range []*protocol.Refusal{
		translated.OnField("password").Offer("/identity/signin"),
		protocol.Refuse("none", "没有参数"),
		protocol.Refuse("integers", "%d %02d %d %v", int64(math.MaxInt64), uint8(7), -3, 12_000_000),
		protocol.Refuse("floats", "%v %.1f %g %v %v", 36.5, 40.0, float32(0.1), 1e6, math.Inf(1)),
		protocol.Refuse("texts", "“%s” %s %q %v %v", "500", care.ID("d01"), "王", true, []string{"a", "b"}),
		protocol.Refuse("named", "%d 月 %s %v", time.March, time.March, 90*time.Second),
	} {
		got, ok := protocol.AsRefusal(overTheWire(t, verdictOf(care.Answer{}, fmt.Errorf("action: %w", want))))
		if !ok || got.Code != want.Code || got.Field != want.Field || got.Next != want.Next {
			t.Fatalf("%+v arrives as %+v", *want, got)
		}
		for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
			if a, b := words.Text(lang, got.Words, got.Args...), words.Text(lang, want.Words, want.Args...); a != b {
				t.Errorf("the follower says %q and the leader %q", a, b)
			}
		}
	}
}

func TestStoreErrorsKeepTheirMeaningOnAFollower(t *testing.T) {
	for sent, want := range map[error]error{
		protocol.ErrSpace:  protocol.ErrSpace,
		protocol.ErrClosed: protocol.ErrNotLeader,
		errors.Join(protocol.ErrNotLeader, protocol.ErrClosed, protocol.ErrUnknown): protocol.ErrUnknown,
	} {
		if got := overTheWire(t, verdictOf(care.Answer{}, sent)); !errors.Is(got, want) {
			t.Errorf("%v arrives as %v", sent, got)
		}
	}
}
