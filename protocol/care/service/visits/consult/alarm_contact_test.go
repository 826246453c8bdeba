package consult_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

const callerName, callerPhone = "王试用", "13800138000"

// unansweredDoubt leaves a case whose question has become an urgent task, old enough for the county to see.
func (f *fixture) unansweredDoubt() (who care.Actor, asked care.Answer) {
	p := care.Person{Name: callerName, Sex: "2", Birth: "1950-01-01", Phone: callerPhone, Vouched: villageDoctor.ID}
	who = f.station.Register("wang", p, care.ConsentBasic, care.ConsentHealth)
	asked = f.station.Do(who, "consult.ask", request(form{"person": who.ID, "text": doubtful}))
	f.station.Do(who, "triage.confirm", form{"id": asked.Asks, "question": "who", "value": "no"})
	f.station.Do(who, "triage.confirm", form{"id": asked.Asks, "question": "signs", "value": "yes", "choice": "bleed"})
	f.Advance(screening.ConfirmWithin + time.Second)
	f.Chores()
	f.Settle()
	f.Advance(16 * time.Minute)
	return who, asked
}

func TestAlarmNamesItsResidentOnlyToDoctors(t *testing.T) {
	f := setUp(t)
	who, _ := f.unansweredDoubt()
	for _, c := range []struct {
		at     *caretest.Site
		viewer care.Actor
		named  bool
	}{
		{f.station, villageDoctor, true},
		{f.county, colleague, true},
		{f.county, caretest.Staff("vd2", care.Doctor), false}, // of another village
		{f.county, supervisor, false},
		{f.county, caretest.Staff("s1", care.Scheduler), false},
	} {
		home := fmt.Sprint(caretest.Show[any](c.at, c.viewer, "today.waiting", nil))
		if strings.Contains(home, callerName) != c.named || strings.Contains(home, callerPhone) {
			t.Errorf("%s sees %s", c.viewer.ID, home)
		}
		if c.named {
			c.at.Do(c.viewer, "identity.reveal", form{"person": who.ID, "why": "call"})
			page := fmt.Sprint(caretest.Show[any](c.at, c.viewer, "identity.person-registration", form{"person": who.ID}))
			if !strings.Contains(page, callerPhone) {
				t.Errorf("%s gets no number: %s", c.viewer.ID, page)
			}
		}
	}
}

func TestDoubtReachesDoctorsInBrowser(t *testing.T) {
	_, tab := setUpBrowser(t)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		f := setUp(t)
		who, asked := f.unansweredDoubt()
		sites := pagetest.Sites{
			Services: serviceregistry.Services(), Station: f.station, County: f.county, Now: f.Now, Blobs: &countedBlobs{},
			Names: []string{callerName, doubtful, "“黑便”", "点选的危险征象：血止不住、吐血、黑便、大量便血"},
		}
		desk := sites.Serve(t, tab, pagetest.On(care.Desk, lang), villageDoctor)
		desk.Open("/")
		desk.Check("doubt-home", callerName, callerName)
		desk.Press(`#tasks a[href="` + care.AlarmPath(who.ID) + `"]`)
		desk.Check("doubt-task", "查看电话和住址", "Show telephone and address")
		desk.Press(`[action="/do/identity.reveal"] button`)
		desk.Check("doubt-number", callerPhone, callerPhone)

		f.outcome(who, asked, -1)
		f.Settle()
		f.pay(asked.About.ID)
		portal := sites.Serve(t, tab, pagetest.On(care.Portal, lang), doctor)
		portal.Open("/consult/workbench")
		portal.Check("today-queue", "需今日就医", "Needs a doctor today")
		portal.Press("#queue-list a")
		portal.Check("today-case", "？ 否", "? No")
	}
}
