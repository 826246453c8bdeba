package identity

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

// leaveHLCAhead has a site write once with a clock that is a month fast.
func leaveHLCAhead(t *testing.T, w *caretest.World, s *caretest.Site) {
	const ahead = 30 * 24 * time.Hour
	w.Advance(ahead)
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.note", Lane: protocol.Clinical}
	if _, err := s.Model.Note(t.Context(), order, protocol.Done, ""); err != nil {
		t.Fatal(err)
	}
	w.Advance(-ahead)
}

func TestReviewListsWhatASiteWroteBeforeItHeardOfTheSeparation(t *testing.T) {
	for name, c := range map[string]struct{ atStation, before, ahead bool }{
		"station writes afterwards": {},
		"station wrote before":      {before: true},
		"station's HLC is ahead":    {ahead: true},
		"county writes afterwards":  {atStation: true},
		"separating HLC is ahead":   {atStation: true, ahead: true},
	} {
		t.Run(name, func(t *testing.T) {
			kind := plain(chart.KindVisitNote, protocol.ClassHealth, protocol.RetainClinical)
			w := caretest.New(t, placesOf(), Service(), care.Service{
				Name:        "notes",
				Kinds:       []care.Kind{{Record: chart.Note{}, KindSpec: kind}},
				Contributes: []care.Contribution{chart.TimelineSource{Kind: chart.KindVisitNote}},
			})
			v01 := w.Station("v01")
			separator, writer := w.County(), v01
			separator.Employ(doctor, "v01")
			if c.atStation {
				separator, writer = writer, separator
			}
			pair := Two{registered(v01, typedAs("陆示英", "")), registered(v01, typedAs("陆示英", ""))}
			w.Settle()
			write := func(id care.ID) {
				w.Advance(time.Hour)
				writer.Seed(chart.VisitNoteKind.Ref(id), pair.Person, &chart.Note{Person: pair.Person})
				w.Advance(time.Hour)
			}
			write("before-the-link")
			if c.ahead {
				leaveHLCAhead(t, w, v01)
			}
			v01.Do(doctor, "identity.same", pair)
			w.Settle()
			v01.Cut()
			if c.before {
				write("late")
			}
			separator.Do(doctor, "identity.apart", pair)
			separator.Do(doctor, "identity.review-separation", pair)
			w.Settle()
			if !c.before {
				write("late")
			}
			v01.Restore()
			w.Settle()
			write("informed")
			w.Settle()
			v01.Look(func(r protocol.Reader) error {
				period, err := linkPeriodOf(r, pair)
				if err != nil {
					return err
				}
				written, err := period.written(r, pair)
				if len(written) != 1 || written[0].Ref.ID != "late" {
					t.Errorf("the review lists %+v", written)
				}
				return err
			})
			if !slices.Contains(tasksOf(t, v01), separationReview) {
				t.Error("no task")
			}
			v01.Do(doctor, "identity.review-separation", pair)
			w.Settle()
			if slices.Contains(tasksOf(t, v01), separationReview) {
				t.Error("the task stays open")
			}
		})
	}
}

func TestUrgentTasksLeaveAnAnsweredStationWhoseHLCIsAhead(t *testing.T) {
	w, v01, v02, id := atHome(t)
	leaveHLCAhead(t, w, v02)
	registered(v02, byNumber(otherNumber, ""))
	w.Settle()
	decideAt(v01, doctor, id)
	w.Settle()
	w.County().Look(func(r protocol.Reader) error {
		sites, err := care.UrgentStations(r, id)
		if len(sites) != 1 {
			t.Errorf("urgent tasks go to %v", sites)
		}
		return err
	})
}
