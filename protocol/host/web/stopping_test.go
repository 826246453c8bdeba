package web_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestAPageCutOffByAStoppingHostIsNoSuccess(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	w := httptest.NewRecorder()
	build(t).host.Fail(w, httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil), ctx.Err())
	if w.Code != http.StatusServiceUnavailable || w.Body.Len() == 0 {
		t.Errorf("status %d with %d bytes, want 503 with a reason", w.Code, w.Body.Len())
	}
}
