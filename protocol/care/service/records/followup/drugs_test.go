package followup_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/records/followup"
)

func TestFormOffersNoStoppedOrProtectedDrug(t *testing.T) {
	f := setUp(t)
	id := f.enrol("p1", 60, htn)
	take := func(record care.ID, name string, because protocol.Ref) {
		f.station.Seed(chart.MedicationStatementKind.Ref(record), id,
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

func TestTheDrugsOfAVisitAreReportsUntilItIsVoided(t *testing.T) {
	f := setUp(t)
	id := f.enrol("p1", 60, htn)
	expect := func(want string) {
		t.Helper()
		f.station.Look(func(r protocol.Reader) error {
			s, err := chart.SummaryOf(r, id, summary.Medicine)
			var got []string
			for _, e := range s.Medicines {
				for _, o := range e.Current {
					got = append(got, o.Name+":"+string(o.Reporter))
				}
			}
			if slices.Sort(got); strings.Join(got, " ") != want {
				t.Errorf("in use: %q, want %s", got, want)
			}
			return err
		})
	}
	visit := func(day int, drugs ...string) care.ID {
		blank := make([]string, len(drugs))
		in := form{"person": id, "date": f.day(day), "mode": "home", "drug": drugs, "dose": blank, "frequency": blank}
		return f.station.Do(doctor, "followup.visit", in).About.ID
	}
	f.station.Do(doctor, "taking.note", form{"person": id, "name": "氨氯地平", "dose": 5, "unit": "mg", "often": "qd", "outside": true})
	visit(-200, "胺碘酮")
	first := visit(-1, "华法林钠片 2.5mg", "苯磺酸氨氯地平片 5mg", "无")
	visit(-20, "地高辛")
	expect("华法林钠片:resident 氨氯地平:")
	second := visit(0, "华法林钠片")
	f.station.Do(doctor, "followup.void", form{"visit": first, "note": "日期有误"})
	expect("华法林钠片:resident 氨氯地平:")
	f.station.Do(doctor, "followup.void", form{"visit": second, "note": "录错人"})
	expect("氨氯地平:")
}
