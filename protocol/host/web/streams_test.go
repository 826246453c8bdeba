package web_test

import (
	"context"
	"net/http"
	"testing"
	"time"
)

func TestLiveStreamsAreLimitedAndGivenBack(t *testing.T) {
	d := open(t)
	stream := func(ctx context.Context) int {
		q, err := http.NewRequestWithContext(ctx, http.MethodGet, d.server.URL+"/live/0/", nil)
		if err != nil {
			t.Fatal(err)
		}
		r, err := d.client.Do(q)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { r.Body.Close() })
		return r.StatusCode
	}
	ctx, closeAll := context.WithCancel(t.Context())
	defer closeAll()
	for _, who := range []string{"a visitor", "a resident at the same address"} {
		for i := range 32 {
			if code := stream(ctx); code != http.StatusOK {
				t.Fatalf("stream %d of %s: %d", i+1, who, code)
			}
		}
		if code := stream(ctx); code != http.StatusTooManyRequests {
			t.Fatalf("stream 33 of %s: %d", who, code)
		}
		d.post("/enter", nil)
	}
	closeAll()
	for deadline := time.Now().Add(time.Minute); stream(t.Context()) != http.StatusOK; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("closed streams still count")
		}
	}
}
