package serviceregistry

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/wayfinding"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	"xiangyi/protocol/care/service/operations/setup"
	"xiangyi/protocol/care/service/visits/triage"
)

func TestChecklistCountsOnlyTheCountysOwnContent(t *testing.T) {
	seeder := caretest.People()
	seeder.Kinds = nil
	w := caretest.New(t, append(Services(), seeder)...)
	county := w.County()
	seed := func(kind protocol.Kind, id care.ID, record any) {
		county.Seed(protocol.Ref{Kind: kind, ID: id}, "", record)
	}
	own := chart.Leaflet{For: "降血压。", How: "每天一次。", Heed: "脚肿请告诉医生。"}

	seed("lecture", "sample", &lecture.Lecture{State: "published", At: w.Now()})
	seed("lecture", "gone", &lecture.Lecture{State: "withdrawn", Reviewer: "甘审核", At: w.Now()})
	seed(chart.KindMedicine, "m1", &chart.Medicine{Leaflet: starter.Generics()[0].Leaflet})
	seed(chart.KindMedicine, "m2", &chart.Medicine{Leaflet: own})
	seed(chart.KindMedicine, "herb", &chart.Medicine{Form: chart.FormHerb})
	seed(chart.KindMedicine, "gone", &chart.Medicine{Withdrawn: &chart.MedicineWithdrawn{}})
	seed(care.KindOrganisation, "c1", &care.Organisation{Name: "示范县人民医院"})
	seed(care.KindOrganisation, "v01", &care.Organisation{Site: "v01"})
	seed(wayfinding.KindRoute, "c1.cashier", &wayfinding.Route{Note: "带医保卡"})
	seed(advice.KindArticle, "gone", &advice.Published{Withdrawn: "过时", At: w.Now()})
	seed("order-offering", "gone", &servicerequest.Offering{Rules: servicerequest.Rules{Stopped: true}})

	contents := []struct {
		role          care.Role
		path          string
		before, after string
		supply        func()
	}{
		{care.Supervisor, "/lecture/folder", "0", "1", func() {
			seed("lecture", "l1", &lecture.Lecture{State: "published", Reviewer: "甘审核", At: w.Now()})
		}},
		{care.Pharmacist, "/roll/inserts", "1 / 2", "2 / 2", func() { seed(chart.KindMedicine, "m1", &chart.Medicine{Leaflet: own}) }},
		{care.Scheduler, "/triage/routes", "0 / 6", "6 / 6", func() {
			for _, route := range triage.SampleRoutes() {
				county.Do(caretest.Staff("s1", care.Scheduler), "triage.set-route", route)
			}
		}},
		{care.Pharmacist, "/advice/upload", "0", "1", func() { seed(advice.KindArticle, "a1", &advice.Published{At: w.Now()}) }},
		{care.Supervisor, "/order/catalogue", "0", "1", func() { seed("order-offering", "o1", &servicerequest.Offering{}) }},
	}
	for i, c := range contents {
		expect := func(count string, mark screen.Kind, missing int) {
			page := caretest.Show[setup.Page](county, caretest.Staff("reader", c.role), "setup.checklist", nil)
			cells := page.Content.Rows[i].Cells
			if cells[0].Href != c.path || cells[3].Text != count || cells[4].Mark.Kind != mark || page.MissingContent != missing {
				t.Errorf("%s: %q, %q, %+v, and %d missing", c.path, cells[0].Href, cells[3].Text, cells[4].Mark, page.MissingContent)
			}
		}
		expect(c.before, screen.Warn, len(contents)-i)
		c.supply()
		expect(c.after, screen.Good, len(contents)-i-1)
	}
}
