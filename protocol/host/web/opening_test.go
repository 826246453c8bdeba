package web

import (
	"net/http/httptest"
	"testing"
)

func TestOpeningReturnsToTheRefusedPage(t *testing.T) {
	for _, c := range []struct{ method, link, want string }{
		{"GET", "/privacy/special/p1", "/privacy/special/p1?back=%2Fprescription%2Fsheet%2Frx1"},
		{"POST", "/privacy/special/p1", "/privacy/special/p1"},
		{"GET", "/privacy/special/p1?back=%2F", "/privacy/special/p1?back=%2F"},
		{"GET", "/privacy/tie/p1", "/privacy/tie/p1"},
	} {
		r := httptest.NewRequest(c.method, "/prescription/sheet/rx1", nil)
		if got := returningOpening(c.link, r); got != c.want {
			t.Errorf("%s %s leads to %s, want %s", c.method, c.link, got, c.want)
		}
	}
}
