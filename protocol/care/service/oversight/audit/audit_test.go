package audit

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

var (
	granny     = care.Actor{ID: "p0", Role: care.Resident, Terminal: "kiosk"}
	doctor     = care.Actor{ID: "d01", Role: care.Doctor, Terminal: "desk"}
	office     = care.Actor{ID: "k01", Role: care.CountyDoctor, Terminal: "portal"}
	supervisor = care.Actor{ID: "q01", Role: care.Supervisor, Terminal: "portal"}
	auditor    = care.Actor{ID: "a01", Role: care.Auditor, Terminal: "portal"}
)

type whose struct {
	Person care.ID `json:"person"`
}

func (w whose) Subject() care.ID { return w.Person }

// records stands in for the services whose records are looked at.
func records() care.Service {
	kind := func(k protocol.Kind) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical}}
	}
	everybody := append([]care.Role{care.Resident}, care.Clinicians...)
	return care.Service{Name: "notes", Kinds: []care.Kind{care.StaffKind.Kind(), kind(care.KindResident), kind("note")},
		Views: []care.View{care.Show(care.View{Name: "notes.read", Roles: everybody, Purpose: care.ForCare, Personal: true}, func(l *care.Look, in whose) (whose, error) {
			l.Saw(in.Person, 1)
			return in, nil
		}), care.Show(care.View{Name: "notes.all", Roles: everybody, Purpose: care.ForCare, Personal: true}, func(l *care.Look, in whose) (whose, error) {
			l.Saw("", 900)
			return in, nil
		})},
		Actions: []care.Action{
			care.Do(care.Action{Name: "notes.write", Title: "写备注", Roles: care.Clinicians, Purpose: care.ForCare}, func(d *care.Deed, in whose) error {
				_, err := care.Write(d, care.As[whose]("note"), protocol.Draft{Ref: protocol.Ref{Kind: "note", ID: d.NewID()}, Subject: in.Person}, &in)
				return err
			}),
			care.Do(care.Action{Name: "notes.settle", Roles: []care.Role{care.System}, Purpose: care.ForCare}, func(d *care.Deed, _ struct{}) error {
				if _, err := care.Write(d, care.StaffKind, protocol.Draft{Ref: care.StaffKind.Ref("d01"), Scopes: []protocol.Scope{protocol.CatalogueScope}}, &care.StaffMember{Name: "区村医", Roles: []care.Role{care.Doctor}}); err != nil {
					return err
				}
				f := protocol.Follow{Site: "v01", Scope: protocol.PersonScope(granny.ID)}
				_, err := care.Write(d, care.As[protocol.Follow](protocol.KindFollow), protocol.Draft{Ref: protocol.Ref{Kind: protocol.KindFollow, ID: "v01.p0"}, Scopes: []protocol.Scope{protocol.SiteScope("v01")}}, &f)
				return err
			})},
		Pages: []care.Page{{Path: "/notes", Channels: "desk", View: "notes.read", Title: "备注"}}}
}

type scene struct {
	*caretest.World
	t           *testing.T
	county, v01 *caretest.Site
}

func newScene(t *testing.T) *scene {
	t.Helper()
	others := []care.Service{records()}
	w := caretest.New(t, append(others, Service(others))...)
	w.At(time.Date(2027, 3, 5, 10, 0, 0, 0, care.Zone))
	s := &scene{w, t, w.County(), w.Station("v01")}
	s.county.Do(care.Machine("setup"), "notes.settle", nil)
	s.Settle()
	return s
}

// keep has the keeper go through all that there is, in a bubble where its minute costs nothing.
func (s *scene) keep() {
	s.t.Helper()
	s.Settle()
	synctest.Test(s.t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		k := Keeper{Engine: s.county.Engine, Store: s.county.Model, Log: slog.New(slog.DiscardHandler), Pause: func(context.Context, int) error { return nil }}
		go k.Run(ctx)
		time.Sleep(5 * noteAfter)
		stop()
		synctest.Wait()
	})
	s.Settle()
}

func texts(p DaysPage) string {
	var out []string
	for _, d := range p.Days {
		for _, r := range d.Table.Rows {
			for _, c := range r.Cells {
				out = append(out, c.Text)
			}
		}
	}
	return strings.Join(out, " ")
}

