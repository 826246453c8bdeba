package webtest_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

func TestAxeReportsSmallTargetsButNotOneThatScrollsUnderABar(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `<!doctype html><html lang="en"><title>Targets</title>
<style>
body { margin: 0; height: 2000px }
button { position: absolute; padding: 0; border: 0; width: 200px; height: 40px }
.small { width: 10px; height: 10px; left: 300px }
</style>
<button id="passing" style="top: 550px">Save</button>
<button id="small" class="small" style="top: 900px" aria-label="Up"></button>
<button id="neighbour" class="small" style="top: 911px" aria-label="Down"></button>
<div style="height: 1900px"></div><button style="position: sticky; bottom: 0; display: block">Bar</button>`)
	}))
	defer server.Close()
	tab := webtest.Browser(t, 800, 600)
	webtest.Open(t, tab, server.URL)
	var places []string
	for _, v := range webtest.Axe(t, tab) {
		if v.ID == "target-size" {
			places = v.Places
		}
	}
	if !slices.Equal(places, []string{"#small", "#neighbour"}) {
		t.Errorf("too small: %q", places)
	}
}
