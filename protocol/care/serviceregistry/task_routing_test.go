package serviceregistry_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// taskCounty has a hospital c1, a township c2 with the station v01, and a station v02 without township or doctor.
type taskCounty struct {
	*caretest.World
	t               *testing.T
	county, station *caretest.Site
	staff           map[care.ID]care.Actor
}

func newTaskCounty(t *testing.T) *taskCounty {
	w := caretest.New(t, serviceregistry.Services()...)
	c := &taskCounty{w, t, w.County(), w.Station("v01"), map[care.ID]care.Actor{}}
	c.county.Run(catalogue.Initial()...)
	c.employ("heart", care.CountyDoctor, care.StaffMember{Organisation: "c1", Department: "cardiology"})
	c.employ("town1", care.CountyDoctor, care.StaffMember{Organisation: "c2"})
	c.employ("town2", care.CountyDoctor, care.StaffMember{Organisation: "c2"})
	c.employ("village1", care.Doctor, care.StaffMember{Organisation: "v01"})
	c.employ("village2", care.Doctor, care.StaffMember{Organisation: "v01"})
	c.employ("quality", care.Supervisor, care.StaffMember{Organisation: "c1"})
	c.employ("operator", care.Operator, care.StaffMember{Organisation: "c1"})
	c.station.Register("p1", care.Person{Name: "王样例", Sex: "2", Birth: "1950-01-01"}, care.ConsentBasic, care.ConsentHealth)
	w.Settle()
	return c
}

func (c *taskCounty) employ(id care.ID, role care.Role, s care.StaffMember) {
	s.Name, s.Roles, c.staff[id] = string(id), []care.Role{role}, caretest.Staff(id, role)
	c.county.Seed(care.StaffKind.Ref(id), "", &s)
}

func (c *taskCounty) plant(id care.ID, t care.Task) staffhome.TaskInput {
	t.State, t.Opened = "open", c.Now()
	c.county.Seed(protocol.Ref{Kind: care.KindTask, ID: id}, t.Person, &t)
	c.Settle()
	return staffhome.TaskInput{Task: id}
}

func (c *taskCounty) home(at *caretest.Site, who care.ID) *staffhome.Page {
	return caretest.Show[*staffhome.Page](at, c.staff[who], "today.waiting", nil)
}

// waitsFor checks whose list in the portal has a task, and that the header agrees.
func (c *taskCounty) waitsFor(want string) {
	c.t.Helper()
	var got []string
	for _, id := range []care.ID{"heart", "town1", "town2", "village1", "village2", "quality"} {
		rows := len(c.home(c.county, id).Tasks.Rows)
		if rows > 0 {
			got = append(got, string(id))
		}
		if n := caretest.Show[int](c.county, c.staff[id], "today.count", nil); n != rows {
			c.t.Errorf("%s has %d rows and the count %d", id, rows, n)
		}
	}
	if strings.Join(got, " ") != want {
		c.t.Errorf("it waits for %q, want %q", got, want)
	}
}

func TestTaskGoesToTheNarrowestStaffedCircle(t *testing.T) {
	const all = "heart town1 town2"
	for name, x := range map[string]struct {
		task         care.Task
		first, later string // at once, and after two days
	}{
		"township":         {care.Task{Site: "v01"}, "town1 town2", "town1 town2"},
		"no township":      {care.Task{Site: "v02"}, all, all},
		"department":       {care.Task{Site: "v01", Department: "cardiology"}, "heart", "heart"},
		"empty department": {care.Task{Department: "eyes", Organisation: "c1"}, "heart", "heart"},
		"empty hospital":   {care.Task{Organisation: "c9"}, all, all},
		"person, overdue":  {care.Task{Reason: "consult-late", Site: "v01", Staff: "town2"}, "town2", "town1 town2"},
		"person gone":      {care.Task{Staff: "gone"}, all, all},
		"urgent":           {care.Task{Site: "v01", Now: true}, "town1 town2", all},
	} {
		t.Run(name, func(t *testing.T) {
			c := newTaskCounty(t)
			x.task.For = care.CountyDoctor
			c.plant("t1", x.task)
			c.waitsFor(x.first)
			c.Advance(48 * time.Hour)
			c.waitsFor(x.later)
		})
	}
}

func TestTaskIsTakenByOnePerson(t *testing.T) {
	c := newTaskCounty(t)
	task := c.plant("t1", care.Task{Reason: "consult-late", For: care.CountyDoctor, Site: "v01", Person: "p1"})
	c.county.Refused("not-your-task", c.staff["quality"], "today.take", task)
	c.county.Refused("not-your-task", c.staff["town1"], "today.take", staffhome.TaskInput{Task: "none"})
	c.county.Do(c.staff["town1"], "today.take", task)
	c.waitsFor("town1")
	c.county.ShowRefused("no-tie", c.staff["town1"], "report.person", care.AboutPerson{Person: "p1"})
	c.county.Refused("taken", c.staff["town2"], "today.take", task)
	c.county.Refused("taken", c.staff["town2"], "today.give-back", task)
	c.county.Refused("closed-on-its-page", c.staff["town1"], "today.close", task)
	c.county.Do(c.staff["town1"], "today.give-back", task)
	c.waitsFor("town1 town2")

	c.county.Do(c.staff["town1"], "today.take", task)
	c.county.Do(c.staff["heart"], "today.take", staffhome.TakeInput{Task: "t1", From: "town1"})
	c.waitsFor("heart")
	c.Advance(25 * time.Hour)
	c.waitsFor("heart town1 town2")

	c.employ("leaver", care.CountyDoctor, care.StaffMember{})
	c.county.Do(c.staff["leaver"], "today.take", staffhome.TakeInput{Task: "t1", From: "heart"})
	c.waitsFor("")
	c.employ("leaver", care.CountyDoctor, care.StaffMember{Suspended: true})
	c.waitsFor("town1 town2")
}

