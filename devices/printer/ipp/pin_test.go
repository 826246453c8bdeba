package ipp

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestSelfSignedPrinterIsTrustedOnlyByItsFingerprint(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	own := fmt.Sprintf("%X", sha256.Sum256(server.Certificate().Raw))
	for fingerprint, want := range map[string]string{
		own: "HTTP 404", "": "unknown authority", strings.Repeat("00", 32): "not the configured one", "abc": "64 hex",
	} {
		c, err := New(Options{URL: server.URL, Certificate: fingerprint})
		if err == nil {
			_, err = c.Status(t.Context())
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", fingerprint, err, want)
		}
	}
}
