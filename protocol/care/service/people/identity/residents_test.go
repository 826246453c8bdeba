package identity_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

const viewResidents = "identity.residents"

type listInput = map[string]any

var (
	villageDoctor    = caretest.Staff("vd01", care.Doctor)
	countySupervisor = caretest.Staff("q01", care.Supervisor)
)

// villageOf has n living residents and one who has died. The next village has one.
func villageOf(t *testing.T, n int) (*caretest.World, *caretest.Site) {
	w := caretest.New(t, serviceregistry.Services()...)
	station := w.Station("v01")
	w.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "East", Type: "village", Site: "v01"})
	w.County().Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Name: "West", Type: "village", Site: "v02"})
	w.County().Employ(villageDoctor, "v01")
	for i := range n {
		station.Register(care.ID(fmt.Sprintf("p%04d", i)), care.Person{
			Name:          fmt.Sprintf("Li %04d", i),
			Sex:           "2",
			Birth:         "1958-03-02",
			Document:      care.Document{Type: care.DocumentCard, Number: fmt.Sprintf("99010119580302%04d", i)},
			Phone:         "13800000902",
			Address:       "East Road 7",
			Household:     fmt.Sprintf("H%04d", i/3),
			RecordNumber:  fmt.Sprintf("990101101201%05d", i),
			InsuranceType: "Resident",
			Contract:      "signed",
			Imported:      true,
		})
	}
	station.Register("dead", care.Person{Name: "Wang", Died: "2029-05-01"})
	w.Station("v02").Register("other", care.Person{Name: "Zhao"})
	w.Settle()
	return w, station
}

func residentNames(at *caretest.Site, who care.Actor, in listInput) (names []string) {
	for _, row := range caretest.Show[identity.ResidentsPage](at, who, viewResidents, in).Table.Rows {
		names = append(names, row.Cells[0].Text)
	}
	return names
}

func TestEachRoleListsTheVillagesWithinItsReach(t *testing.T) {
	w, station := villageOf(t, 2)
	county, local := w.County(), caretest.Staff("q02", care.Supervisor)
	county.Employ(local, "v01")
	for name, test := range map[string]struct {
		at   *caretest.Site
		who  care.Actor
		in   listInput
		want string
	}{
		"desk":                {station, villageDoctor, listInput{"home": "v02"}, "Li 0000,Li 0001"},
		"portal":              {county, villageDoctor, listInput{"home": "v02"}, "Li 0000,Li 0001"},
		"deceased":            {station, villageDoctor, listInput{"deceased": true}, "Wang,Li 0000,Li 0001"},
		"masked digits":       {station, villageDoctor, listInput{"q": "13800000902"}, ""},
		"no village":          {county, countySupervisor, nil, ""},
		"county's supervisor": {county, countySupervisor, listInput{"home": "v02"}, "Zhao"},
		"scheduler":           {county, caretest.Staff("s01", care.Scheduler), listInput{"home": "v02"}, "Zhao"},
		"local supervisor":    {county, local, listInput{"home": "v01"}, "Li 0000,Li 0001"},
	} {
		if got := strings.Join(residentNames(test.at, test.who, test.in), ","); got != test.want {
			t.Errorf("%s lists %q, want %q", name, got, test.want)
		}
	}
	county.ShowRefused("other-employer", local, viewResidents, listInput{"home": "v02"})
}

func TestADoctorPagesThroughTheVillageAndExportsItOnceApproved(t *testing.T) {
	residents := 1500
	if testing.Short() {
		residents = 550 // above the bulk access limit
	}
	w, station := villageOf(t, residents)
	station.Cut()
	var names []string
	for page := 1; page <= residents/50; page++ {
		names = append(names, residentNames(station, villageDoctor, listInput{"page": page})...)
	}
	if names = slices.Compact(names); len(names) != residents {
		t.Errorf("the pages list %d residents", len(names))
	}
	residentNames(station, villageDoctor, listInput{"q": "Wang", "deceased": true, "print": true}) // the day's limit is not used up
	station.ShowRefused("bulk", villageDoctor, viewResidents, listInput{"print": true})
	station.ShowRefused("bulk", villageDoctor, viewResidents, listInput{"export": true})
	for page := 1; page <= 10; page++ {
		residentNames(w.County(), countySupervisor, listInput{"home": "v01", "page": page})
	}
	w.County().ShowRefused("bulk", countySupervisor, viewResidents, listInput{"home": "v01", "page": 11})

	request := station.Do(villageDoctor, "audit.ask-bulk", listInput{"why": "核对居民名册", "most": 1600, "until": "2030-01-08"})
	station.Restore()
	w.Settle()
	w.County().Do(countySupervisor, "audit.decide-bulk", listInput{"bulk": request.About.ID, "granted": true})
	w.Settle()
	file := caretest.Show[care.File](station, villageDoctor, viewResidents, listInput{"export": true})
	sheets, err := table.Read(file.Data)
	if err != nil {
		t.Fatal(err)
	}
	if rows := len(sheets[0].Rows) - 1; rows != residents {
		t.Errorf("the workbook has %d residents", rows)
	}
	masked := (&care.Document{Number: "990101195803020000"}).Masked()
	want := "Li 0000 女 1958-03-02 " + masked + " 138****0902 East Road 7 H0000 99010110120100000 Resident 已签约"
	if got := strings.Join(strings.Fields(strings.Join(sheets[0].Rows[1].Cells, " ")), " "); got != want {
		t.Errorf("its first row is %q, want %q", got, want)
	}
}

func TestResidentListInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	w, station := villageOf(t, 21)
	w.County().Do(caretest.Staff("e01", care.Security), "audit.limit-bulk", listInput{"most": 20})
	w.Settle()
	station.Cut()
	sites := pagetest.Sites{Services: serviceregistry.Services(), Station: station, County: w.County(), Now: w.Now}
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		for _, channel := range []care.Channel{care.Desk, care.Portal} {
			b := sites.Serve(t, first, pagetest.On(channel, lang), villageDoctor)
			b.Open("/identity/residents?perPage=5")
			b.Check("list", "健康档案编号", "Health record number")
			b.Press("[name=export]")
			b.Press(`main [href="/audit/bulk"]`)
			b.Await(`!!document.querySelector('[action="/do/audit.ask-bulk"]')`)
		}
	}
}