func TestTaskOpensProtectedRecordsOnlyToItsTaker(t *testing.T) {
	for reason, opens := range map[string]bool{"order": true, "consult-late": false, care.AlarmReason: false} {
		c := newTaskCounty(t)
		task := c.plant("t1", care.Task{Reason: reason, For: care.CountyDoctor, Person: "p1", Now: reason == care.AlarmReason})
		c.county.Do(c.staff["town1"], "today.take", task)
		for who, want := range map[care.ID]bool{"town1": opens, "town2": false} {
			_, err := c.county.Try(c.staff[who], "privacy.open-special", map[string]string{"person": "p1", "why": "核对报告归属"})
			if (err == nil) != want {
				t.Errorf("%s, %s: %v", reason, who, err)
			}
		}
	}
}

func TestTaskChangedApartNeedsNoDecision(t *testing.T) {
	for _, x := range []struct {
		offline, later protocol.ActionName
		want           string
	}{
		{"today.take", "today.take", "village1"},
		{"today.close", "today.take", ""},
		{"today.take", "today.close", ""},
	} {
		c := newTaskCounty(t)
		task := c.plant("t1", care.Task{Reason: "of-a-later-release", For: care.Doctor, Site: "v01", Person: "p1"})
		c.station.Cut()
		c.station.Do(c.staff["village1"], x.offline, task)
		c.Advance(time.Minute)
		c.county.Do(c.staff["village2"], x.later, task)
		c.station.Restore()
		c.Settle()
		c.waitsFor(x.want)
	}
}

