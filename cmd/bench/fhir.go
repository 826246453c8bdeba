package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"xiangyi/cloud/connect/fhir"
	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
)

const (
	fhirVisits     = 4
	fhirPerPatient = 1 + fhirVisits*5 // a visit is an Encounter, a Composition, a Condition and two Observations
)

// fhirInterface exports and searches a one-node ledger on disk over HTTP, audit included, at one size and at ten
// times that. The client has the text grant, the most costly one.
func fhirInterface(r *run) error {
	l, engine, stop, err := r.fhirLedger()
	if err != nil {
		return err
	}
	defer stop()
	host := httptest.NewUnstartedServer(nil)
	defer host.Close()
	private, public, err := fhirclient.NewKey()
	for _, q := range demo.FHIRClient(public, "") {
		if err == nil {
			_, err = engine.Do(r.ctx, q)
		}
	}
	if err != nil {
		return err
	}
	c := &fhirclient.Client{Origin: "http://" + host.Listener.Addr().String(), ID: demo.FHIRClientID, Key: private}
	server, err := fhir.Open(fhir.Config{
		Address: c.Origin, Rate: 10_000, Dir: filepath.Join(r.dir, "fhir"), Secret: []byte(rand.Text()),
		Store: l, Engine: engine, Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return err
	}
	defer server.Close()
	host.Config.Handler = server
	host.Start()
	patients := sized(r, 100, 500, 500) // at the first size
	for _, size := range []struct {
		from, to int
		suffix   string
	}{{0, patients, ""}, {patients, 10 * patients, "_10x"}} {
		if err := r.fhirFill(l, size.from, size.to); err != nil {
			return err
		}
		if err := r.fhirExport(c, size.to*fhirPerPatient, size.suffix); err != nil {
			return err
		}
	}
	return r.fhirSearch(c)
}

func (r *run) fhirLedger() (l *ledger.Ledger, engine *care.Engine, stop func(), err error) {
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return nil, nil, nil, err
	}
	return r.fhirLedgerWith(countyKeys(key))
}

func countyKeys(key *seal.PrivateKey) seal.Keyring {
	return seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key})
}

func (r *run) fhirLedgerWith(keys seal.Keyring) (l *ledger.Ledger, engine *care.Engine, stop func(), err error) {
	at, err := loopback.Free(1)
	if err != nil {
		return nil, nil, nil, err
	}
	services := serviceregistry.Services()
	if l, err = ledger.Open(ledger.Options{
		Node: "n1", Dir: filepath.Join(r.dir, "n1"), Bind: at[0], Peers: []ledger.Peer{{ID: "n1", Addr: at[0]}},
		Keys:  keys,
		Kinds: care.Kinds(services), Rand: rand.Reader, Now: time.Now, Log: slog.New(slog.DiscardHandler),
	}); err != nil {
		return nil, nil, nil, err
	}
	var running sync.WaitGroup
	ctx, cancel := context.WithCancel(r.ctx)
	running.Go(func() { _ = l.Run(ctx) }) // a failure shows in the next write
	for !l.IsLeader() && protocol.Pause(ctx, 50*time.Millisecond) == nil {
	}
	engine, err = care.NewEngine(l, care.InCounty, nil, services)
	return l, engine, func() { cancel(); running.Wait(); _ = l.Close() }, err
}

// fhirFill writes visits round by round, so that neighbours in the ledger belong to different patients.
func (r *run) fhirFill(l *ledger.Ledger, from, to int) (err error) {
	const perChange = 20
	order := protocol.Order{Actor: care.Machine("bench"), Action: "bench.fill", Lane: protocol.Clinical}
	for visit := range fhirVisits {
		for n := from; n < to && err == nil; n += perChange {
			_, err = l.Do(r.ctx, order, func(tx protocol.Tx) (err error) {
				for i := 0; i < perChange && err == nil; i++ {
					_, err = fhirVisit(tx, n+i, visit)
				}
				return err
			})
		}
	}
	return err
}

