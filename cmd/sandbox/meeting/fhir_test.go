package meeting

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/protocol"
)

func TestNodeServesFHIR(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a county node and a station")
	}
	notified := make(chan string, 10)
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		notified <- string(body)
	}))
	defer hook.Close()
	private, public, keyErr := fhirclient.NewKey()
	at, err := loopback.Free(1)
	if keyErr != nil || err != nil {
		t.Fatal(keyErr, err)
	}
	c := fhirclient.Client{Origin: "http://" + at[0], ID: demo.FHIRClientID, Key: private}
	l := open(t, "east", "示例东县", 1, func(config *cluster.Config) {
		config.FHIR = cluster.FHIRConfig{Listen: at[0], Address: c.Origin}
		config.Seed = append(config.Seed, demo.FHIRClient(public, hook.URL)...)
	})
	for c.SignIn(l.ctx) != nil { // until it is seeded
		l.must(protocol.Pause(l.ctx, 200*time.Millisecond))
	}

	var tries sync.WaitGroup
	var accepted atomic.Int32
	claims := c.Claims(time.Now())
	for range 8 {
		tries.Go(func() {
			if c := c; c.Assert(l.ctx, claims) == nil {
				accepted.Add(1)
			}
		})
	}
	if tries.Wait(); accepted.Load() != 1 {
		t.Errorf("one jti was accepted %d times", accepted.Load())
	}

	since, err := c.Export(l.ctx, "$export", io.Discard)
	l.must(err)
	_, err = c.Subscribe(l.ctx, "Task", hook.URL)
	l.must(err)
	desk, _ := l.station()
	complaint := map[string]string{"sort": "complaint", "severity": "minor", "title": "等候太久", "words": "等了两个小时"}
	l.press(l.enters(desk), "/safety", "/do/safety.report", complaint)
	select {
	case <-l.ctx.Done():
		t.Fatal("no notification")
	case task := <-notified:
		var exported strings.Builder
		if _, err := c.Export(l.ctx, "$export?_type=Task,Patient&_since="+since, &exported); exported.String() != task+"\n" {
			t.Errorf("notified of %s, exported %s, %v", task, &exported, err)
		}
	}
}
