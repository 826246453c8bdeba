package cluster

import (
	"crypto/tls"
	"slices"
	"testing"
)

func TestTheHospitalsMessagesInClearAreNamed(t *testing.T) {
	for name, tc := range map[string]struct {
		join HospitalConfig
		want []string
	}{
		"no hospital":       {HospitalConfig{}, nil},
		"on this machine":   {HospitalConfig{Addr: "127.0.0.1:2575", Records: "[::1]:2577", Listen: "localhost:2576"}, nil},
		"on another one":    {HospitalConfig{Addr: "his.county.example:2575", Listen: "10.0.0.1:2576"}, []string{"his.county.example:2575", "10.0.0.1:2576"}},
		"heard by anybody":  {HospitalConfig{Addr: "127.0.0.1:2575", Listen: ":2576"}, []string{":2576"}},
		"with certificates": {HospitalConfig{Addr: "his.county.example:2575", Listen: "10.0.0.1:2576", TLS: &tls.Config{}}, nil},
	} {
		if got := tc.join.Clear(); !slices.Equal(got, tc.want) {
			t.Errorf("%s: %q pass in clear, want %q", name, got, tc.want)
		}
		for _, tc.join.Plaintext = range []bool{false, true} {
			if want := len(tc.want) > 0 && !tc.join.Plaintext; tc.join.NeedsTLS() != want {
				t.Errorf("%s, plaintext %t: want NeedsTLS to be %t", name, tc.join.Plaintext, want)
			}
		}
	}
}
