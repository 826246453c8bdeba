package identity

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestRemovingANumberAfterAVisitOpensATask(t *testing.T) {
	for visits := range 2 {
		notes := care.Service{Name: "notes", Title: "病历", Kinds: []care.Kind{{
			Record:   chart.Visit{},
			KindSpec: plain(chart.KindVisitNote, protocol.ClassHealth, protocol.RetainClinical),
		}}}
		w := caretest.New(t, placesOf(), Service(), notes)
		v01 := w.Station("v01")
		id := registered(v01, byNumber(ownNumber, ""))
		if visits > 0 {
			v01.Seed(chart.VisitRef("note"), id, &chart.Visit{Person: id})
		}
		w.Advance(time.Hour)
		correctAt(v01, id, func(in *Correction) { in.NoDocument = true })
		w.Settle()
		runAs(t, v01, doctor, func(d *care.Deed) error {
			open, err := wrongNumberTask.List(d, "v01")
			if len(open) != visits {
				t.Errorf("%d tasks after %d visits", len(open), visits)
			}
			if len(open) == 0 {
				return err
			}
			return care.DecideTask(d, open[0].Ref.ID, "done")
		})
	}
}
