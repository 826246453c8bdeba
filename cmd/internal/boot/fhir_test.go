package boot

import "testing"

func TestHTTPSAddressOnLoopbackIsWarnedOf(t *testing.T) {
	for _, c := range []struct {
		listen, address string
		warns           bool
	}{
		{"127.0.0.1:9710", "https://127.0.0.1:9710", true},
		{"[::1]:9710", "https://fhir.county.example", true},
		{":9710", "https://localhost:9710", true},
		{"127.0.0.1:9710", "http://127.0.0.1:9710", false},
		{"0.0.0.0:7443", "https://fhir.county.example:7443", false},
		{"", "", false},
	} {
		if got := FHIRWarning(c.listen, c.address); (got != "") != c.warns {
			t.Errorf("%+v: %q", c, got)
		}
	}
}
