package connecttest

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/connect/fhir"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

type form = map[string]any

var (
	villageDoctor = caretest.Staff("v11", care.Doctor)
	countyDoctor  = caretest.Staff("d05", care.CountyDoctor)
	pharmacist    = caretest.Staff("y01", care.Pharmacist)
	supervisor    = caretest.Staff("q01", care.Supervisor)
	officer       = caretest.Staff("e01", care.Security)
)

// fixture is the demonstration county with one station. Its server starts after the records were written.
type fixture struct {
	*caretest.World
	t               *testing.T
	county, station *caretest.Site
	server          atomic.Pointer[fhir.Server]
	dir, publicKey  string
	tokenSecret     []byte
	unsynced        []protocol.Site
	restores        []fhir.Restore
	pseudonyms      *fhir.Pseudonyms
	behindAt        atomic.Uint64
	demo            *fhirclient.Client
}

type blobs struct{ web.Blobs }

const blobBytes = "recorded bytes"

func (blobs) Read(string) (string, []byte, error) { return "", []byte(blobBytes), nil }

func setUp(t *testing.T) *fixture {
	w := caretest.New(t, serviceregistry.Services()...)
	today := time.Now().In(care.Zone) // the demonstration's agreements date from it
	w.At(time.Date(today.Year(), today.Month(), today.Day(), 9, 0, 0, 0, care.Zone))
	f := &fixture{World: w, t: t, county: w.County(), station: w.Station("v01")}
	private, public, err := fhirclient.NewKey()
	f.must(err)
	const password = "Demo-first-1"
	logins := map[string]string{"doctor1": password, "county5": password, "pharmacist1": password}
	for _, q := range append(demo.Requests([]protocol.Site{"v01"}, logins), demo.FHIRClient(public, unusedEndpoint)...) {
		_, _ = f.county.Engine.Do(t.Context(), q) // what needs other staff is refused
	}
	f.Settle()
	f.writeRecords()
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		f.server.Load().ServeHTTP(w, r)
	}))
	f.publicKey, f.demo = public, &fhirclient.Client{Origin: host.URL, ID: demo.FHIRClientID, Key: private}
	f.restart(t.TempDir())
	t.Cleanup(func() {
		host.Close()
		_ = f.server.Load().Close()
	})
	f.signIn(f.demo)
	return f
}

// unusedEndpoint is registered, but no test delivers to it.
const unusedEndpoint = "https://subscriber.invalid/hook"

// restart replaces the server. With a new directory it is like another node.
func (f *fixture) restart(dir string) {
	if old := f.server.Load(); old != nil {
		f.must(old.Close())
	}
	server, err := fhir.Open(fhir.Config{
		Address: f.demo.Origin, Rate: 100, Dir: dir, Secret: []byte("test"), Engine: f.county.Engine,
		Blobs: blobs{}, Now: f.Now, Rand: rand.Reader, Log: slog.Default(), TokenSecret: f.tokenSecret, Pseudonyms: f.pseudonyms,
		Store:    follower{f.county.Model, &f.behindAt},
		Unsynced: func(context.Context, subscribers.Wanted) ([]protocol.Site, error) { return f.unsynced, nil },
		Restores: func(context.Context) ([]fhir.Restore, error) { return f.restores, nil },
	})
	f.must(err)
	f.dir = dir
	f.server.Store(server)
}

// rotate restarts the server with a new county secret.
func (f *fixture) rotate() {
	f.tokenSecret = []byte(rand.Text())
	f.restart(f.dir)
}

func (f *fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) do(at *caretest.Site, who care.Actor, name protocol.ActionName, in any) care.ID {
	f.t.Helper()
	answer, err := at.Try(who, name, in)
	f.must(err)
	f.Settle()
	return answer.About.ID
}

func (f *fixture) signIn(c *fhirclient.Client) *fhirclient.Client {
	f.t.Helper()
	f.must(c.Assert(f.t.Context(), c.Claims(f.Now())))
	return c
}

func (f *fixture) register(name, endpoint, grants string) *fhirclient.Client {
	f.t.Helper()
	f.do(f.county, officer, "subscribers.fhir-register", subscribers.Registration{
		Name: name, Title: name, Why: "oversight", Keys: f.publicKey, Endpoints: endpoint, Reads: strings.Fields(grants),
		Replace: true,
	})
	return &fhirclient.Client{Origin: f.demo.Origin, ID: name, Key: f.demo.Key}
}

// approve enters a client in the partner register, and signs it in.
func (f *fixture) approve(c *fhirclient.Client, ground care.Ground) *fhirclient.Client {
	f.t.Helper()
	f.county.Run(privacy.Agreed(privacy.NewUse{
		To: subscribers.ClientPartner(c.ID), Partner: true, Title: c.ID, Data: "records", Why: "oversight", Ground: ground,
		Contract: "contract", Until: f.Now().AddDate(1, 0, 0).Format(time.DateOnly),
	}, "some risk", "some measures", supervisor.ID, officer.ID)...)
	return f.signIn(c)
}

// expect sends "METHOD target body", or gets a bare target.
func (f *fixture) expect(c *fhirclient.Client, status int, request string) string {
	f.t.Helper()
	if !strings.Contains(request, " ") {
		request = "GET " + request
	}
	parts := append(strings.SplitN(request, " ", 3), "")
	resp, err := c.Do(f.t.Context(), parts[0], parts[1], parts[2])
	f.must(err)
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != status {
		f.t.Errorf("%.200s: %d %.400s %v, want %d", request, resp.StatusCode, body, err, status)
	}
	return string(body)
}

type resource struct {
	ResourceType, ID, Status string

	Meta               struct{ VersionID, LastUpdated string }
	Subject, Encounter struct{ Reference string }
	Content            struct{ URL string }
}

func (r resource) path() string { return r.ResourceType + "/" + r.ID }

func (f *fixture) page(c *fhirclient.Client, target string) (found []resource, next string) {
	f.t.Helper()
	var b struct {
		Link  []struct{ Relation, URL string }
		Entry []struct{ Resource resource }
	}
	f.must(json.Unmarshal([]byte(f.expect(c, 200, target)), &b))
	for _, e := range b.Entry {
		found = append(found, e.Resource)
	}
	for _, l := range b.Link {
		if l.Relation == "next" {
			next = l.URL
		}
	}
	return found, next
}

// search follows all pages, and stops the test unless they hold so many entries.
func (f *fixture) search(c *fhirclient.Client, want int, target string) (all []resource) {
	f.t.Helper()
	for next := target; next != ""; {
		var found []resource
		found, next = f.page(c, next)
		all = append(all, found...)
	}
	if len(all) != want {
		f.t.Fatalf("%s: %d entries, want %d: %v", target, len(all), want, all)
	}
	return all
}

func (f *fixture) export(c *fhirclient.Client, target string) (lines, transactionTime string) {
	f.t.Helper()
	var b strings.Builder
	at, err := c.Export(f.t.Context(), target, &b)
	f.must(err)
	return b.String(), at
}

// contains checks for each text, or for its absence if it begins with "!".
func (f *fixture) contains(body string, texts ...string) {
	f.t.Helper()
	for _, text := range texts {
		if bare, absent := strings.CutPrefix(text, "!"); strings.Contains(body, bare) == absent {
			f.t.Errorf("want %s in %.600s", text, body)
		}
	}
}
