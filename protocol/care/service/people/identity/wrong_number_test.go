package identity

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func notesAlone() care.Service {
	return care.Service{Name: "notes", Title: "病历", Kinds: []care.Kind{{
		Record:   chart.Note{},
		KindSpec: plain(chart.KindVisitNote, protocol.ClassHealth, protocol.RetainClinical),
	}}}
}

func TestRemovingANumberAfterAVisitOpensATask(t *testing.T) {
	for visits := range 2 {
		w := caretest.New(t, placesOf(), Service(), notesAlone())
		v01 := w.Station("v01")
		id := registered(v01, byNumber(ownNumber, ""))
		if visits > 0 {
			v01.Seed(chart.VisitNoteKind.Ref("note"), id, &chart.Note{Person: id})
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

func TestAWrongNumberWithoutAHomeStationGoesToSupervisors(t *testing.T) {
	w := caretest.New(t, placesOf(), Service(), notesAlone())
	county := w.County()
	for _, home := range []protocol.Site{"", protocol.County} {
		id := "p-" + care.ID(home)
		county.Seed(care.ResidentKind.Ref(id), id, &care.Person{Name: "王样例", Home: home, WrongNumber: true})
		county.Seed(chart.VisitNoteKind.Ref("note-"+id), id, &chart.Note{Person: id})
		county.Do(care.Machine("identity"), "identity.vacate", &care.AboutPerson{Person: id})
	}
	runAs(t, county, caretest.Staff("q01", care.Supervisor), func(d *care.Deed) error {
		open, err := care.All(d, care.TaskKind, care.OpenTasksOf(care.Supervisor, ""))
		if len(open) != 2 {
			t.Fatalf("%d tasks, %v", len(open), err)
		}
		return care.DecideTask(d, open[0].Ref.ID, "done")
	})
}
