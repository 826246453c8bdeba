package station

import (
	"testing"

	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/replication/link"
)

func TestRenewalIsTriedOnceTheCountyAnswers(t *testing.T) {
	ended := stations.Bar(stations.CertificateEnded)
	for _, c := range []struct {
		name        string
		tried, told error
		endsSoon    bool
		want        bool
	}{
		{"the uplink came after the first try", link.ErrDown, ended, true, true},
		{"the same, with a clock that is behind", link.ErrDown, ended, false, true},
		{"still offline", link.ErrDown, link.ErrDown, true, false},
		{"the county refused the renewal", stations.Bar(stations.CertificateKind), ended, true, false},
	} {
		var r renewalSchedule
		if !r.due(lookTime, true) {
			t.Fatal("the first try waits")
		}
		r.tried(c.tried)
		r.told(c.told)
		if got := r.due(lookTime, c.endsSoon); got != c.want {
			t.Errorf("%s: tries again at once: %v", c.name, got)
		}
		if !r.due(renewTime, true) {
			t.Errorf("%s: no try after an hour", c.name)
		}
	}
}