func TestAResidentReadsWhoHadToDoWithTheirRecord(t *testing.T) {
	s := newScene(t)
	for range 3 {
		caretest.Show[whose](s.v01, doctor, "notes.read", whose{granny.ID})
	}
	s.Advance(time.Minute)
	s.v01.Do(doctor, "notes.write", whose{granny.ID})
	caretest.Show[whose](s.v01, granny, "notes.read", whose{granny.ID}) // her own
	s.keep()
	s.keep() // begun again: nothing counts twice
	if got := texts(caretest.Show[DaysPage](s.v01, granny, "audit.mine", nil)); got != "10:00 区村医 备注 10:01 区村医 写备注" {
		t.Errorf("at the kiosk it says %q", got)
	}
	if got := texts(caretest.Show[DaysPage](s.county, auditor, "audit.person", personInput{Person: granny.ID})); got != "10:00 区村医 备注  3 10:01 区村医 写备注  1" {
		t.Errorf("the auditor reads %q", got)
	}
	if got := texts(caretest.Show[DaysPage](s.county, auditor, "audit.staff", staffInput{Actor: "d01"})); !strings.Contains(got, "写备注") {
		t.Errorf("of the doctor the auditor reads %q", got)
	}
}

// raised gives the rules of the open alerts.
func (s *scene) raised() (out []string) {
	for _, a := range caretest.Show[AlertsPage](s.county, supervisor, "audit.alerts", nil).Open {
		out = append(out, a.Rule)
	}
	return out
}

func TestWhoLooksAtManyInAnHourIsAsked(t *testing.T) {
	s := newScene(t)
	look := func(n int) {
		for i := range n {
			caretest.Show[whose](s.county, office, "notes.read", whose{care.ID("p" + string(rune('a'+i%26)) + string(rune('a'+i/26)))})
		}
		s.keep()
	}
	look(mostAnHour)
	if got := s.raised(); len(got) != 0 {
		t.Fatalf("a busy hour raises %v", got)
	}
	look(mostAnHour + 5)
	if got := s.raised(); len(got) != 1 || got[0] != ruleWords[Bulk] {
		t.Fatalf("too many in an hour raise %v", got)
	}
	s.county.Look(func(r protocol.Reader) error {
		due, err := bulkAlerts{}.of(r, office.ID, r.Now())
		if due != nil {
			t.Error("the looks are counted again in the hour of their alert")
		}
		return err
	})
	id := caretest.Show[AlertsPage](s.county, supervisor, "audit.alerts", nil).Open[0].ID
	s.county.Refused("note-missing", supervisor, "audit.review", Verdict{id, care.Justified, ""})
	s.county.Do(supervisor, "audit.review", Verdict{id, care.Justified, "体检日，已核实"})
	if got := s.raised(); len(got) != 0 {
		t.Errorf("after the review there is %v", got)
	}
	s.county.Refused("reviewed-already", supervisor, "audit.review", Verdict{id, care.Justified, "再来"})
}

func TestANightsLookAWatchedPersonAndAnExportAreAskedAbout(t *testing.T) {
	s := newScene(t)
	s.At(time.Date(2027, 3, 6, 2, 0, 0, 0, care.Zone))
	caretest.Show[whose](s.v01, doctor, "notes.read", whose{granny.ID}) // a village doctor is called at night
	s.keep()
	if got := s.raised(); len(got) != 0 {
		t.Fatalf("the village doctor's night raises %v", got)
	}
	caretest.Show[whose](s.county, office, "notes.read", whose{granny.ID})
	s.keep()
	if got := s.raised(); len(got) != 1 || got[0] != ruleWords[Night] {
		t.Fatalf("a look from the county at night raises %v", got)
	}
	s.At(time.Date(2027, 3, 6, 10, 0, 0, 0, care.Zone))
	s.county.Refused("reason-missing", supervisor, "audit.watch", Marking{Person: granny.ID, On: true})
	s.county.Do(supervisor, "audit.watch", Marking{granny.ID, true, "工作人员的家人"})
	caretest.Show[whose](s.v01, doctor, "notes.read", whose{granny.ID})
	s.county.ShowRefused("bulk", office, "notes.all", whose{})
	asked := s.county.Do(office, "audit.ask-bulk", Asking{Why: "核对去年的记录", Most: 1000, Until: "2027-03-06"}).About.ID
	s.county.Do(security, "audit.decide-bulk", Decision{Bulk: asked, Granted: true})
	caretest.Show[whose](s.county, office, "notes.all", whose{})
	s.keep()
	if got := strings.Join(s.raised(), " "); !strings.Contains(got, ruleWords[Watched]) || !strings.Contains(got, ruleWords[Export]) {
		t.Errorf("a watched person and 900 records at once raise %q", got)
	}
}

func TestReadsThatAreRecordedLateRaiseTheSameAlerts(t *testing.T) {
	for _, delay := range []time.Duration{0, 2 * time.Hour, 5 * 24 * time.Hour} {
		s := newScene(t)
		s.At(time.Date(2027, 3, 6, 2, 0, 0, 0, care.Zone))
		s.county.Do(supervisor, "audit.watch", Marking{granny.ID, true, "工作人员的家人"})
		caretest.Show[whose](s.county, office, "notes.read", whose{granny.ID})
		for i := range mostAnHour {
			caretest.Show[whose](s.county, office, "notes.read", whose{care.ID(fmt.Sprint("other", i))})
		}
		s.Advance(delay)
		s.keep()
		want := []string{ruleWords[Bulk], ruleWords[Night], ruleWords[Watched]}
		got := s.raised()
		slices.Sort(want)
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("%v late: %v, want %v", delay, got, want)
		}
	}
}

