package formclient

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func serve(t *testing.T, handler http.HandlerFunc) *Browser {
	t.Helper()
	s := httptest.NewServer(handler)
	t.Cleanup(s.Close)
	b, err := NewBrowser(s.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	return b
}

func TestUntilReportsTheFailureBeforeTheDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		missing, calls := errors.New("no slip"), 0
		err := Until(ctx, func() error {
			if calls++; calls < 3 {
				return missing
			}
			<-ctx.Done()
			return ctx.Err()
		})
		if !errors.Is(err, missing) || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v, want the deadline and %v", err, missing)
		}
	})
}

func TestAwaitTextPassesOverAnErrorPageWithTheWords(t *testing.T) {
	var requests atomic.Int32
	b := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		n := requests.Add(1)
		if n == 2 {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, strings.Repeat("saved ", int(n-1)))
	})
	p, err := b.AwaitText(t.Context(), "/", "saved")
	if err != nil {
		t.Fatal(err)
	}
	if p.Text != "saved saved" {
		t.Errorf("got %q, want the third answer", p.Text)
	}
}

func TestTimedRequestsFollowNoRedirect(t *testing.T) {
	b := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/done" {
			http.Redirect(w, r, "/done?slot="+r.FormValue("slot"), http.StatusSeeOther)
		}
	})
	reply, err := b.Post(t.Context(), "/do/book", url.Values{"slot": {"7"}})
	if err != nil {
		t.Fatal(err)
	}
	if reply.Status != http.StatusSeeOther || reply.Location != "/done?slot=7" {
		t.Errorf("got %+v", reply)
	}
	if _, err := b.Fetch(t.Context(), "/chart"); err == nil {
		t.Error("a redirect, as to the sign-in, counts as the page")
	}
}
