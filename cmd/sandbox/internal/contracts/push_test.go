package contracts

import (
	"crypto/tls"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
)

// receivePushes is a regulator that records the county's pushes. It returns its entry of regulator.push.
func receivePushes(t *testing.T, pushes *recording[exchange]) object {
	const receipt = `{"receipt": "R-1"}`
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		request, err := capture(r.Header, &r.Body)
		if err != nil {
			return // the node has stopped
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, receipt)
		pushes.add(exchange{
			Method: r.Method, URL: "https://" + r.Host + r.URL.Path, Webhook: "push", Status: http.StatusOK,
			Request: request, Response: content{Header: w.Header().Clone(), Body: receipt},
		})
	}))
	server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert}
	server.StartTLS()
	t.Cleanup(server.Close)
	ca := filepath.Join(t.TempDir(), "regulator.pem")
	check(t, os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600))
	since := time.Now().AddDate(0, 0, -3).Format(time.DateOnly)
	return object{"subscriber": "province", "county": "990101", "url": server.URL + "/upload", "ca": ca, "since": since}
}

// awaitPushes returns the traffic once it has every class, and altered copies that the contract must refuse.
func awaitPushes(t *testing.T, pushes *recording[exchange]) (traffic, controls []exchange) {
	for _, class := range care.Classes {
		pushes.await(t, `"class":"`+class.Name+`"`)
	}
	staff := pushes.await(t, `"class":"staff"`)
	digest := command(t, "openssl", "dgst", "-sm3", "-r")
	digest.Stdin = strings.NewReader(staff.Request.Body)
	out, err := output(digest)
	check(t, err)
	if got, want := staff.Request.Header.Get("Idempotency-Key"), strings.Fields(string(out))[0]; got != want {
		t.Errorf("the Idempotency-Key is %s, and the body's digest %s", got, want)
	}
	withoutKey := staff
	withoutKey.Request.Header = http.Header{"Content-Type": {"application/json"}}
	return pushes.all(), []exchange{
		withoutKey,
		staff.altered(`"keys"`, `"names"`),
		staff.altered(`"final":false`, `"final":"no"`),
		staff.altered(`"class":"staff"`, `"class":"weather"`),
		staff.altered(`"receipt"`, `"id"`),
	}
}
