package dashboard_test

import (
	"fmt"
	"net/url"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

func (f *fixture) follow(view protocol.ActionName, href string) screen.Table {
	address, _ := url.Parse(href)
	in := object{}
	for name, values := range address.Query() {
		in[name] = values[0]
	}
	return caretest.Show[screen.Table](f.county, supervisor, view, in)
}

func TestDoctorsAndVisitsAddUpToTheRates(t *testing.T) {
	f := setUp(t)
	f.ordinaryVisits()
	f.overview("", "")
	for _, visit := range []care.ID{"drip", "gout"} {
		f.put(chart.KindVisitNote, visit, object{"person": "p1", "at": f.Now(), "by": doctor.ID, "diagnosis": "艾滋病"})
	}
	rates := f.overview("", "").Prescribing
	doctors := f.follow("dashboard.doctors", "")
	f.expect(doctors, "East The doctor 2 50.0% 50.0% 50.0% 100.0% 3", "East  2 0.0% 0.0% 0.0% 0.0% 1")
	if got := doctors.Controls.Totals[1].Value; got != rates.Rows[0].Cells[1].Text {
		t.Errorf("the doctors have %s visits", got)
	}
	for want, cells := range map[string][]screen.Cell{
		"41112": rates.Rows[0].Cells[1:6], "00000": rates.Rows[len(rates.Rows)-1].Cells[1:6], "21112": doctors.Rows[1].Cells[2:7],
	} {
		got := ""
		for _, c := range cells {
			got += fmt.Sprint(len(f.follow("dashboard.visits", c.Href).Rows))
		}
		if got != want {
			t.Errorf("%s and its rates open %s visits, want %s", cells[0].Href, got, want)
		}
	}
	filters := f.follow("dashboard.visits", doctors.Rows[1].Cells[3].Href).Controls.Fields
	if by := filters[len(filters)-2]; by.Chosen() != "The doctor" || by.Options[0].Value != "" {
		t.Errorf("the doctor filter is %+v", by)
	}
	f.station.Seed(care.RetractionRef(chart.VisitNoteKind.Ref("gout")), "p1", &care.Retraction{About: chart.VisitNoteKind.Ref("gout")})
	f.overview("", "")
	f.expect(f.follow("dashboard.doctors", ""), "East The doctor 1 100.0%")
	if rows := f.follow("dashboard.visits", "?with=visit-steroid").Rows; len(rows) != 1 {
		t.Errorf("after a withdrawal: %v", rows)
	}
}
