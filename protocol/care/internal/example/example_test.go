package example

import (
	"fmt"
	"net/url"
	"os"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

func TestConforms(t *testing.T) {
	caretest.Conform(t, Service())
	caretest.SoundScreens(t, screens, os.DirFS("."))
}

var doctor = caretest.Staff("d1", care.Doctor)

// clinic is a county with one station, its doctor and a resident.
func clinic(t *testing.T) (w *caretest.World, station *caretest.Site, resident care.Actor) {
	people := caretest.People() // stands in for the identity service, which knows who attends whom
	attends := func(_ protocol.Reader, who care.Actor, _ care.ID) (bool, error) { return who.ID == doctor.ID, nil }
	people.Contributes = append(people.Contributes, care.Cares(attends))
	w = caretest.New(t, people, Service())
	station = w.Station("v01")
	station.Seed(care.StaffRef(doctor.ID), "", &care.StaffMember{Name: "李样例", Roles: care.Roles(care.Doctor)})
	return w, station, station.Register("p1", care.Person{Name: "王样例"}, care.ConsentHealth)
}

func dose(person care.ID, vaccine string) recordInput {
	return recordInput{care.AboutPerson{Person: person}, vaccine}
}

func TestADoseRecordedOfflineReachesTheCountyWithItsNotice(t *testing.T) {
	w, station, resident := clinic(t)
	station.Cut()
	answer := station.Do(doctor, "example.record", dose(resident.ID, "流感疫苗"))
	station.Restore()
	w.Settle()

	pages := caretest.PagesOf(t, Service())
	mine := caretest.Show[history](w.County(), resident, "example.mine", nil)
	pages.Says("example/mine", "", mine, []string{"流感疫苗", "李样例"}, []string{"Vaccine"})
	desk := caretest.Show[history](station, doctor, "example.person", care.AboutPerson{Person: resident.ID})
	pages.Says("example/person", "", desk, []string{"流感疫苗", "/do/example.record"}, []string{"Record vaccination"})
	w.County().Look(func(r protocol.Reader) error {
		notice, _, err := care.Read[care.Notice](r, care.NoticeRef(answer.About, "recorded"))
		if err != nil {
			return err
		}
		if notice.Person != resident.ID || notice.Path != minePath {
			t.Errorf("the notice is %+v", notice)
		}
		record, err := r.Get(answer.About)
		if err != nil {
			return err
		}
		item, err := care.Contributions[chart.TimelineSource]([]care.Service{Service()})[0].Item(r, &record)
		if item.Detail != "流感疫苗" || !item.At.Equal(w.Now()) {
			t.Errorf("the chart shows %+v", item)
		}
		return err
	})
}

func TestRecordingNeedsAVaccineAndConsent(t *testing.T) {
	_, station, resident := clinic(t)
	station.Refused("bad-vaccine", doctor, "example.record", dose(resident.ID, " "))
	station.Refused("bad-vaccine", doctor, "example.record", dose(resident.ID, strings.Repeat("苗", maxVaccine+1)))
	other := station.Register("p2", care.Person{Name: "张样例"})
	station.Refused("no-consent", doctor, "example.record", dose(other.ID, "流感疫苗"))
}

func TestDosesOfOneInstantArePagedOnceEach(t *testing.T) {
	_, station, resident := clinic(t)
	const doses = 2*pageSize + 1
	for n := range doses {
		station.Do(doctor, "example.record", dose(resident.ID, fmt.Sprint("vaccine ", n)))
	}
	var rows []screen.Row
	seen := map[string]bool{}
	for in, more := (pageInput{}), true; more; {
		page := caretest.Show[history](station, resident, "example.mine", in)
		rows = append(rows, page.Table.Rows...)
		next, err := url.Parse(page.Earlier)
		if err != nil {
			t.Fatal(err)
		}
		in.After, more = next.Query().Get("after"), page.Earlier != ""
	}
	for _, row := range rows {
		seen[row.Cells[1].Text] = true
	}
	if len(rows) != doses || len(seen) != doses {
		t.Errorf("%d rows show %d doses, want %d", len(rows), len(seen), doses)
	}
}
