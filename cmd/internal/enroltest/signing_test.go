package enroltest

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"log/slog"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/edge/station"
	"xiangyi/edge/stationapi"
	"xiangyi/edge/uplink"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

const week = 7 * 24 * time.Hour

// get reads what a machine says to its operators.
func (o *office) get(url string, into any) bool {
	o.Helper()
	r, err := http.Get(url)
	if err != nil {
		return false
	}
	defer r.Body.Close()
	return r.StatusCode == http.StatusOK && json.NewDecoder(r.Body).Decode(into) == nil
}

// until waits for something that comes by itself.
func (o *office) until(what string, true func() bool) {
	o.Helper()
	ctx, cancel := context.WithTimeout(o.Context(), 20*time.Second)
	defer cancel()
	for !true() {
		if protocol.Pause(ctx, 50*time.Millisecond) != nil {
			o.Fatal("it never comes: " + what)
		}
	}
}

// lines is a log that a test reads.
type lines struct {
	sync.Mutex
	bytes.Buffer
}

func (l *lines) Write(b []byte) (int, error) {
	l.Lock()
	defer l.Unlock()
	return l.Buffer.Write(b)
}

func (l *lines) has(text string) bool {
	l.Lock()
	defer l.Unlock()
	return strings.Contains(l.String(), text)
}

// afterHandover opens a county that signs with its second key, and configures a station that was given the first.
func afterHandover(t *testing.T) (*office, station.Config) {
	t.Helper()
	from := time.Now().Add(week)
	o := open(t, func(s *seal.Secrets) error { return s.DrawKey(rand.Reader, from) })
	o.until("the word of the key before", func() bool {
		var all nodeapi.NodeList
		return o.get("http://"+o.ops+"/nodes", &all) && all.Signs.Next != "" && all.Signs.From.Equal(from.UTC().Truncate(time.Millisecond))
	})
	o.ahead.Store(int64(3 * week))

	line, err := o.trust.Issue("v09", "station")
	o.must(err)
	key, err := seal.NewPrivateKey(rand.Reader)
	o.must(err)
	addr, err := loopback.Free(4)
	o.must(err)
	return o, station.Config{Site: "v09", Name: "青石村卫生站", Dir: t.TempDir(), Kiosk: addr[0], Desk: addr[1], Ops: addr[2], MQTT: addr[3],
		County: []string{o.stations}, TLS: line, Secrets: seal.Secrets{County: o.secrets.County, Site: [32]byte{9}, Key: key}, CountyKey: o.secrets.Key.Public(),
		Terminal: "v09-kiosk", Theme: "xiangyi", WidthPx: 1080, WidthMM: 398, Now: o.now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
}

// A new station gets the published head by a scope walk, which enters no feed.
func TestNewStationLearnsTheCurrentKey(t *testing.T) {
	o, c := afterHandover(t)
	s, err := station.Open(c)
	o.must(err)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	defer func() {
		cancel()
		<-ended
		o.must(s.Close())
	}()
	o.until("the head, and a receipt", func() bool {
		var now stationapi.Status
		return o.get("http://"+c.Ops+"/status", &now) && now.Head.Size > 0 && now.Waiting == 0
	})
}

// A village was without a line for weeks. Meanwhile another key signs for the county. The program of the release before does not believe it, and keeps what it
// has; this one hears of the key by the line, and all arrives.
func TestAStationThatWasOffForWeeksBelievesTheCountysNextKey(t *testing.T) {
	o, c := afterHandover(t)
	log := &lines{}
	keys := seal.Derived(c.Secrets)
	d, err := store.Open(store.Options{CoreOptions: store.CoreOptions{Dir: filepath.Join(c.Dir, "store"), Site: c.Site, Keys: keys, Rand: rand.Reader, Kinds: care.Kinds(serviceregistry.Services()), Own: true, Small: true}, Now: o.now})
	o.must(err)
	_, err = d.Note(t.Context(), protocol.Order{Action: "kiosk.call", Lane: protocol.Urgent}, protocol.Done, "")
	o.must(err)
	u, err := uplink.Open(uplink.Config{Site: c.Site, Store: d, Servers: c.County, TLS: c.TLS, Keys: keys, County: c.CountyKey, Rand: rand.Reader, Log: slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug}))})
	o.must(err)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- u.Run(ctx) }()
	defer func() { t.Log(log.String()) }()
	o.until("a receipt that the program of before refuses", func() bool { return log.has("not signed by the county") })
	cancel()
	<-ended
	u.Close()
	if left, err := d.Waiting(); err != nil || left.Count[protocol.Urgent] == 0 {
		t.Errorf("it believes that the county has its work: %+v, %v", left, err)
	}
	o.must(d.Close())

	s, err := station.Open(c) // this release, on the same disk
	o.must(err)
	ctx, cancel = context.WithCancel(t.Context())
	go func() { ended <- s.Run(ctx) }()
	o.until("a receipt that this one believes", func() bool {
		var now stationapi.Status
		return o.get("http://"+c.Ops+"/status", &now) && now.Line && now.Waiting == 0
	})
	cancel()
	<-ended
	o.must(s.Close())
}
