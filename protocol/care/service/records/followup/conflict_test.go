package followup_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/operations/conflict"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/host/web/webtest"
)

// conflicts syncs, cuts the station off again, and lists the county's open conflict tasks.
func (f *fixture) conflicts() (open []care.Found[care.Task]) {
	f.station.Restore()
	f.Settle()
	f.station.Cut()
	f.Advance(time.Minute)
	f.County().Look(func(r protocol.Reader) (err error) {
		open, err = care.TaskTypesOf(services)["conflict"].List(r, "")
		return err
	})
	return open
}

func (f *fixture) enrolAtBothSites(diagnosed ...string) []care.Found[care.Task] {
	id := f.enrol("Chen", 58)
	f.conflicts()
	for i, s := range []*caretest.Site{f.County(), f.station} {
		s.Do(doctor, "followup.enrol", form{"person": id, "condition": htn, "diagnosed": diagnosed[i]})
		f.Advance(24 * time.Hour)
	}
	return f.conflicts()
}

func TestEnrollingAtBothSitesAsksNobody(t *testing.T) {
	if open := setUp(t).enrolAtBothSites("2019", "2019"); len(open) > 0 {
		t.Errorf("%+v", open[0].Value)
	}
}

func TestTwoDecisionsConflictOnlyIfTheyDiffer(t *testing.T) {
	for side := range 2 {
		f := setUp(t)
		task := f.enrolAtBothSites("2019", "2021")[0]
		seen := caretest.Show[conflict.OnePage](f.station, doctor, "conflict.one", form{"id": task.Ref.ID}).Seen
		decision := conflict.Decision{Task: task.Ref.ID, Rev: task.Value.Heads[0], Reason: "问过本人", Seen: seen}
		f.station.Do(doctor, "conflict.decide", decision)
		decision.Rev = task.Value.Heads[side]
		f.County().Do(doctor, "conflict.decide", decision)
		if open := f.conflicts(); len(open) != side {
			t.Errorf("sides 0 and %d leave %d tasks", side, len(open))
		}
	}
}

func TestALaterEditKeepsANotesOtherSideAndItsLabel(t *testing.T) {
	for _, oldStation := range []bool{true, false} {
		f := setUp(t)
		words := record.Words{Complaint: "咳嗽", Illness: "三天", Past: "无", Allergies: "无", Findings: "咽红", Diagnosis: "感冒", Plan: "休息"}
		id := f.station.Do(doctor, "record.write", record.Written{Person: f.enrol("Chen", 58), Words: words}).About.ID
		f.conflicts()
		correct := func(s *caretest.Site, w record.Words) {
			f.Advance(time.Minute)
			s.Do(doctor, "record.correct", record.Correction{Note: id, Words: w, Why: "补充"})
		}
		portal, desk := words, words
		portal.Allergies, desk.Plan = "磺胺过敏", "多喝水"
		if oldStation {
			correct(f.County(), portal)
			correct(f.station, desk)
			f.conflicts()
			var note chart.Note
			f.station.Look(func(r protocol.Reader) (err error) {
				note, _, err = care.Read(r, chart.VisitNoteKind, id)
				return err
			})
			note.Illness = "五天"
			f.station.Seed(chart.VisitNoteKind.Ref(id), "Chen", &note)
		} else {
			correct(f.station, desk)
			correct(f.County(), portal)
			f.conflicts()
			portal.Illness = "五天"
			correct(f.station, portal)
		}
		open := f.conflicts()
		if len(open) != 1 {
			t.Fatalf("old station %v: %d tasks", oldStation, len(open))
		}
		page := caretest.Show[conflict.OnePage](f.station, doctor, "conflict.one", form{"id": open[0].Ref.ID})
		f.wantText(fmt.Sprint(page), "县中心 Dr Li", "Qingshan", "五天", "多喝水")
		f.station.Look(func(r protocol.Reader) error {
			l := care.NewLook(f.station.Engine.Linked(r), doctor)
			sides, err := care.TaskTypesOf(services)["conflict"].Sides(l, open[0].Ref.ID, open[0].Value)
			if err != nil {
				return err
			}
			// Both heads can have the same fake millisecond, which leaves their order open.
			at := slices.IndexFunc(sides, func(s care.CrossingSide) bool { return s.Site == protocol.County })
			if at < 0 {
				t.Fatalf("old station %v: no side is the county's: %v", oldStation, sides)
			}
			f.wantText(sides[at].What, "过敏史||data · 磺胺过敏")
			allergies, err := chart.UnmaskedAllergies(f.station.Engine.Linked(r), services, "Chen")
			f.wantText(fmt.Sprint(allergies), "磺胺")
			return err
		})
	}
}

