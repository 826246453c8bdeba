package browsertest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

var scheduler = caretest.Staff("s01", care.Scheduler)

// portalUser chooses by visible labels, and counts the clicks.
type portalUser struct {
	*pagetest.Browser
	clicks int
}

const byLabel = `[...document.querySelectorAll(%q)].find((e) => e.checkVisibility() && e.innerText.includes(%q))`

func (u *portalUser) follow(label string) {
	u.T.Helper()
	u.clicks++
	webtest.Follow(u.T, u.Tab, fmt.Sprintf(byLabel+".click()", "a, button", label))
}

func (u *portalUser) tick(legend, label string) {
	u.T.Helper()
	u.clicks++
	webtest.Eval[bool](u.T, u.Tab, fmt.Sprintf(`[...`+byLabel+`.parentElement.querySelectorAll('label')]
		.find((e) => e.innerText.includes(%q)).click(), true`, "legend", legend, label))
}

// rosterCounty has the seeded schedules on 24 January 2030, when the horizon includes a week of February.
func rosterCounty(t *testing.T) (*caretest.World, func(screen.Lang) *portalUser) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	w.At(time.Date(2030, 1, 24, 7, 0, 0, 0, care.Zone))
	county, names := w.County(), []string{"曾内科", "冼心管", "禤外科", "邝妇科", "解全科", "尉迟中医", "春节", "请假",
		"示范县人民医院", "石坝镇卫生院", "心血管内科", "内科", "外科", "妇科", "全科医疗科", "中医科"}
	for i, name := range names[:6] {
		county.Seed(care.StaffKind.Ref(care.ID(fmt.Sprint("d0", i+1))), "", &care.StaffMember{Name: name, Roles: []care.Role{care.CountyDoctor}})
	}
	county.Seed(care.StaffKind.Ref(scheduler.ID), "", &care.StaffMember{Name: "Shan", Roles: []care.Role{care.Scheduler}})
	county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县人民医院", Type: "county-hospital"})
	county.Seed(care.OrganisationKind.Ref("c2"), "", &care.Organisation{Name: "石坝镇卫生院", Type: "township"})
	county.Seed(care.ItemRef(appointment.Item), "", &care.Item{State: care.ItemOnline})
	for _, q := range appointment.Initial() {
		if q.Name != "appointment.allot" {
			county.Run(q)
		}
	}
	w.Settle()
	first, sites := webtest.Browser(t, 800, 600), pagetest.Sites{Services: services, County: county, Now: w.Now, Names: names}
	return w, func(lang screen.Lang) *portalUser {
		return &portalUser{Browser: sites.Serve(t, first, pagetest.On(care.Portal, lang), scheduler)}
	}
}

// openSessions lists a month's open sessions as "d01.20300125.pm.c1".
func openSessions(w *caretest.World, month time.Month) (out string) {
	from := time.Date(2030, month, 1, 0, 0, 0, 0, care.Zone)
	w.County().Look(func(r protocol.Reader) error {
		q := appointment.AllSessions.Since(from).Before(from.AddDate(0, 1, 0))
		all, err := care.All(r, appointment.SessionKind, q)
		for _, s := range all {
			if s.Value.State == appointment.SessionOpen {
				out += string(s.Ref.ID) + " "
			}
		}
		return err
	})
	return out
}

func TestNextMonthsRosterInABrowser(t *testing.T) {
	w, serve := rosterCounty(t)
	w.County().Do(scheduler, "appointment.holiday", appointment.HolidayInput{From: "2030-02-11", To: "2030-02-13", Name: "春节"})
	u, january := serve(screen.Chinese), openSessions(w, time.January)
	u.follow("排班与号源")
	u.Check("week", "已放号至 2030-02-07", "")
	u.follow("按月")
	u.follow("曾内科")
	u.tick("上午", "周一") // given up
	u.tick("上午", "周二")
	u.tick("上午", "周四")
	u.Check("pattern", "开始日期", "")
	u.follow("预览")
	u.Check("preview", "新增 7 次出诊，取消 3 次，影响 0 个预约", "")
	u.follow("保存排班")
	u.follow("禤外科")
	u.tick("上午", "周五")
	u.tick("下午", "周五")
	u.tick("上午", "周六")
	u.follow("预览")
	u.follow("保存排班")
	if t.Logf("%d clicks", u.clicks); u.clicks > 15 {
		t.Errorf("%d clicks", u.clicks)
	}
	w.Settle()
	if got := openSessions(w, time.January); got != january {
		t.Errorf("January has %s\nand had %s", got, january)
	}
	february := openSessions(w, time.February)
	for id, want := range map[string]bool{
		"d01.20300204.am": false, "d01.20300205.am": true, "d03.20300201.pm": true, "d03.20300208.am": false,
	} {
		if strings.Contains(february, id) != want {
			t.Errorf("%s open: want %v", id, want)
		}
	}
	u.Press(`[href^="/appointment/sessions/d01.20300228.am.c1"]`)
	u.Check("planned", "2月14日", "")
	u.follow("停诊")
	u.Press(`[action="/do/appointment.stop"] button`)
	u.Check("no-reason", "请写明停诊原因", "")
	u.Fill("reason", "请假")
	u.Press(`[action="/do/appointment.stop"] button`)
	u.Press(`.month .stopped[href^="/appointment/sessions/d01.20300228.am.c1"]`)
	u.Check("leave", "这次出诊已停诊", "")
	u.follow("返回")
	u.Check("back", "2月1日 – 2030年2月28日", "")
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		u := serve(lang)
		u.Open("/appointment/schedules?span=month&date=2030-02-01")
		u.Check("month", "出诊次数", "Clinics")
		u.follow("冼心管")
		u.Fill("last", "3/4/2030")
		u.Press("main .primary")
		u.Check("refused", "看不出“3/4/2030”是哪一天", "3/4/2030")
		u.Fill("last", "", "minutes", "20")
		u.Press("main .primary")
		u.Check("open-ended", "此后每周照此出诊", "continues every week")
	}
}

