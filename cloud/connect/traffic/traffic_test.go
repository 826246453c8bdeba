package traffic

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"syscall"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/delivery"
)

func recording(t *testing.T) (context.Context, *Recorder, *caretest.World) {
	w := caretest.New(t, delivery.Service())
	r := New(w.County().Engine, w.County().Model, w.Now, slog.New(slog.DiscardHandler))
	return With(t.Context(), r), r, w
}

func TestBacklogShowsWithoutReceiptsAndIsWrittenOnlyOnChange(t *testing.T) {
	ctx, r, w := recording(t)
	failing := func() []delivery.Status {
		if err := r.publish(ctx, r.engine); err != nil {
			t.Fatal(err)
		}
		return caretest.Show[delivery.OpenPage](w.County(), caretest.Staff("s01", care.Scheduler), "delivery.open", nil).Failing
	}
	queue := delivery.Queue{System: care.Hospital, Waiting: 3, Oldest: w.Now()}
	Report(ctx, queue, syscall.ECONNREFUSED)
	if got := failing(); len(got) != 1 || got[0].Waiting != 3 || got[0].Problems[0].Reason != "对方拒绝连接" {
		t.Fatalf("shown: %+v", got)
	}
	before := r.store.Last()
	Report(ctx, queue, fmt.Errorf("from another port: %w", syscall.ECONNREFUSED))
	if failing(); r.store.Last() != before {
		t.Error("a retry was written to the ledger")
	}
	if Forget(ctx, care.Hospital); len(failing()) != 0 {
		t.Error("a job that ended still fails")
	}
}

func TestARefusalIsShownWithoutItsCode(t *testing.T) {
	ctx, r, _ := recording(t)
	Report(ctx, delivery.Queue{System: care.Platform}, fmt.Errorf("send: %w", protocol.Refuse("partner-not-approved", "还没有批准")))
	if q := r.Gauges()[0]; q.Reason != "还没有批准" || q.Detail != "" {
		t.Errorf("the queue is %+v", q)
	}
}

func TestRetriesAreLoggedOnceAndLargeMessagesFit(t *testing.T) {
	ctx, r, _ := recording(t)
	large := []byte(strings.Repeat("\xff\x00", 1<<19))
	for _, refusal := range []string{string(large), string(large), ""} {
		ctx, end := Begin(ctx, Entry{Message: delivery.Message{System: care.Platform}, Key: "one"})
		Capture(ctx, Wire{Type: string(large), Request: large, Response: large})
		end(refusal, nil)
	}
	if len(r.pending) != 2 {
		t.Fatalf("%d entries, want a failure and a success", len(r.pending))
	}
	if e := <-r.pending; r.write(ctx, &e) != nil || e.Outcome != delivery.Failed || e.Kept != excerptBytes {
		t.Errorf("not stored as an excerpt: %+v", e.Message)
	}
}

func TestAnOutageLogsFewRetriesWhateverTheBacklog(t *testing.T) {
	ctx, r, w := recording(t)
	const backlog = 200
	round := func(refusal string, want int) {
		t.Helper()
		before := len(r.pending)
		for n := range backlog {
			_, end := Begin(ctx, Entry{Message: delivery.Message{System: care.Platform}, Key: fmt.Sprint(n)})
			end(refusal, nil)
		}
		if got := len(r.pending) - before; got != want {
			t.Errorf("%q: %d entries, want %d", refusal, got, want)
		}
	}
	round("fault, trace 1", backlog)
	round("fault, trace 2", maxRetries)
	round("fault, trace 3", 0)
	w.Advance(repeatWindow)
	round("fault, trace 1", maxRetries)
	round("", backlog)
}

func TestRecipientWithoutApprovalIsPausedAndNotFailing(t *testing.T) {
	ctx, r, w := recording(t)
	var unapproved error
	w.County().Look(func(rd protocol.Reader) error {
		unapproved = care.MayGive(rd, care.Platform)
		return nil
	})
	for want, problem := range map[string]error{"已暂停传送": unapproved, "接口异常": syscall.ECONNREFUSED} {
		Report(ctx, delivery.Queue{System: care.Platform, Waiting: 1}, problem)
		if err := r.publish(ctx, r.engine); err != nil {
			t.Fatal(err)
		}
		page := caretest.Show[delivery.OpenPage](w.County(), caretest.Staff("o01", care.Operator), "delivery.open", nil)
		if got := page.Systems.Rows[0].Cells[1].Mark.Text; got != want {
			t.Errorf("the console says %s, want %s", got, want)
		}
	}
}