func fhirVisit(tx protocol.Tx, n, visit int) (note protocol.Ref, err error) {
	person, at := care.ID(fmt.Sprint("p", n)), time.Date(2025, time.Month(1+visit), 1+n%28, 9, 0, 0, 0, care.Zone)
	write := func(ref protocol.Ref, v any) {
		if err == nil {
			_, err = care.Write(tx, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Subject: person}, &v)
		}
	}
	if visit == 0 {
		write(care.ResidentKind.Ref(person), &care.Person{Name: "王样例", Sex: "2", Birth: "1950-03-07", Home: "v01"})
	}
	note = chart.VisitNoteKind.Ref(tx.NewID())
	write(note, &chart.Note{Person: person, Site: "v01", By: "v11", At: at, NoteText: chart.NoteText{
		Complaint: "头晕三天", Illness: "三天前劳累后头晕，休息后缓解，无恶心呕吐。", Allergies: "无", Findings: "神志清，心律齐。",
		Diagnosis: "高血压", Code: []string{"I10", "E11.9", "J06.9", "K29.7"}[n%4], Plan: "低盐饮食，按时服药，两周后复查。",
	}})
	write(observation.ObservationKind.Ref(tx.NewID()), &observation.Observation{
		Person: person, Site: "v01", Code: "85354-9", ObservedAt: at, Status: observation.Final, Values: []observation.Value{
			{Code: "8480-6", Value: "148", Unit: "mm[Hg]", Quality: observation.OK, Flag: observation.High},
			{Code: "8462-4", Value: "88", Unit: "mm[Hg]", Quality: observation.OK, Flag: observation.Normal},
			{Code: "8867-4", Value: "72", Unit: "/min", Quality: observation.OK, Flag: observation.Normal},
		},
	})
	return note, err
}

// ndjsonSink counts lines, and samples the live heap every so many.
type ndjsonSink struct {
	lines, every, next int
	peakMB             float64
}

func (s *ndjsonSink) Write(b []byte) (int, error) {
	if s.lines += bytes.Count(b, []byte{'\n'}); s.every > 0 && s.lines >= s.next {
		runtime.GC() // meanwhile the server fills the socket and stops; what it allocates during a cycle counts as live
		s.peakMB, s.next = max(s.peakMB, liveHeapMB()), s.next+s.every
	}
	return len(b), nil
}

// fhirExport exports for the rate with the manifest's counts and without, and for the heap, whose sampling forces collections.
func (r *run) fhirExport(c *fhirclient.Client, want int, suffix string) error {
	emit := func(metric, unit string, v float64) {
		r.emit(Figure{Bench: "fhir.export", Metric: metric + suffix, Value: v, Unit: unit})
	}
	if err := c.SignIn(r.ctx); err != nil {
		return err
	}
	began := time.Now()
	for range 60 { // 503 until the index has caught up
		if _, err := c.Copy(r.ctx, http.MethodGet, "Patient", "", io.Discard); err == nil {
			break
		}
	}
	emit("index_s", "s", time.Since(began).Seconds())
	for _, metric := range []string{"resources_s", "uncounted_resources_s", "heap_mb"} {
		sink := &ndjsonSink{}
		if metric == "heap_mb" {
			sink.every = want / 10
		}
		c.NoCounts = metric == "uncounted_resources_s"
		before, began := liveHeapMB(), time.Now()
		if _, err := c.Export(r.ctx, "$export", sink); err != nil {
			return err
		}
		if sink.lines != want {
			return fmt.Errorf("exported %d resources, want %d", sink.lines, want)
		}
		if sink.every == 0 {
			emit(metric, "1/s", float64(want)/time.Since(began).Seconds())
		} else {
			emit(metric, "MB", sink.peakMB-before)
		}
	}
	return nil
}

func (r *run) fhirSearch(c *fhirclient.Client) error {
	type bundle struct {
		Entry []struct{ Resource struct{ ID string } }
	}
	var patients bundle
	if _, err := c.JSON(r.ctx, http.MethodGet, "Patient?_count=60", "", &patients); err != nil {
		return err
	}
	var times []time.Duration
	for i, p := range patients.Entry {
		day := fmt.Sprintf("2025-%02d-%02d", 1+i%fhirVisits, 1+i%28)
		for _, search := range []string{
			"Observation?patient=" + p.Resource.ID, "Composition?subject=Patient/" + p.Resource.ID, "Encounter?date=" + day,
			"Condition?code=I10&recorded-date=ge" + day[:7], "Observation?_lastUpdated=gt2020&_sort=-_lastUpdated",
		} {
			var found bundle
			began := time.Now()
			if _, err := c.JSON(r.ctx, http.MethodGet, search, "", &found); err != nil {
				return err
			}
			if times = append(times, time.Since(began)); len(found.Entry) == 0 {
				return fmt.Errorf("%s found nothing", search)
			}
		}
	}
	r.emit(Figure{Bench: "fhir.search", Metric: "p50_ms", Value: percentile(times, 0.5), Unit: "ms"})
	r.emit(Figure{Bench: "fhir.search", Metric: "p95_ms", Value: percentile(times, 0.95), Unit: "ms"})
	return nil
}
