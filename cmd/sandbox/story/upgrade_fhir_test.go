package story

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/cmd/internal/cell"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
)

// regulator is a FHIR client that follows Observations through the stages of TestUpgradeFromRelease.
type regulator struct {
	fhirclient.Client
	origins  map[county.Name]string
	hook     string   // host and port
	notified sync.Map // by resource id

	released    []string // ids of what the release wrote
	added       []string // and of what came later
	since, next string   // the last transactionTime, and an unfinished search
}

const observations = "Observation?_count=1"

// newRegulator acts as the demo client that the released sandbox registered.
func newRegulator(t *testing.T, dir string, plan *county.Plan) *regulator {
	if plan.FHIRHook == "" {
		return enableFHIR(t, dir)
	}
	client, _, err := county.FHIRClient(dir)
	noError(t, err)
	r := &regulator{Client: *client, origins: map[county.Name]string{}, hook: string(plan.FHIRHook)}
	for _, n := range plan.Nodes {
		r.origins[n.ID] = "http://" + string(n.FHIR)
	}
	return r
}

// enableFHIR adds the interface and its demo client to the nodes' files, for a release that has neither.
func enableFHIR(t *testing.T, dir string) *regulator {
	private, public, err := fhirclient.NewKey()
	noError(t, err)
	addresses, err := cell.Free(4)
	noError(t, err)
	r := &regulator{
		Client:  fhirclient.Client{ID: demo.FHIRClientID, Key: private},
		origins: map[county.Name]string{},
		hook:    addresses[3],
	}
	for i, node := range []county.Name{"n1", "n2", "n3"} {
		path, config := filepath.Join(dir, string(node)+".json"), map[string]any{}
		raw, err := os.ReadFile(path)
		noError(t, err)
		noError(t, json.Unmarshal(raw, &config))
		r.origins[node] = "http://" + addresses[i]
		config["fhir"] = map[string]any{
			"listen": addresses[i], "address": r.origins[node],
			"demo": map[string]string{"keys": public, "endpoint": r.endpoint()},
		}
		raw, err = json.Marshal(config)
		noError(t, err)
		noError(t, os.WriteFile(path, raw, 0o600))
	}
	return r
}

func (r *regulator) endpoint() string { return "http://" + r.hook + "/hook" }

// listen takes notifications until the stage ends. A county does not open while one of its ports is in use.
func (r *regulator) listen(t *testing.T) {
	l, err := net.Listen("tcp", r.hook)
	noError(t, err)
	server := &http.Server{Handler: http.HandlerFunc(func(_ http.ResponseWriter, q *http.Request) {
		r.notified.Store(strings.TrimPrefix(q.URL.Path, "/hook/Observation/"), true)
	})}
	go func() { _ = server.Serve(l) }() // ends with Close
	t.Cleanup(func() { noError(t, server.Close()) })
}

// retry repeats a request through elections, as a client does after 503.
func retry(ctx context.Context, t *testing.T, request func() error) {
	t.Helper()
	var last error
	noError(t, Until(ctx, func() error {
		if err := request(); last == nil || ctx.Err() == nil {
			last = err
		}
		return last
	}))
}

func (r *regulator) signIn(ctx context.Context, t *testing.T, node county.Name) {
	r.Origin = r.origins[node]
	retry(ctx, t, func() error { return r.SignIn(ctx) })
}

// page returns the next link without its origin, so that any node can be asked.
func (r *regulator) page(ctx context.Context, t *testing.T, target string) (ids []string, next string) {
	var bundle struct {
		Link  []struct{ Relation, URL string }
		Entry []struct{ Resource struct{ ID string } }
	}
	retry(ctx, t, func() error { _, err := r.JSON(ctx, http.MethodGet, target, "", &bundle); return err })
	for _, e := range bundle.Entry {
		ids = append(ids, e.Resource.ID)
	}
	for _, l := range bundle.Link {
		if l.Relation == "next" {
			next = strings.TrimPrefix(l.URL, r.Origin+"/fhir/")
		}
	}
	return ids, next
}

func (r *regulator) search(ctx context.Context, t *testing.T, next string) (all []string) {
	for next != "" {
		var ids []string
		ids, next = r.page(ctx, t, next)
		all = append(all, ids...)
	}
	return all
}

// export returns ids by type, and moves r.since.
func (r *regulator) export(ctx context.Context, t *testing.T, query string) map[string][]string {
	var lines strings.Builder
	retry(ctx, t, func() (err error) {
		lines.Reset()
		r.since, err = r.Export(ctx, "$export"+query, &lines)
		return err
	})
	ids := map[string][]string{}
	for line := range strings.Lines(lines.String()) {
		var resource struct{ ResourceType, ID string }
		noError(t, json.Unmarshal([]byte(line), &resource))
		ids[resource.ResourceType] = append(ids[resource.ResourceType], resource.ID)
	}
	return ids
}