func TestAnOldStationsReminderRevivesNoStoppedMedicine(t *testing.T) {
	f := setUp(t)
	ref := protocol.Ref{Kind: chart.KindMedicationStatement, ID: "entry"}
	f.County().Seed(chart.MedicineKind.Ref("m1"), "", &chart.Medicine{Generic: "阿司匹林", Unit: "mg"})
	entry := chart.MedicationStatement{Person: f.enrol("Chen", 58), Dosage: chart.Dosage{Medicine: "m1", Dose: "100", Often: "qd", Route: "1"}}
	write := func(s *caretest.Site, ended string, times ...string) {
		f.Advance(time.Minute)
		entry.Ended, entry.Times, entry.Since = ended, times, f.Now()
		s.Seed(ref, entry.Person, &entry)
	}
	write(f.station, "")
	f.conflicts()
	write(f.County(), "黑便", "08:00")
	write(f.station, "", "08:00")
	f.station.Restore()
	f.station.Upload()
	write(f.station, "")
	f.conflicts()
	f.station.Look(func(r protocol.Reader) error {
		got, _, err := care.Read(r, chart.MedicationStatementKind, ref.ID)
		f.wantText(got.Ended, "黑便")
		return err
	})

	write(f.County(), "胃出血")
	write(f.station, "续开")
	page := caretest.Show[conflict.OnePage](f.station, doctor, "conflict.one", form{"id": f.conflicts()[0].Ref.ID})
	f.wantText(fmt.Sprint(page), "阿司匹林", "100mg", "口服", "结束原因", entry.FrequencyLabel())
}

func TestAConflictIsDecidedOfflineInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	b := &browser{fixture: setUp(t), tab: webtest.Browser(t, 1366, 768)}
	task := b.enrolAtBothSites("2019", "2021")[0].Value
	b.signIn(b.station, care.Desk, doctor)
	b.open("/")
	b.wantText(b.run(`return document.querySelector('a[href=%q]').closest('tr').innerText`, task.Path), "Chen")
	b.open(task.Path)
	b.judge("conflict")
	b.press("选定这一份", "reason", "问过本人")
	if open := b.conflicts(); len(open) > 0 {
		t.Errorf("%+v", open[0].Value)
	}
}

func TestSidesWithholdAProtectedRecord(t *testing.T) {
	view := care.View{Name: "probe.sides", Roles: care.Roles(care.Doctor), Purpose: care.ForCare, Personal: true}
	probe := care.Show(view, func(l *care.Look, task care.Task) ([]care.CrossingSide, error) {
		l.Saw(task.Person, 1)
		return care.TaskTypesOf(services)["conflict"].Sides(l, "", task)
	})
	for diagnosis, protected := range map[string]bool{"肺炎": false, "艾滋病": true} {
		w := caretest.New(t, append(slices.Clip(services), care.Service{Name: "probe", Views: []care.View{probe}})...)
		f := &fixture{w, t, w.Station("v01")}
		w.County().Employ(doctor, "v01")
		words := record.Words{Complaint: "咳嗽", Illness: "三天", Past: "无", Allergies: "无", Findings: "咽红", Diagnosis: "感冒", Plan: "休息"}
		id := f.station.Do(doctor, "record.write", record.Written{Person: f.enrol("Chen", 58), Words: words}).About.ID
		f.conflicts()
		words.Plan = "多喝水"
		f.station.Do(doctor, "record.correct", record.Correction{Note: id, Words: words, Why: "补充"})
		words.Diagnosis = diagnosis
		f.County().Do(doctor, "record.correct", record.Correction{Note: id, Words: words, Why: "补充"})
		f.Advance(48 * time.Hour)
		sides := caretest.Show[[]care.CrossingSide](f.station, doctor, "probe.sides", f.conflicts()[0].Value)
		if strings.Contains(fmt.Sprint(sides), diagnosis) == protected || sides[0].Source.Protected != protected {
			t.Errorf("%+v", sides)
		}
	}
}

func init() { caretest.DeclareSiteReach("probe.sides") }