func TestTellingPatientsOfACancelledClinicInABrowser(t *testing.T) {
	w, serve := rosterCounty(t)
	county, session := w.County(), care.ID("d05.20300125.am.c2")
	county.Register("son", care.Person{Name: "Son", Phone: "13900139000"}, care.ConsentBasic)
	for i, p := range []care.Person{{Name: "Anna", Phone: "13800138000"}, {Name: "Ben"}, {Name: "Cai"}} {
		who := county.Register(care.ID(strings.ToLower(p.Name)), p, care.ConsentBasic)
		county.Do(scheduler, "appointment.book", appointment.Booking{Person: who.ID, Slot: session + care.ID(fmt.Sprintf(".09%d0.1", i))})
	}
	county.MayActFor("son", "ben", care.ErrandBooking)
	u := serve(screen.Chinese)
	u.Open("/appointment/templates?doctor=d05")
	u.Fill("first", "2030-01-25")
	u.tick("上午", "周五")
	u.follow("预览")
	u.Check("affected", "影响 3 个预约", "")
	late := county.Do(scheduler, "appointment.book", appointment.Booking{Person: "son", Slot: session + ".1000.1"}).About.ID
	u.follow("保存排班")
	u.Check("outdated", "排班没有保存", "")
	if !u.Has(`[name=affected][value="9"]`) { // five Fridays and four bookings
		t.Error("the refused preview cannot be saved with its new figures")
	}
	county.Do(scheduler, "appointment.cancel", appointment.CancelInput{Appointment: late})
	u.Open("/appointment/sessions/" + string(session) + "?do=stop")
	u.Fill("reason", "请假")
	u.Press(`[action="/do/appointment.stop"] button`)
	u.Check("stopped", "需要改约 3 人，3 人未通知到", "")
	w.Settle()
	u.follow("139****9000")
	u.Check("revealed", "13900139000", "")
	if strings.Contains(u.Text(), "13800138000") {
		t.Error("a number that nobody asked for is shown")
	}
	looks := caretest.Show[identity.Looks](county, caretest.Resident("son"), "identity.my-looks", struct{}{})
	if len(looks.Table.Rows) != 1 {
		t.Errorf("the delegate's log has %v", looks.Table.Rows)
	}
	u.follow("已电话告知")
	u.follow("未接通")
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		u := serve(lang)
		u.Open("/appointment/displaced")
		u.Check("displaced", "，2 人未通知到", "Not told: 2")
	}
}

func TestLeaveInABrowser(t *testing.T) {
	w, serve := rosterCounty(t)
	for name, session := range map[string]care.ID{"Anna": "d05.20300128.am.c2", "Ben": "d05.20300130.am.c2"} {
		who := w.County().Register(care.ID(strings.ToLower(name)), care.Person{Name: name}, care.ConsentBasic)
		w.County().Do(scheduler, "appointment.book", appointment.Booking{Person: who.ID, Slot: session + ".0900.1"})
	}
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		u := serve(lang)
		u.Open("/appointment/schedules")
		u.Press(`main [href="/appointment/leave"]`)
		u.Fill("doctor", "d05", "from", "2030-01-28", "to", "2030-02-12", "reason", "请假")
		u.Check("leave-form", "请假事由", "Reason for the leave")
		u.Press(`[action="/do/appointment.add-leave"] .primary`)
		w.Settle()
		u.Await(`document.querySelectorAll("#live tbody tr").length == 2`)
		u.Check("leave-patients", "需要改约 2 人", "Anna")
		u.Press(`[action="/do/appointment.cancel-leave"] button`)
		u.Check("leave-cancelled", "已销假", "Leave cancelled")
	}
}
