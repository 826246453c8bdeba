package followup_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/followup"
)

func TestOverdueList(t *testing.T) {
	f := setUp(t)
	f.visit(f.enrol("routine", 60, htn), -200, "systolic=120/80")
	f.visit("routine", -1, "systolic=120/80 mode=phone")
	f.visit(f.enrol("poor", 60, htn), -60, "systolic=150/80")
	f.visit(f.enrol("stroke", 60, htn), -44, "systolic=150/80")
	f.station.Do(doctor, "followup.enrol", form{"person": "stroke", "condition": htn, "risks": []string{"stroke"}})
	f.visit(f.enrol("referred", 60, htn, dm), -15, "glucose=20")
	f.visit(f.enrol("today", 60, htn), -14, "systolic=150/80")
	f.visit("today", -300, "systolic=120/80") // entered out of order
	f.visit(f.enrol("lost", 60, htn), -480, "systolic=120/80")
	f.wantList("overdue", "stroke", "referred", "poor", "routine")
	f.wantList("upcoming", "today")
	f.wantList("lost", "lost")
	f.wantList(dm, "referred")

	for id, result := range map[string]string{"stroke": "agreed", "referred": "later", "poor": "wrong-number"} {
		f.station.Do(doctor, "followup.contact", form{"person": id, "result": result})
	}
	f.wantList("overdue", "routine")
	f.wantList("called", "stroke", "referred")
	f.wantList("lost", "poor", "lost")
	f.Advance(7 * 24 * time.Hour)
	f.wantList("called", "stroke")
	f.Advance(23 * 24 * time.Hour)
	f.station.Do(doctor, "followup.contact", form{"person": "poor", "result": "restored"})
	f.wantList("overdue", "stroke", "referred", "poor", "today", "routine")

	f.station.Do(doctor, "identity.death", form{"person": "stroke", "date": f.day(0)})
	f.station.Refused("deceased", doctor, "followup.visit", f.input("stroke", 0, ""))
	f.station.Do(doctor, "followup.end", form{"person": "referred", "condition": htn, "endReason": "moved"})
	f.station.Do(doctor, "identity.move", form{"person": "poor", "home": "v02"})
	f.station.Seed(care.ConsentRef("today", care.ConsentHealth), "today", &care.Consent{Person: "today"})
	v := f.visit("routine", 0, "systolic=120/80")
	f.wantList("overdue")
	f.station.Do(doctor, "followup.void", form{"visit": v.ID, "note": "wrong person"})
	f.wantList("overdue", "routine")

	f.station.Restore()
	f.station = f.Station("v02")
	f.Settle()
	f.wantList("overdue", "poor")
}

func TestLinkedRecordsAreOnePatient(t *testing.T) {
	f := setUp(t)
	f.visit(f.enrol("second", 60, htn, dm), -85, "systolic=120/80 glucose=6")
	f.station.Seed(care.SameKind.Ref("second"), "main", &care.Same{Person: f.enrol("main", 60, htn), Other: "second", On: true, At: f.Now()})
	f.wantList("overdue")
	f.wantList("upcoming", "main")
	f.wantList(dm, "main")
}

func TestRatesKeepMissingValuesInTheDenominator(t *testing.T) {
	f := setUp(t)
	for id, fields := range map[care.ID]string{
		"standard": "examined=2029-02-01", "unexamined": "", "phoned": "mode=phone examined=2029-02-01", "dead": "",
	} {
		f.enrol(id, 60, htn)
		for day := -280; day < 0; day += 90 {
			f.visit(id, day, "systolic=120/80 "+fields)
		}
	}
	f.station.Do(doctor, "identity.death", form{"person": "dead", "date": f.day(0)})
	f.visit(f.enrol("lost", 60, htn), -400, "systolic=120/80")
	f.visit(f.enrol("poor", 60, htn), -100, "systolic=150/80")
	f.visit(f.enrol("unmeasured", 60, htn), -100, "systolic=120/80")
	for _, id := range []string{"poor", "unmeasured"} {
		f.station.Do(doctor, "followup.contact", form{"person": id, "result": "agreed"})
	}
	f.visit("unmeasured", 0, "")
	f.station.Restore()
	f.Settle()
	want := followup.Indicators{
		Managed: 6, Controlled: 3, Uncontrolled: 1, Unassessed: 1, Lost: 1, Missed: 1, Standard: 1, Called: 2, Returned: 1,
	}
	for who, rows := range map[care.Actor]int{supervisor: 3, doctor: 1} {
		page := caretest.Show[followup.RatesPage](f.County(), who, "followup.rates", nil)
		if *page.Totals[htn] != want || len(page.Tables[0].Rows) != rows {
			t.Errorf("%s: %+v in %d rows", who.Role, page.Totals[htn], len(page.Tables[0].Rows))
		}
		f.wantText(page.Tables[0].Rows[0], "Qingshan", "50.0%", "16.7%")
	}
	for search, rows := range map[string]int{"QING": 1, "nowhere": 0} {
		for _, register := range caretest.Show[followup.RatesPage](f.County(), supervisor, "followup.rates", form{"q": search}).Tables {
			if len(register.Rows) != rows {
				t.Errorf("%s finds %v in %s", search, register.Rows, register.Caption)
			}
		}
	}
	second := caretest.Show[followup.RatesPage](f.County(), supervisor, "followup.rates", form{"page": 2, "perPage": 1})
	if n := second.Totals[htn].Managed; n != 0 {
		t.Errorf("the second page counts %d patients of the first", n)
	}
	book, err := excelize.OpenReader(bytes.NewReader(caretest.Show[care.File](f.County(), supervisor, "followup.rates-file", nil).Data))
	if err != nil {
		t.Fatal(err)
	}
	lines, err := book.GetRows("高血压")
	if len(lines) != 4 || strings.Join(lines[3], " ") != "合计 50.0% 16.7% 6 3 1 1 1 1 1/2" {
		t.Errorf("the workbook has %v (%v)", lines, err)
	}
}
