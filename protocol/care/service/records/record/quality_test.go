package record

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

var (
	surgeon    = protocol.Actor{ID: "d03", Role: care.CountyDoctor, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
	supervisor = protocol.Actor{ID: "q01", Role: care.Supervisor, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
)

// reviews are the drawn notes by their number.
func reviews(s *caretest.Site) map[care.ID]Review {
	out := map[care.ID]Review{}
	s.Look(func(r protocol.Reader) error {
		found, err := caretest.Collect[Review](r, AllReviews)
		for _, f := range found {
			out[f.Ref.ID] = f.Value
		}
		return err
	})
	return out
}

// drawn has a village doctor write notes, and goes on until the county draws from them.
func drawn(t *testing.T, notes int) (w *caretest.World, v01 *caretest.Site, wrote []care.ID) {
	t.Helper()
	w, v01 = village(t)
	for range notes {
		wrote = append(wrote, v01.Do(doctor, "record.write", cough()).About.ID)
	}
	w.Settle()
	w.Chores()
	if got := reviews(w.County()); len(got) != 0 {
		t.Fatalf("%d are drawn while stations may still have some", len(got))
	}
	w.Advance(3 * week)
	w.Chores()
	w.Chores()
	w.Settle()
	return w, v01, wrote
}

func lowestLots(r protocol.Reader, notes []care.ID) []care.ID {
	return slices.SortedFunc(slices.Values(notes), func(a, b care.ID) int {
		return cmp.Compare(r.PersonID("lot", string(a)), r.PersonID("lot", string(b)))
	})
}

// busyWeek has 20,000 notes of one doctor, and then those of another. Like a store, it ends a scan at its Limit.
type busyWeek struct {
	protocol.Reader
	late []care.ID
}

func (w busyWeek) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		for n := range min(20_000+len(w.late), cmp.Or(q.Limit, protocol.DefaultLimit)) {
			id, note := care.ID(fmt.Sprint("N", n)), `{"by":"early"}`
			if n >= 20_000 {
				id, note = w.late[n-20_000], `{"by":"late"}`
			}
			head := protocol.Head{Write: protocol.Write{Value: []byte(note)}}
			if !yield(protocol.Record{Ref: protocol.Ref{Kind: chart.KindVisitNote, ID: id}, Heads: []protocol.Head{head}}, nil) {
				return
			}
		}
	}
}

func TestTheDrawCoversTheEndOfABusyWeek(t *testing.T) {
	w, _ := village(t)
	var late []care.ID
	for n := range 50 {
		late = append(late, care.ID(fmt.Sprint("L", n)))
	}
	w.County().Look(func(r protocol.Reader) error {
		lots, err := drawLots(busyWeek{r, late}, w.Now())
		if len(lots) != 2 {
			t.Fatalf("lots %+v, %v; want those of two doctors", lots, err)
		}
		if lots[0].Notes != 20_000 || len(lots[0].Drawn) != mostLots {
			t.Errorf("the first doctor's lots are %+v", lots[0])
		}
		if want := lowestLots(r, late)[:3]; lots[1].Notes != 50 || !slices.Equal(lots[1].Drawn, want) {
			t.Errorf("the second doctor's lots are %+v, want %v", lots[1], want)
		}
		return err
	})
}

// Nobody who writes knows which will be read, and nobody chose: the lot is drawn again with the same result.
func TestAShareOfEachDoctorsNotesIsDrawnByLot(t *testing.T) {
	w, v01, wrote := drawn(t, 30)
	got := reviews(w.County())
	if len(got) != 2 {
		t.Fatalf("of 30 notes %d are drawn", len(got))
	}
	var again []care.ID
	w.County().Look(func(r protocol.Reader) error {
		again = lowestLots(r, wrote)[:2]
		return nil
	})
	for _, id := range again {
		if got[id].State != Drawn {
			t.Errorf("drawn again it is %s too", id)
		}
	}
	if slices.Equal(again, wrote[:2]) || slices.Equal(again, wrote[28:]) {
		t.Error("the first or the last are drawn: everybody could tell")
	}
	v01.Do(doctor, "record.write", cough())
	w.Settle()
	w.Chores()
	if now := reviews(w.County()); len(now) != 2 {
		t.Errorf("a week is drawn twice: %d", len(now))
	}
}