// A minute of a busy county is written in pieces. Whenever the keeper is stopped between two of them, it goes on with the next, and
// what came meanwhile is counted once as well.
func TestAKeeperThatIsStoppedBetweenPiecesLosesAndDoublesNothing(t *testing.T) {
	const people = 2*mostNoted + 7
	for pieces := range 4 {
		s := newScene(t)
		look := func(from, to int) {
			for i := from; i < to; i++ {
				caretest.Show[whose](s.county, doctor, "notes.read", whose{care.ID(fmt.Sprint("p", i))})
			}
		}
		look(0, people)
		minute := s.minute()
		for n, done := 0, 0; n < pieces; n++ {
			piece := minute.piece(done)
			if len(piece.Days)+len(piece.Large) > mostNoted || piece.Last != (n == 2) && n < 3 {
				t.Fatalf("piece %d has %d days, the last: %v", n, len(piece.Days), piece.Last)
			}
			if done += len(piece.Days); n < 3 {
				s.county.Do(care.Machine("audit"), "audit.note", piece)
				s.county.Refused("done-already", care.Machine("audit"), "audit.note", piece)
			} else { // it may have been written, and nobody heard of it
				s.county.Refused("done-already", care.Machine("audit"), "audit.note", minute.piece(0))
			}
		}
		look(people-1, people+1)
		s.keep()
		days := map[care.ID]int{}
		s.county.Look(func(r protocol.Reader) error {
			all, err := caretest.Collect[Day](r, DaysByActor.For(doctor.ID))
			for _, d := range all {
				days[d.Value.Person] += d.Value.Entries[0].Times
			}
			return err
		})
		for i := range people + 1 {
			want := 1
			if i == people-1 {
				want = 2
			}
			if got := days[care.ID(fmt.Sprint("p", i))]; got != want {
				t.Errorf("stopped after %d pieces: person %d was looked at %d times, want %d", pieces, i, got, want)
			}
		}
	}
}

// Where many work with the same people, a minute of them is more than one value, and their days of before are more than one Change.
func TestLongDaysOfManyPeopleAreWritten(t *testing.T) {
	const people, staff = 65, 25
	s := newScene(t)
	k := Keeper{Engine: s.county.Engine, Store: s.county.Model}
	var at care.Progress
	for minute, who := range [][2]int{{0, staff}, {staff, staff + 1}} {
		m := stretch{after: at.Cursor, to: protocol.Cursor(minute + 1)}
		for i := range people {
			day := Day{Person: care.ID(fmt.Sprint("p", i)), On: care.StartOfDay(s.Now())}
			for n := who[0]; n < who[1]; n++ {
				day.add(Entry{Actor: care.ID(fmt.Sprint("county-doctor-", n)), Role: care.CountyDoctor, Site: protocol.County, Action: "notes.read", How: "seen", Purpose: care.ForCare, Times: 1, First: s.Now(), Last: s.Now()})
			}
			m.days = append(m.days, day)
		}
		var err error
		if at, err = k.write(t.Context(), &m, at); err != nil || at.Cursor != m.to {
			t.Fatalf("minute %d ends at %d: %v", minute, at.Cursor, err)
		}
	}
	s.county.Look(func(r protocol.Reader) error {
		for i := range people {
			day, _, err := care.Read(r, DayKind, dayRef(care.ID(fmt.Sprint("p", i)), r.Now()).ID)
			if err != nil {
				return err
			}
			if len(day.Entries) != staff+1 {
				t.Errorf("person %d: %d entries, want %d", i, len(day.Entries), staff+1)
			}
		}
		return nil
	})
}

// The audit leaves nothing aside: what it cannot write holds it up, and somebody hears of that.
func TestAnAuditThatStandsStillIsAnOperatorsTask(t *testing.T) {
	s := newScene(t)
	caretest.Show[whose](s.county, office, "notes.read", whose{granny.ID})
	ctx, stop := context.WithCancel(t.Context())
	broken := Keeper{Store: s.county.Model, Log: slog.New(slog.DiscardHandler), Pause: func(_ context.Context, try int) error {
		if try == 20 {
			stop()
		}
		return nil
	}}
	var err error
	if broken.Engine, err = care.NewEngine(s.county.Model, care.InCounty, nil, nil); err != nil { // it knows no audit.note
		t.Fatal(err)
	}
	synctest.Test(t, func(*testing.T) { broken.Run(ctx) })
	s.county.Look(func(r protocol.Reader) error {
		open, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(care.Operator), "open"))
		if len(open) != 1 {
			t.Errorf("operators have %d tasks, want one", len(open))
		}
		return err
	})
}

