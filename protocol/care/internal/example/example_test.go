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
	"xiangyi/protocol/care/internal/list"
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
	station.Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "李样例", Roles: care.Roles(care.Doctor)})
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
	mine := caretest.Show[minePage](w.County(), resident, "example.mine", nil)
	pages.Says("example/mine", "", mine, []string{"流感疫苗"}, nil)
	desk := caretest.Show[personPage](station, doctor, "example.person", care.AboutPerson{Person: resident.ID})
	pages.Says("example/person", "", desk, []string{"流感疫苗", "李样例", "/do/example.record"}, []string{"Record vaccination"})
	w.County().Look(func(r protocol.Reader) error {
		notice, _, err := care.Read(r, care.NoticeKind, care.NoticeRef(answer.About, "recorded").ID)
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
	const doses = 2*minePageSize + 1
	for n := range doses {
		station.Do(doctor, "example.record", dose(resident.ID, fmt.Sprint("vaccine ", n)))
	}
	var rows []screen.SummaryRow
	seen := map[string]bool{}
	for in, more := (mineInput{}), true; more; {
		page := caretest.Show[minePage](station, resident, "example.mine", in)
		rows = append(rows, page.Doses.Rows...)
		next, err := url.Parse(page.Earlier)
		if err != nil {
			t.Fatal(err)
		}
		in.After, more = next.Query().Get("after"), page.Earlier != ""
	}
	for _, row := range rows {
		seen[row.Value] = true
	}
	if len(rows) != doses || len(seen) != doses {
		t.Errorf("%d rows show %d doses, want %d", len(rows), len(seen), doses)
	}
}

func TestTheListFindsADose(t *testing.T) {
	_, station, resident := clinic(t)
	for _, vaccine := range []string{"流感疫苗", "乙脑疫苗"} {
		station.Do(doctor, "example.record", dose(resident.ID, vaccine))
	}
	for search, want := range map[string]int{"": 2, "乙脑": 1} {
		in := personInput{care.AboutPerson{Person: resident.ID}, list.Query{Search: search}}
		if rows := caretest.Show[personPage](station, doctor, "example.person", in).Table.Rows; len(rows) != want {
			t.Errorf("%q finds %d doses, want %d", search, len(rows), want)
		}
	}
}

func TestAnObservationClosesItsOwnTaskOffline(t *testing.T) {
	_, station, resident := clinic(t)
	station.Cut()
	first := station.Do(doctor, "example.record", dose(resident.ID, "流感疫苗")).About
	second := station.Do(doctor, "example.record", dose(resident.ID, "乙脑疫苗")).About
	station.Do(doctor, "example.observe", observeInput{first.ID})
	station.Look(func(r protocol.Reader) error {
		open, err := observationTask.List(r, "v01")
		if len(open) != 1 || open[0].Value.About != second {
			t.Errorf("the open tasks are %+v, want the second dose's", open)
		}
		return err
	})
}
