package audit

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestOpenAlertsArePagedOldestFirst(t *testing.T) {
	s := newScene(t)
	for i := range alertsAPage + 1 {
		s.Advance(time.Minute)
		s.county.Do(care.Machine("audit"), "audit.alert", Raised{Rule: Export, Actor: office.ID, People: i, At: s.Now()})
	}
	first := caretest.Show[AlertsPage](s.county, supervisor, "audit.alerts", nil)
	if len(first.Open) != alertsAPage || first.Pager.Next != "/audit?page=2" {
		t.Errorf("the first page has %d alerts and leads to %q", len(first.Open), first.Pager.Next)
	}
	last := caretest.Show[AlertsPage](s.county, supervisor, "audit.alerts", map[string]int{"page": 2})
	if len(last.Open) != 1 || last.Open[0].People != alertsAPage || last.Pager.Next != "" {
		t.Errorf("the last page has %+v and leads to %q", last.Open, last.Pager.Next)
	}
}

func TestAnExportIsNamedAndCounted(t *testing.T) {
	s := newScene(t)
	s.At(time.Date(2027, 3, 5, 23, 30, 0, 0, care.Zone))
	export := protocol.Order{
		Actor: office, Action: "notes.read" + care.ExportSuffix, Purpose: care.ForCare, Count: mostAtOnce + 1,
		Lane: protocol.Administrative,
	}
	if _, err := s.county.Model.Note(t.Context(), export, protocol.Seen, ""); err != nil {
		t.Fatal(err)
	}
	s.keep()
	cells := caretest.Show[DaysPage](s.county, auditor, "audit.staff", staffInput{Actor: office.ID}).Days[0].Table.Rows[0].Cells
	if cells[2].Text != "备注" || cells[3].Mark.Text != "导出 Excel" {
		t.Errorf("the audit shows %s, %s", cells[2].Text, cells[3].Mark.Text)
	}
	alerts := fmt.Sprint(caretest.Show[AlertsPage](s.county, supervisor, "audit.alerts", nil).Open)
	for _, rule := range []Rule{Export, Night} {
		if !strings.Contains(alerts, ruleWords[rule]) {
			t.Errorf("no %s alert in %s", rule, alerts)
		}
	}
}

func TestListsAreShownWithTheirCountAndRaiseNoAlert(t *testing.T) {
	s := newScene(t)
	s.At(time.Date(2027, 3, 5, 23, 30, 0, 0, care.Zone))
	list := func(who care.Actor, count uint32) {
		order := protocol.Order{Actor: who, Action: "notes.read", Purpose: care.ForCare, Count: count, Lane: protocol.Administrative}
		if _, err := s.county.Model.Note(t.Context(), order, protocol.Seen, ""); err != nil {
			t.Fatal(err)
		}
	}
	list(office, 7)
	list(office, 0)
	s.keep()
	list(office, 3)
	list(doctor, 20)
	s.keep()
	page := caretest.Show[DaysPage](s.county, auditor, "audit.staff", staffInput{Actor: office.ID})
	if got := texts(page); !strings.HasSuffix(got, "备注  2 7") || len(page.Days) != 1 {
		t.Errorf("two lists of 7 and 3 are shown as %q", got)
	}
	if got := s.raised(); len(got) != 0 {
		t.Errorf("lists at night raise %v", got)
	}
}

func TestReviewedAlertsAreSearched(t *testing.T) {
	s := newScene(t)
	for range 3 {
		s.Advance(time.Minute)
		s.county.Do(care.Machine("audit"), "audit.alert", Raised{Rule: Export, Actor: office.ID, At: s.Now()})
	}
	for i, a := range caretest.Show[AlertsPage](s.county, supervisor, "audit.alerts", nil).Open {
		s.county.Do(supervisor, "audit.review", Verdict{Alert: a.ID, Verdict: care.Justified, Note: fmt.Sprint("月报", i/2)})
	}
	done := caretest.Show[AlertsPage](s.county, auditor, "audit.alerts", map[string]string{"of": "done", "q": "月报0"}).Done
	if len(done.Rows) != 2 {
		t.Errorf("found %v", done.Rows)
	}
}

func TestAStaffSearchRefusesWhatIsNoStaffNumber(t *testing.T) {
	s := newScene(t)
	for _, typed := range []care.ID{"田医生", "nobody", ""} {
		s.county.ShowRefused("unknown-staff", auditor, "audit.staff", staffInput{Actor: typed})
	}
}

func TestAccessHistoryNamesTheHostApp(t *testing.T) {
	s := newScene(t)
	order := protocol.Order{
		Actor: care.Machine("app.https_3A_2F_2Fbank.example"), Action: appSignIn, Subject: granny.ID,
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}
	if _, err := s.county.Model.Note(t.Context(), order, protocol.Seen, ""); err != nil {
		t.Fatal(err)
	}
	s.keep()
	for _, page := range []DaysPage{
		caretest.Show[DaysPage](s.v01, granny, "audit.mine", nil),
		caretest.Show[DaysPage](s.county, auditor, "audit.person", personInput{Person: granny.ID}),
	} {
		if got := texts(page); !strings.Contains(got, " https://bank.example ") {
			t.Errorf("the history is %q", got)
		}
	}
}

func TestStaffAreChosenByNameAndFoundByNumber(t *testing.T) {
	s := newScene(t)
	caretest.Show[whose](s.v01, doctor, "notes.read", whose{granny.ID})
	s.keep()
	for _, id := range []care.ID{"x02", "x01"} {
		s.county.Seed(care.StaffKind.Ref(id), "", &care.StaffMember{Name: "曾示例"})
	}
	options := caretest.Show[AlertsPage](s.county, auditor, "audit.alerts", nil).Find.Options
	if len(options) != 4 || options[1].Label != "区村医" || options[2].Label != "曾示例 x01" {
		t.Fatalf("the choice is %v", options)
	}
	page := caretest.Show[DaysPage](s.county, auditor, "audit.staff", staffInput{Actor: care.ID(options[1].Value)})
	if got := texts(page); !strings.Contains(got, "区村医 备注") {
		t.Errorf("the accesses are %q", got)
	}
}
