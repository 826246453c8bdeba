package connecttest

import (
	"context"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"xiangyi/cloud/connect/fhir"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

// follower is a node that hears of no export job until the ledger grows beyond behindAt.
type follower struct {
	protocol.Store
	behindAt *atomic.Uint64
}

func (f follower) View(ctx context.Context, look func(protocol.Reader) error) error {
	if uint64(f.Last()) > f.behindAt.Load() {
		return f.Store.View(ctx, look)
	}
	return f.Store.View(ctx, func(r protocol.Reader) error { return look(withoutJobs{r}) })
}

type withoutJobs struct{ protocol.Reader }

func (r withoutJobs) Get(ref protocol.Ref) (protocol.Record, error) {
	if ref.Kind == subscribers.KindExport {
		return protocol.Record{}, protocol.ErrNotFound
	}
	return r.Reader.Get(ref)
}

func (f *fixture) testLaggingNode() {
	header, err := f.demo.Copy(f.t.Context(), http.MethodGet, "$export", "", io.Discard)
	f.must(err)
	f.behindAt.Store(uint64(f.county.Model.Last()))
	f.expect(f.demo, 200, header.Get("Content-Location"))
}

// testRestore declares a part of the ledger lost.
func (f *fixture) testRestore() {
	_, keptPage := f.page(f.demo, "Organization?_count=1")
	restore := fhir.Restore{Kept: f.county.Model.Last(), At: f.Now().Add(time.Minute)}
	f.signIn(f.demo)
	_, lostPage := f.page(f.demo, "Organization?_count=1")
	since := f.Now().Add(30 * time.Second).UTC().Format(time.RFC3339)

	// Stations give back the lost county's Changes, whose clocks are earlier than the client's last export.
	restore.Resumed = f.county.Model.Last() + 1
	f.resident("resent")
	f.Settle()
	f.signIn(f.demo)
	f.Advance(2 * time.Minute)
	f.restores = []fhir.Restore{restore}
	f.restart(f.t.TempDir())

	f.expect(f.demo, 200, keptPage)
	f.contains(f.expect(f.demo, 410, lostPage), "restored")
	f.search(f.demo, 1, "Patient?_lastUpdated=gt"+since)
	lines, next := f.export(f.demo, "$export?_since="+since)
	f.contains(lines, `"resourceType":"Patient"`, "restored from a backup")
	for _, target := range []string{"$export", "$export?_since=" + next} {
		lines, _ = f.export(f.demo, target)
		f.contains(lines, "!OperationOutcome")
	}
}

// testPolling commits on a whole second, which must not be written as if it stood for all of that second.
func (f *fixture) testPolling() {
	f.At(f.Now().Truncate(time.Second).Add(time.Second))
	_, since := f.export(f.demo, "$export?_type=Organization")
	f.resident("polled")
	f.Settle()
	f.search(f.demo, 1, "Patient?_lastUpdated=gt"+since)
}