func TestTaskOfAVacantPostIsShownToTheSupervisor(t *testing.T) {
	c := newTaskCounty(t)
	c.plant("t1", care.Task{For: care.Doctor, Site: "v01"})
	c.plant("t2", care.Task{For: care.Doctor, Site: "v02"})
	c.plant("t3", care.Task{For: care.Doctor})
	c.plant("t4", care.Task{For: care.Finance})
	var got []string
	for _, row := range c.home(c.county, "quality").Vacancies.Rows {
		got = append(got, row.Cells[0].Text+row.Cells[1].Text+row.Cells[2].Text)
	}
	if want := "村医竹溪村卫生站1 村医未指定站点1 财务人员1"; strings.Join(got, " ") != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTaskTownshipIsSetByTheOperator(t *testing.T) {
	c := newTaskCounty(t)
	c.plant("t1", care.Task{For: care.CountyDoctor, Site: "v02"})
	place := catalogue.OrganisationInput{ID: "v02", Name: "竹溪村卫生站", Type: catalogue.TypeVillage, Site: "v02", Township: "c1"}
	c.county.Refused("no-such-township", c.staff["operator"], "catalogue.organisation", place)
	for _, x := range [][2]string{{"c2", "town1 town2"}, {"", "town1 town2"}, {"-", "heart town1 town2"}} {
		place.Township = care.ID(x[0])
		c.county.Do(c.staff["operator"], "catalogue.organisation", place)
		c.waitsFor(x[1])
	}
}

func TestTaskRowTellsOnlyWhatTheViewerMayOpen(t *testing.T) {
	c := newTaskCounty(t)
	report := protocol.Ref{Kind: "report", ID: "r1"}
	task := care.Task{For: care.Doctor, Site: "v01", Person: "p1", About: report, Subject: "血常规", Path: "/report/staff/r1"}
	shows := func(at *caretest.Site, who care.ID, name, subject bool) {
		t.Helper()
		rows := c.home(at, who).Tasks.Rows
		text := fmt.Sprint(rows)
		if len(rows) != 1 || strings.Contains(text, "王样例") != name || strings.Contains(text, "血常规") != subject {
			t.Errorf("%s sees %s", who, text)
		}
	}
	c.plant("t1", task)
	shows(c.station, "village1", true, false) // a record that has not arrived may be protected
	c.station.Seed(report, "p1", map[string]string{"person": "p1"})
	shows(c.station, "village1", true, true)
	c.station.Seed(care.ConsentRef("p1", care.ConsentHealth), "p1", &care.Consent{Person: "p1", Purpose: care.ConsentHealth})
	shows(c.station, "village1", false, false)
	task.For, task.Path = care.Operator, "/fleet/health"
	c.plant("t2", task)
	shows(c.county, "operator", false, false)
}

func TestACallBackSaysWhomToCallWithoutConsent(t *testing.T) {
	for reason, tt := range care.TaskTypesOf(serviceregistry.Services()) {
		if tt.Grade != care.GradeCallBack || tt.Outcomes == nil {
			continue
		}
		for _, role := range tt.For {
			who := map[care.Role]care.ID{care.Doctor: "village1", care.CountyDoctor: "heart"}[role]
			if who == "" {
				continue
			}
			t.Run(reason+"/"+string(role), func(t *testing.T) {
				c := newTaskCounty(t)
				withdrawal := care.Consent{Person: "p1", Purpose: care.ConsentHealth}
				c.station.Seed(care.ConsentRef("p1", care.ConsentHealth), "p1", &withdrawal)
				task := care.Task{
					Reason:  reason,
					For:     role,
					Site:    "v01",
					Staff:   who,
					Person:  "p1",
					About:   protocol.Ref{Kind: care.KindStatement, ID: "s1"},
					Subject: "阿司匹林",
					Path:    "/taking/person/p1",
				}
				id := c.plant("call", task)
				row := fmt.Sprint(c.home(c.county, who).Tasks.Rows)
				if !strings.Contains(row, "王样例") || !strings.Contains(row, "/identity/person/p1/registration") {
					t.Errorf("no name or no link to the number: %s", row)
				}
				if strings.Contains(row, task.Subject) {
					t.Errorf("the subject is shown: %s", row)
				}
				item := map[string]string{"queue": "own", "task": string(id.Task)}
				if role == care.CountyDoctor {
					colleague := caretest.Show[*staffhome.Page](c.county, c.staff["town1"], "today.waiting", item)
					if facts := fmt.Sprint(colleague.Queue.Task.Facts); strings.Contains(facts, "王样例") {
						t.Errorf("a colleague reads %s", facts)
					}
				}
				c.county.Do(c.staff[who], "today.decide", staffhome.OutcomeInput{Task: id.Task, Note: "已电话告知"})
			})
		}
	}
}

func TestMoneyTasksAreTheCashiersUntilOverdue(t *testing.T) {
	c := newTaskCounty(t)
	order := protocol.Ref{Kind: billing.KindOrder, ID: "o1"}
	c.plant("refund", care.Task{Reason: "cash-refund", For: care.Doctor, Site: "v01", Person: "p1", About: order, Fen: 184})
	c.employ("elsewhere", care.Cashier, care.StaffMember{Organisation: "v02"})
	c.waitsFor("village1 village2")
	c.employ("cashier", care.Cashier, care.StaffMember{Organisation: "v01"})
	c.Settle()
	c.waitsFor("")
	for who, want := range map[care.ID]int{"cashier": 1, "village1": 0} {
		if got := caretest.Show[int](c.station, c.staff[who], "today.count", nil); got != want {
			t.Errorf("%s has %d tasks at the station, want %d", who, got, want)
		}
	}
	c.Advance(4 * 24 * time.Hour)
	c.waitsFor("village1 village2")
}

func TestTasksInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	tab := webtest.Browser(t, 800, 600, webtest.Seeing)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c := newTaskCounty(t)
		refund := care.Task{Reason: "cash-refund", For: care.Doctor, Site: "v01", Person: "p1", Fen: 184}
		refund.Words, refund.Path = "有一笔现金要退还给居民", billing.OrderPath("o1")
		c.plant("refund", refund)
		c.Advance(4 * 24 * time.Hour)
		c.plant("other", care.Task{Reason: "of-a-later-release", For: care.Doctor, Site: "v01", Words: "其他事项"})
		c.plant("vacant", care.Task{For: care.Finance})
		c.station.Cut()
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: c.station, County: c.county, Now: c.Now}
		sites.Names = []string{"王样例", "青石村卫生站", "竹溪村卫生站"}
		for _, channel := range []care.Channel{care.Desk, care.Portal} {
			b := sites.Serve(t, tab, pagetest.On(channel, lang), c.staff["village1"])
			header := func(want string) {
				b.Open("/identity/register")
				b.Await(`document.querySelector('.task-count b').innerText === '` + want + `'`)
			}
			header("2")
			b.Check("header", "", "")
			b.Press(".task-count")
			b.Check("queue", "2 项待办理", "Waiting: 2")
			b.Open("/")
			b.Press(`[action="/do/today.take"] button`)
			b.Check("taken", "王样例", "1.84")
			b.Press(`[action="/do/today.give-back"] button`)
			b.Press(`[action="/do/today.close"] button`)
			header("1")

			at := map[care.Channel]*caretest.Site{care.Desk: c.station, care.Portal: c.county}[channel]
			at.Do(c.staff["village2"], "today.take", staffhome.TaskInput{Task: "refund"})
			b.Open("/")
			b.Press(`a[href="/?others=true"]`)
			b.Check("others", "village2", "Take over")
			b.Press(`[action="/do/today.take"] button`)
			header("1")
		}
		sites.Serve(t, tab, pagetest.On(care.Portal, lang), c.staff["quality"]).Check("vacancies", "财务人员", "without an owner")
	}
}
