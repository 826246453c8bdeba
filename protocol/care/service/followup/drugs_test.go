package followup_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/followup"
)

func TestFormOffersNoStoppedOrProtectedDrug(t *testing.T) {
	f := setUp(t)
	id := f.enrol("p1", 60, htn)
	take := func(record care.ID, name string, because protocol.Ref) {
		f.station.Seed(chart.MedicationStatementRef(record), id,
			&chart.MedicationStatement{Person: id, Name: name, From: f.day(0), Until: f.day(90), At: f.Now(), Because: because})
	}
	take("a", "stopped", protocol.Ref{})
	take("b", "renewed", protocol.Ref{})
	f.visit(id, 0, "drug=stopped drug=renewed drug=bought dose=1 dose=1 dose=1 frequency=qd frequency=qd frequency=qd")
	f.Advance(48 * time.Hour)
	f.station.Do(doctor, "taking.stop", form{"taking": "a", "why": "血管性水肿"})
	f.station.Do(doctor, "taking.stop", form{"taking": "b", "why": "续开"})
	take("c", "renewed", protocol.Ref{})
	protected := protocol.Ref{Kind: "prescription", ID: "rx1"}
	f.station.Seed(protected, id, form{"person": id, "lines": []form{{"name": "利培酮片"}}, "at": f.Now()})
	take("d", "protected", protected)
	var got []string
	for _, d := range show[followup.FormPage](f, "followup.form", form{"person": id}).Drugs {
		got = append(got, d.Name)
	}
	if slices.Sort(got); !slices.Equal(got, []string{"", "bought", "renewed"}) {
		t.Errorf("offered %q", got)
	}
}