func TestAColleagueOfAnotherPlaceJudgesWithoutNamesAndTheDoctorAnswers(t *testing.T) {
	w, v01, wrote := drawn(t, 1)
	county, note := w.County(), wrote[0]
	page := caretest.Show[FindingsPage](county, surgeon, "record.findings", nil).Judge
	if page.Note != note || page.More != 0 {
		t.Fatalf("the surgeon is shown %+v", page)
	}
	for _, secret := range []string{"石大妹", string(granny), string(doctor.ID)} {
		for _, r := range page.Facts.Rows {
			if r.Value == secret {
				t.Errorf("the judge reads %q", secret)
			}
		}
	}
	if headed(t, county, surgeon, "record.findings", "{}") != nil {
		t.Error("the judge's page opens with whose note it is")
	}
	bad := Judgement{Note: note, Missing: []string{"danger"}, Words: "请写上：喘不上气马上来"}
	for _, near := range []protocol.Actor{doctor, colleague} { // the one who wrote it, and the one beside them
		near.Role = care.CountyDoctor
		county.Refused("too-near", near, "record.judge", bad)
	}
	county.Refused("words-missing", surgeon, "record.judge", Judgement{Note: note, Missing: []string{"danger"}})
	county.Do(surgeon, "record.judge", bad)
	county.Refused("judged", surgeon, "record.judge", bad)
	w.Settle()

	open := caretest.Show[FindingsPage](v01, doctor, "record.findings", nil).Open
	if len(open) != 1 || open[0].Missing[0] != labelOf("danger") || open[0].Words != bad.Words {
		t.Fatalf("the doctor reads %+v", open)
	}
	w.Advance(9 * 24 * time.Hour)
	w.Chores()
	if !tasked(county, lateTask(note, Wanting)) {
		t.Error("nobody hears that the answer is late")
	}
	if figures := caretest.Show[QualityPage](county, supervisor, "record.quality", nil); figures.Doctors.Rows[0].Cells[6].Text != "1" || len(figures.Points.Rows) != 1 {
		t.Errorf("the supervisor's figures are %+v", figures)
	}
	v01.Refused("not-author", colleague, "record.answer", Reply{Note: note, Words: "已补充"})
	v01.Do(doctor, "record.answer", Reply{Note: note, Words: "已补充"})
	w.Settle()
	if tasked(county, lateTask(note, Wanting)) {
		t.Error("the answer leaves the supervisor's task open")
	}
	if got := reviews(county)[note]; got.State != Answered || got.Answer != "已补充" {
		t.Errorf("the county has %+v", got)
	}
	if rows := caretest.Show[QualityPage](county, supervisor, "record.quality", nil).Findings.Rows; len(rows) != 1 || rows[0].Cells[2].Text != "已补充" {
		t.Errorf("the supervisor reads %+v", rows)
	}
}

func tasked(s *caretest.Site, id care.ID) (open bool) {
	s.Look(func(r protocol.Reader) error {
		task, err := care.ReadOrNone(r, care.TaskKind, id)
		open = task.State == "open"
		return err
	})
	return open
}

func TestNobodyElseReadsWhatIsSpeciallyProtected(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Diagnosis = "艾滋病"
	v01.Do(doctor, "record.write", in)
	w.Settle()
	w.Advance(3 * week)
	w.Chores()
	if got := reviews(w.County()); len(got) != 0 {
		t.Errorf("it is drawn: %+v", got)
	}
}

func TestThePagesOfTheDrawingAreThereInBothLanguages(t *testing.T) {
	w, v01, wrote := drawn(t, 25)
	county := w.County()
	pages := caretest.PagesOf(t, Service())
	judging := caretest.Show[FindingsPage](county, surgeon, "record.findings", nil)
	judged := &judging.Judge
	judged.Facts.Rows = judged.Facts.Rows[:3] // the rest are the doctor's own words
	county.Do(surgeon, "record.judge", Judgement{Note: judged.Note, Missing: []string{"danger"}, Words: "add it"})
	w.Settle()
	if !slices.Contains(wrote, judged.Note) {
		t.Fatal("a note of nobody is judged")
	}
	caretest.OnlyEnglish(t, "a note to judge", pages.Show("record/findings", judging, screen.English, screen.Mode{}), "石大妹")
	for template, body := range map[string]any{
		"record/findings": caretest.Show[FindingsPage](v01, doctor, "record.findings", nil),
		"record/quality":  caretest.Show[QualityPage](county, supervisor, "record.quality", nil),
	} {
		caretest.OnlyEnglish(t, template, pages.Show(template, body, screen.English, screen.Mode{}), "石大妹")
	}
}

func TestClosedReviewsArePaged(t *testing.T) {
	w, v01 := village(t)
	for n := range 52 {
		v01.Seed(ReviewKind.Ref(care.ID(fmt.Sprint("n", n))), granny, &Review{By: doctor.ID, Site: "v01", Person: granny, At: w.Now(), State: Good})
	}
	if rows := caretest.Show[FindingsPage](v01, doctor, "record.findings", list.Query{Page: 2}).Done.Rows; len(rows) != 2 {
		t.Errorf("the second page has %d reviews, want 2", len(rows))
	}
}