func sameIDs(t *testing.T, what string, got, want []string) {
	t.Helper()
	if len(want) == 0 || !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
		t.Fatalf("%s: got %v, want %v", what, got, want)
	}
}

func (r *regulator) subscribe(ctx context.Context, t *testing.T) {
	retry(ctx, t, func() error { _, err := r.Subscribe(ctx, "Observation", r.endpoint()); return err })
}

// seesNewReading takes one at the station, and expects it in a search, history, an export and a notification.
func (r *regulator) seesNewReading(ctx context.Context, t *testing.T, s *tale) {
	noError(t, s.signed(ctx, s.a, villager))
	var page string
	retry(ctx, t, func() (err error) { page, err = s.startMeasuring(ctx); return err })
	retry(ctx, t, func() error { return s.measure(ctx) })
	_, err := s.seen(ctx, time.Now(), func() (*outsider.Page, error) { return s.atA.Open(ctx, page) })
	noError(t, err)
	noError(t, s.caughtUp(ctx))
	since := r.since
	ids := r.export(ctx, t, "?_since="+since)["Observation"]
	sameIDs(t, "search", r.search(ctx, t, observations+"&_lastUpdated=gt"+since), ids)
	history := r.search(ctx, t, "Observation/_history?_since="+since) // includes that instant
	for _, id := range ids {
		if !slices.Contains(history, id) {
			t.Errorf("the history lacks Observation/%s", id)
		}
		retry(ctx, t, func() error {
			if _, ok := r.notified.Load(id); !ok {
				return fmt.Errorf("no notification of Observation/%s", id)
			}
			return nil
		})
	}
	r.added = append(r.added, ids...)
}

func (r *regulator) readsReleasedData(ctx context.Context, t *testing.T, s *tale) {
	r.listen(t)
	r.signIn(ctx, t, "n1")
	all := r.export(ctx, t, "")
	for _, typ := range []string{"Organization", "Practitioner", "Patient", "Observation", "DiagnosticReport"} {
		sameIDs(t, typ, r.search(ctx, t, typ+"?_count=3"), all[typ])
	}
	r.released = all["Observation"]
	r.subscribe(ctx, t)
	r.seesNewReading(ctx, t, s)
}

// survivesFailover begins a search on the leader, kills it, and continues elsewhere with the same token.
func (r *regulator) survivesFailover(ctx context.Context, t *testing.T, s *tale) {
	r.listen(t)
	leader := func(except county.Name) (name county.Name) {
		retry(ctx, t, func() error {
			if name, _ = s.leader(ctx, except); name == "" {
				return errNoLeader
			}
			return nil
		})
		return name
	}
	dead, before := leader(""), slices.Concat(r.released, r.added)
	r.signIn(ctx, t, dead)
	first, next := r.page(ctx, t, observations)
	noError(t, s.county.Process(dead).Kill())
	r.Origin, r.next = r.origins[leader(dead)], next
	r.seesNewReading(ctx, t, s)
	sameIDs(t, "pages across the failover", append(first, r.search(ctx, t, next)...), before)
	noError(t, s.county.Process(dead).Start())
	r.Origin = r.origins[dead]
	sameIDs(t, "export at the former leader", r.export(ctx, t, "")["Observation"], slices.Concat(r.released, r.added))
}

// survivesRestore runs once the stations have resent what the backup lacks. The subscription is lost with the rest.
func (r *regulator) survivesRestore(ctx context.Context, t *testing.T, s *tale) {
	r.listen(t)
	r.signIn(ctx, t, "n2")
	retry(ctx, t, func() error {
		if _, err := r.Copy(ctx, http.MethodGet, r.next, "", io.Discard); !strings.Contains(fmt.Sprint(err), "HTTP 410") {
			return fmt.Errorf("a page of the lost ledger: %v, want HTTP 410", err)
		}
		return nil
	})
	resent := r.export(ctx, t, "?_since="+r.since)
	sameIDs(t, "export across the restore", resent["Observation"], r.added)
	if len(resent["OperationOutcome"]) != 1 {
		t.Error("the export does not warn of the restore")
	}
	sameIDs(t, "search", r.search(ctx, t, observations), slices.Concat(r.released, r.added))
	r.subscribe(ctx, t)
	r.seesNewReading(ctx, t, s)
}
