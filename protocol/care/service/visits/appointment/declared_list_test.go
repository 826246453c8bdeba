package appointment

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func TestThePlanningListsAreSearched(t *testing.T) {
	c := rosteredAtHospital(t)
	c.takeLeave("d05", "2030-02-18", "2030-02-19")
	c.takeLeave("d06", "2030-02-20", "2030-02-21")
	c.office.Do(planner, "appointment.holiday", HolidayInput{From: "2030-02-04", To: "2030-02-05", Name: "春节"})
	c.office.Do(planner, "appointment.holiday", HolidayInput{From: "2030-04-05", To: "2030-04-05", Name: "清明"})
	c.office.Do(planner, "appointment.allot", AllotInput{Department: medicine, Site: "v01", Share: 25, Reserve: 1})
	c.office.Do(planner, "appointment.allot", AllotInput{Department: medicine, Site: "v02", Share: 17, Reserve: 1})
	for view, search := range map[protocol.ActionName]string{
		"appointment.leaves":     "2030-02-20",
		"appointment.holidays":   "清明",
		"appointment.allotments": "17",
		"appointment.setup":      "03.04",
	} {
		all := caretest.Show[TablePage](c.office, planner, view, nil).Table.Rows
		found := caretest.Show[TablePage](c.office, planner, view, list.Query{Search: search}).Table.Rows
		if len(found) == 0 || len(found) >= len(all) {
			t.Errorf("%s: %s finds %d of %d rows", view, search, len(found), len(all))
		}
	}
}

func TestTheWeeklyListKeepsItsDoctorAcrossPages(t *testing.T) {
	in := patternQuery{patternInput: patternInput{Doctor: "d05"}, Query: list.Query{Size: 1}}
	c := rostered(t)
	all := caretest.Show[patternPage](c.office, planner, "appointment.templates", patternQuery{patternInput: in.patternInput})
	pager := caretest.Show[patternPage](c.office, planner, "appointment.templates", in).Table.Pager
	if pager.Pages != len(all.Table.Rows) || !strings.Contains(pager.Next, "doctor=d05") {
		t.Errorf("%d rows are paged as %+v", len(all.Table.Rows), pager)
	}
}