// minute is what the keeper has gathered when it begins to write.
func (s *scene) minute() (out stretch) {
	s.t.Helper()
	synctest.Test(s.t, func(t *testing.T) {
		if err := (&Keeper{Store: s.county.Model}).gather(t.Context(), &out); err != nil {
			t.Error(err)
		}
	})
	return out
}

func TestAStretchThatWasBegunEndsWhereItDid(t *testing.T) {
	s := stretch{until: 5}
	for _, at := range []protocol.Cursor{3, 7, 8} {
		if !s.full() {
			s.take(at, &protocol.Change{Actor: office, Action: "notes.read", Outcome: protocol.Seen, Subject: care.ID(fmt.Sprint("p", at))})
		}
	}
	if s.to != 5 || len(s.days) != 1 || s.days[0].Person != "p3" {
		t.Errorf("it ends at %d with %+v", s.to, s.days)
	}
}

// Who looked at too many in some hour is found with the last piece that names them, whatever the order in which days are written.
func TestTooManyInAnHourAreFoundAcrossPieces(t *testing.T) {
	s := newScene(t)
	look := func(i int) { caretest.Show[whose](s.county, office, "notes.read", whose{care.ID(fmt.Sprint("p", i))}) }
	for i := range mostAnHour + 1 {
		look(i)
		s.Advance(59 * time.Second)
	}
	look(0) // of the first piece, and the newest
	minute := s.minute()
	for done := 0; done < len(minute.days); {
		piece := minute.piece(done)
		s.county.Do(care.Machine("audit"), "audit.note", piece)
		s.Settle()
		done += len(piece.Days)
	}
	if got := s.raised(); len(got) != 1 || got[0] != ruleWords[Bulk] {
		t.Errorf("%d people within an hour raise %v", mostAnHour+1, got)
	}
}

func TestALaterLookOfAnotherSiteMovesNoTimeBack(t *testing.T) {
	ten := time.Date(2027, 3, 5, 10, 0, 0, 0, care.Zone)
	var d Day
	d.add(Entry{Times: 1, First: ten, Last: ten})
	d.add(Entry{Times: 1, First: ten.Add(-time.Hour), Last: ten.Add(-time.Hour)})
	if e := d.Entries[0]; !e.First.Equal(ten.Add(-time.Hour)) || !e.Last.Equal(ten) {
		t.Errorf("from %v to %v", e.First, e.Last)
	}
}

func TestEveryWordHasEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "accounts.go") // spreadsheets are in Chinese
}

func TestALookFromAnotherCountyIsSomebodys(t *testing.T) {
	c := protocol.Change{Actor: protocol.Actor{ID: "west.vd01", Role: care.System}, Action: care.OutsideAsks, Subject: "p", Outcome: protocol.Done}
	if e, ok := entryOf(&c); !ok || e.Actor != "west.vd01" {
		t.Errorf("the day of a person leaves out %+v", c)
	}
	c.Action = "exam.record"
	if _, ok := entryOf(&c); ok {
		t.Error("what the system does by itself is somebody's")
	}
}

// machines is a feed in which machines alone did anything, for years.
type machines struct {
	protocol.Store
	last protocol.Cursor
}

func (m machines) Next(ctx context.Context, after protocol.Cursor, most int, _ func(*protocol.Change) bool) (items []protocol.Item, err error) {
	for at := after + 1; at <= m.last && len(items) < most; at++ {
		items = append(items, protocol.Item{Cursor: at, Change: protocol.Change{Actor: protocol.Actor{ID: "intake", Role: care.System}, Subject: granny.ID}})
	}
	if items == nil {
		<-ctx.Done()
		err = ctx.Err()
	}
	return items, err
}

func TestAStartDoesNotReadWhatMachinesDidAgain(t *testing.T) {
	s := newScene(t)
	all := machines{s.county.Model, 3 * mostPassed}
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		k := Keeper{Engine: s.county.Engine, Store: all, Log: slog.New(slog.DiscardHandler), Pause: func(context.Context, int) error { return nil }}
		go k.Run(ctx)
		synctest.Wait()
		stop()
		synctest.Wait()
	})
	if err := s.county.Model.View(t.Context(), func(r protocol.Reader) error {
		if at, err := place(r); err != nil || at.Cursor < 2*mostPassed {
			t.Errorf("of %d the keeper would begin at %d: %v", all.last, at.Cursor, err)
		}
		return nil
	}); err != nil {
		t.Error(err)
	}
}
