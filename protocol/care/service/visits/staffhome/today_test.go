package staffhome

import (
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

var (
	doctor    = protocol.Actor{ID: "vd01", Role: care.Doctor, Method: care.ByPassword, Assurance: 2}
	physician = protocol.Actor{ID: "d01", Role: care.CountyDoctor, Method: care.ByPassword, Assurance: 2}
)

// opened is a task as a test has it opened.
type opened struct {
	ID   care.ID   `json:"id"`
	Task care.Task `json:"task"`
}

// works is a service with one page in each office, that opens tasks.
func works() care.Service {
	return care.Service{Name: "works", Kinds: []care.Kind{plain(care.KindStaff), plain(care.KindOrganisation)}, Actions: []care.Action{
		care.Do(care.Action{Name: "works.open", Roles: []care.Role{care.System}, Purpose: care.ForOperations}, func(d *care.Deed, in opened) error {
			return in.Task.Open(d, in.ID, protocol.SiteScope(d.Site()))
		}),
		care.Do(care.Action{Name: "works.settle", Roles: []care.Role{care.System}, Purpose: care.ForOperations}, func(d *care.Deed, _ struct{}) error {
			if err := care.Put(d, care.OrganisationKind, "v02", &care.Organisation{Name: "竹溪村卫生站", Site: "v02"}); err != nil {
				return err
			}
			return care.Put(d, care.StaffKind, doctor.ID, &care.StaffMember{Name: "石医生", Organisation: "v02", Roles: []care.Role{care.Doctor}})
		})},
		Views: []care.View{care.Show(care.View{Name: "works.page", Roles: care.Staff, Purpose: care.ForOperations}, func(*care.Look, struct{}) (int, error) { return 0, nil })},
		Pages: []care.Page{{Path: "/here/{id}", Channels: "desk", View: "works.page"}, {Path: "/there", Channels: "portal", View: "works.page"}},
		Waits: func(l *care.Look) ([]care.Count, error) {
			return []care.Count{{Label: "三", Path: "/here/x", Count: 3}, {Label: "没有人", Path: "/here/y"}, {Label: "别处", Path: "/there", Count: 2}}, nil
		}}
}

func plain(k protocol.Kind) care.Kind {
	return care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassInternal, Retention: protocol.RetainClinical}}
}

func TestTheFirstPageSaysWhatWaits(t *testing.T) {
	w := caretest.New(t, works(), Service([]care.Service{works()}))
	v01, v02 := w.Station("v01"), w.Station("v02")
	open := func(s *caretest.Site, id care.ID, task care.Task) {
		task.For, task.Words = care.Doctor, string(id)
		s.Do(care.Machine("setup"), "works.open", opened{id, task})
		w.Advance(time.Minute)
	}
	open(v01, "older", care.Task{Site: "v01", Path: "/here/1"})
	open(v01, "newer", care.Task{Site: "v01", Path: "/there"})
	open(v01, "danger", care.Task{Site: "v01", Path: "/here/2", Now: true})
	open(v02, "elsewhere", care.Task{Site: "v02", Path: "/here/3", Now: true})
	w.Settle()

	page := caretest.Show[*Page](v01, doctor, "today.waiting", nil)
	var got []string
	for _, row := range page.Tasks.Rows {
		to := row.Cells[2].Text
		if to == "" {
			to = row.Cells[2].Buttons[0].Href
		}
		got = append(got, row.Cells[0].Text+" "+to)
	}
	if want := "danger /here/2, older /here/1, newer 请到县平台上处理"; strings.Join(got, ", ") != want {
		t.Errorf("the doctor sees %q, want %s", got, want)
	}
	if len(page.Counts.Items) != 1 || page.Counts.Items[0].Count != 3 {
		t.Errorf("what is counted: %+v", page.Counts.Items)
	}
	at := func() int { return len(caretest.Show[*Page](w.County(), physician, "today.waiting", nil).Tasks.Rows) }
	if n := at(); n != 0 {
		t.Errorf("the county's doctor is called to %d emergencies of the last minutes", n)
	}
	w.Advance(15 * time.Minute)
	if n := at(); n != 2 {
		t.Errorf("the county's doctor sees %d emergencies that nobody went to, want 2", n)
	}
	w.County().Do(care.Machine("setup"), "works.settle", nil)
	if rows := caretest.Show[*Page](w.County(), doctor, "today.waiting", nil).Tasks.Rows; len(rows) != 1 || rows[0].Cells[1].Text != "竹溪村卫生站" {
		t.Errorf("a village's doctor who looks in from the county's portal sees %+v", rows)
	}
}

func TestThePageIsSound(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."))
}

func TestFinishedVisitsAreFoldedBelowTheTasks(t *testing.T) {
	row := func(text string, finished bool) screen.Row {
		return screen.Row{Cells: []screen.Cell{{Text: text}}, Finished: finished}
	}
	page := &Page{Patients: &screen.Table{Columns: []screen.Column{{Label: "患者"}}}, List: TaskList{Own: 1}}
	page.Tasks.Rows, page.Patients.Rows = []screen.Row{row("refund", false)}, []screen.Row{row("arrived", false)}
	for range 22 {
		page.Patients.Rows = append(page.Patients.Rows, row("treated", true))
	}
	html := caretest.PagesOf(t, Service(nil)).Show("today/first", page, screen.Chinese, screen.Mode{})
	last := 0
	for _, want := range []string{`href="#tasks"`, "arrived", "refund", `<details id="finished">`, "treated"} {
		at := strings.Index(html, want)
		if at < last {
			t.Errorf("%s is missing or too early", want)
		}
		last = at
	}
}
