package station_test

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/edge/broker"
	"xiangyi/edge/station"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol/seal"
)

var portsTaken atomic.Int32

// free finds an address that nobody listens on. It is below the ephemeral range, where any connection could take it
// before the station listens.
func free(t *testing.T) string {
	t.Helper()
	const first, count = 16000, 3000
	for range count {
		port := first + (os.Getpid()*100+int(portsTaken.Add(1)))%count
		l, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(port))
		if err == nil && l.Close() == nil {
			return l.Addr().String()
		}
	}
	t.Fatal("no free port")
	return ""
}

func config(t *testing.T, dir string) station.Config {
	t.Helper()
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return station.Config{
		Site: "v01", Name: "青石村卫生站", Dir: dir, Kiosk: free(t), Desk: free(t), Ops: free(t), MQTT: free(t),
		County: []string{free(t)}, TLS: &tls.Config{MinVersion: tls.VersionTLS13},
		Secrets: seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key}, CountyKey: key.Public(),
		Devices:  []station.Device{{Device: broker.Device{Name: "bp-01", Secret: "s", Plaintext: true}, Terminal: "v01-kiosk"}},
		Terminal: "v01-kiosk", Theme: "xiangyi", WidthPx: 1080, WidthMM: 398,
		Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
	}
}

// run starts a station; the function that it gives stops it and waits.
func run(t *testing.T, c station.Config) func() {
	t.Helper()
	s, err := station.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- s.Run(ctx) }()
	stopped := false
	stop := func() {
		if stopped {
			return
		}
		stopped = true
		cancel()
		if err := <-done; !errors.Is(err, context.Canceled) {
			t.Errorf("the station ended with %v", err)
		}
		if err := s.Close(); err != nil {
			t.Errorf("closing: %v", err)
		}
	}
	t.Cleanup(stop)
	return stop
}

func get(t *testing.T, url string) (int, string) {
	t.Helper()
	r, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	b, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return r.StatusCode, string(b)
}

// The kiosk's pages give the session of whoever lays a card down there to the browser that asks for it.
func TestNoOtherComputerOpensTheKiosksPages(t *testing.T) {
	c := config(t, t.TempDir())
	run(t, c)
	other := &http.Client{Transport: &http.Transport{DialContext: (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}}).DialContext}}
	defer other.CloseIdleConnections()
	for addr, want := range map[string]int{c.Kiosk: http.StatusForbidden, c.Desk: http.StatusOK} {
		r, err := other.Get("http://" + addr + "/")
		if err != nil {
			t.Fatal(err)
		}
		r.Body.Close()
		if r.StatusCode != want {
			t.Errorf("%s answers another computer %d, want %d", addr, r.StatusCode, want)
		}
	}
}

func status(t *testing.T, c station.Config) stationapi.Status {
	t.Helper()
	_, body := get(t, "http://"+c.Ops+"/status")
	var s struct {
		Incarnation string
		Waiting     uint64
		Line        bool
		Records     uint64
		Alarm       string
	}
	if err := json.Unmarshal([]byte(body), &s); err != nil {
		t.Fatalf("%v: %s", err, body)
	}
	return stationapi.Status{Incarnation: s.Incarnation, Waiting: s.Waiting, Line: s.Line, Alarm: s.Alarm}
}

func TestAStationServesWithoutALineAndRemembersAcrossARestart(t *testing.T) {
	c := config(t, t.TempDir())
	stop := run(t, c)
	if code, body := get(t, "http://"+c.Kiosk+"/"); code != http.StatusOK || !strings.Contains(body, "青石村卫生站") || !strings.Contains(body, "呼叫村医") {
		t.Fatalf("kiosk: %d\n%s", code, body)
	}
	if code, body := get(t, "http://"+c.Desk+"/"); code != http.StatusOK || !strings.Contains(body, "登录") {
		t.Fatalf("desk: %d\n%s", code, body)
	}
	r, err := http.PostForm("http://"+c.Kiosk+"/call", map[string][]string{"back": {"/"}})
	if err != nil {
		t.Fatal(err)
	}
	r.Body.Close()
	before := status(t, c)
	if before.Line || before.Alarm != "" || before.Waiting == 0 {
		t.Errorf("after a call without a line: %+v", before)
	}
	stop()
	run(t, c)
	after := status(t, c)
	if after.Incarnation == before.Incarnation || after.Alarm != "" || after.Waiting < before.Waiting {
		t.Errorf("before the restart %+v, after it %+v", before, after)
	}
}
