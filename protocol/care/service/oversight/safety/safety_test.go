package safety

import (
	"encoding/csv"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

var (
	granny     = care.Actor{ID: "p-granny", Role: care.Resident, Terminal: "kiosk"}
	neighbour  = care.Actor{ID: "p-other", Role: care.Resident, Terminal: "kiosk"}
	doctor     = care.Actor{ID: "d01", Role: care.Doctor, Terminal: "desk"}
	supervisor = care.Actor{ID: "q01", Role: care.Supervisor, Terminal: "portal"}
	security   = care.Actor{ID: "e01", Role: care.Security, Terminal: "portal"}
	operator   = care.Actor{ID: "o01", Role: care.Operator, Terminal: "portal"}
)

// staff stands in for the service that owns them.
func staff() care.Service {
	return care.Service{Name: "staff", Kinds: []care.Kind{{KindSpec: protocol.KindSpec{Kind: care.KindStaff, Class: protocol.ClassPublic, Retention: protocol.RetainClinical, Indexes: []protocol.Index{{Name: "all"}}}}},
		Actions: []care.Action{care.Do(care.Action{Name: "staff.settle", Roles: []care.Role{care.System}, Purpose: care.ForOperations}, func(d *care.Deed, _ struct{}) error {
			if _, err := care.Write(d, care.StaffKind, protocol.Draft{Ref: care.StaffKind.Ref("q01"), Scopes: []protocol.Scope{protocol.CatalogueScope}}, &care.StaffMember{Name: "覃质控", Roles: []care.Role{care.Supervisor}}); err != nil {
				return err
			}
			f := protocol.Follow{Site: "v01", Scope: protocol.PersonScope(granny.ID)}
			_, err := care.Write(d, care.As[protocol.Follow](protocol.KindFollow), protocol.Draft{Ref: protocol.Ref{Kind: protocol.KindFollow, ID: "v01.granny"}, Scopes: []protocol.Scope{protocol.SiteScope("v01")}}, &f)
			return err
		})}}
}

func scene(t *testing.T) (w *caretest.World, county, v01 *caretest.Site) {
	t.Helper()
	w = caretest.New(t, staff(), Service(nobody))
	w.At(time.Date(2027, 3, 5, 16, 0, 0, 0, care.Zone)) // a Friday
	county, v01 = w.County(), w.Station("v01")
	county.Do(care.Machine("setup"), "staff.settle", nil)
	w.Settle()
	return w, county, v01
}

// minute has the county do what is due, and gives the tasks that stand open for a role.
func minute(w *caretest.World, county *caretest.Site, role care.Role) (out []string) {
	var due []care.Request
	county.Look(func(r protocol.Reader) (err error) {
		due, err = seen(nobody).chores(r)
		return err
	})
	county.Run(due...)
	w.Settle()
	county.Look(func(r protocol.Reader) error {
		found, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(role), "open"))
		for _, f := range found {
			out = append(out, f.Value.Words)
		}
		return err
	})
	return out
}

func TestAComplaintIsAnsweredInFiveWorkingDays(t *testing.T) {
	w, county, v01 := scene(t)
	v01.Cut()
	id := v01.Do(granny, "safety.complain", Grievance{Title: "等的时间太长"}).About.ID
	v01.Restore()
	w.Settle()
	page := caretest.Show[OnePage](county, supervisor, "safety.matter", matterInput{Matter: id})
	if page.Steps[0].When != "2027-03-08 16:00" || page.Steps[1].When != "2027-03-12 16:00" || page.Next != "contact" {
		t.Fatalf("from a Friday afternoon on the steps are %+v", page.Steps)
	}
	w.Advance(3*day + time.Minute)
	if got := minute(w, county, care.Supervisor); len(got) != 1 || got[0] != "投诉和建议：“联系本人，听清情况”超过期限，请马上处理" {
		t.Errorf("on Monday the supervisor hears %q", got)
	}
	county.Refused("step-done", supervisor, "safety.step", Doing{id, "answer", "已经答复"}) // not before the first
	county.Do(supervisor, "safety.step", Doing{id, "contact", "已电话联系"})
	if got := minute(w, county, care.Supervisor); len(got) != 0 {
		t.Errorf("after the call the supervisor hears %q", got)
	}
	county.Do(supervisor, "safety.step", Doing{id, "answer", "下周起上午多开一个诊室"})
	w.Settle()
	if got := caretest.Show[MinePage](v01, granny, "safety.mine", nil).List; len(got) != 1 || got[0].Reply != "下周起上午多开一个诊室" {
		t.Errorf("at the kiosk it says %+v", got)
	}
	if got := caretest.Show[MinePage](v01, neighbour, "safety.mine", nil).List; len(got) != 0 {
		t.Errorf("a neighbour sees %+v", got)
	}
}

// Whoever writes of an emergency is not told that somebody will answer in five working days.
func TestAComplaintThatSoundsLikeAnEmergencyIsOne(t *testing.T) {
	w, county, v01 := scene(t)
	v01.Do(granny, "safety.complain", Grievance{Title: "其他", Words: "没有胸痛，就是等得久"})
	if page := caretest.Show[MinePage](v01, granny, "safety.mine", nil); page.Flag != "" {
		t.Errorf("nothing hurts, and the page says %s", page.Flag)
	}
	w.Advance(time.Minute)
	v01.Do(granny, "safety.complain", Grievance{Title: "其他", Words: "等了很久没人来，胸口疼得厉害"})
	if page := caretest.Show[MinePage](v01, granny, "safety.mine", nil); page.Flag != "RF02" {
		t.Errorf("her chest hurts, and the page says %q", page.Flag)
	}
	w.Settle()
	if got := minute(w, county, care.Doctor); len(got) != 1 || !strings.Contains(got[0], "像是急症") {
		t.Errorf("the village doctor hears %q", got)
	}
}

func TestALeakIsSecuritysAndAnAdverseEventIsNot(t *testing.T) {
	w, county, v01 := scene(t)
	v01.Do(doctor, "safety.report", Report{Sort: Breach, Severity: Major, Title: "登记本遗失", People: 40})
	harm := v01.Do(doctor, "safety.report", Report{Sort: Adverse, Severity: Extreme, Title: "输液反应"}).About.ID
	w.Settle()
	for _, c := range []struct {
		who  care.Actor
		want string
	}{{security, "登记本遗失"}, {supervisor, "登记本遗失 输液反应"}, {operator, ""}} {
		var got []string
		for _, row := range caretest.Show[ListPage](county, c.who, "safety.list", nil).Open.Rows {
			got = append(got, row.Cells[0].Text)
		}
		slices.Sort(got)
		if s := strings.Join(got, " "); s != c.want {
			t.Errorf("%s sees %q, want %q", c.who.Role, s, c.want)
		}
	}
	county.ShowRefused("role", security, "safety.matter", matterInput{Matter: harm})
	county.Refused("role", security, "safety.step", Doing{harm, "treat", "已处理"})
	county.Refused("role", operator, "safety.report", Report{Sort: Adverse, Title: "试试"})
	w.Advance(90 * time.Minute)
	if got := minute(w, county, care.Security); len(got) != 1 || !strings.Contains(got[0], "马上止损") {
		t.Errorf("after an hour the security officer hears %q", got)
	}
	w.Advance(time.Hour)
	county.Do(supervisor, "safety.step", Doing{harm, "treat", "已抢救，封存输液器"})
	if got := minute(w, county, care.Supervisor); !strings.Contains(strings.Join(got, ""), "报告县卫生健康主管部门") {
		t.Errorf("an extreme event was not reported within two hours, and the supervisor hears %q", got)
	}
	file := caretest.Show[care.File](county, supervisor, "safety.export", nil)
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(string(file.Data), "\ufeff"))).ReadAll()
	if err != nil || strings.Contains(string(file.Data), "登记本") {
		t.Fatalf("the export is %s (%v)", file.Data, err)
	}
	if found := len(rows); found < 1+4+3 {
		t.Errorf("the export has %d rows", found)
	}
}

func TestADrillIsAskedForWhenItIsDue(t *testing.T) {
	w, county, v01 := scene(t)
	in := PlanInput{Title: "断电预案", Words: "先保住疫苗冰箱，再打县里的值班电话", Leads: "q01", Months: 6}
	county.Refused("leader-missing", supervisor, "safety.plan", PlanInput{Title: in.Title, Words: in.Words, Leads: "nobody", Months: 6})
	id := county.Do(supervisor, "safety.plan", in).About.ID
	w.Settle()
	if got := minute(w, county, care.Supervisor); len(got) != 0 {
		t.Errorf("a new plan asks for %q", got)
	}
	w.At(w.Now().AddDate(0, 6, 1))
	if got := minute(w, county, care.Supervisor); len(got) != 1 || got[0] != "预案“断电预案”该演练了" {
		t.Errorf("after half a year the supervisor hears %q", got)
	}
	in.ID, in.Months = id, 12
	county.Do(supervisor, "safety.plan", in)
	if got := minute(w, county, care.Supervisor); len(got) != 0 {
		t.Errorf("after the plan was moved to once a year the supervisor hears %q", got)
	}
	in.Months = 6
	county.Do(supervisor, "safety.plan", in)
	today := w.Now().In(care.Zone).Format(time.DateOnly)
	county.Refused("day-wrong", supervisor, "safety.drill", Drilled{id, "2099-01-01", "全员参加，没有问题"})
	county.Do(supervisor, "safety.drill", Drilled{id, today, "全员参加，手电筒没有电，已换"})
	if got := minute(w, county, care.Supervisor); len(got) != 0 {
		t.Errorf("after the drill the supervisor hears %q", got)
	}
	v01.Cut() // a plan is needed when nothing works
	if got := caretest.Show[PlansPage](v01, doctor, "safety.plans", nil).Plans; len(got) != 1 || got[0].Lead != "覃质控" || got[0].Fields != nil {
		t.Errorf("at the station the plans are %+v", got)
	}
}

func TestAnAssessmentEndsWhenWhatItFoundIsMended(t *testing.T) {
	w, county, _ := scene(t)
	old := county.Do(operator, "safety.report", Report{Sort: Finding, Title: "旧机房没有门禁"}).About.ID
	w.Advance(time.Hour)
	one := county.Do(security, "safety.report", Report{Sort: Assessing, Title: "年度风险评估"}).About.ID
	county.Do(security, "safety.step", Doing{one, "assess", "按 GB/T 20984 看了三个站，一项发现"})
	found := county.Do(security, "safety.report", Report{Sort: Finding, Severity: Major, Title: "交换机用初始密码"}).About.ID
	county.Do(security, "safety.step", Doing{one, "report", "已报局领导"})
	county.Refused("findings-open", security, "safety.step", Doing{one, "close", "都看过了"})
	county.Do(security, "safety.step", Doing{found, "mend", "已改密码并登录核实"})
	county.Do(security, "safety.step", Doing{one, "close", "发现已整改"})
	if m := caretest.Show[OnePage](county, security, "safety.matter", matterInput{Matter: one}); m.Next != "" {
		t.Errorf("the assessment still waits for %s", m.Next)
	}
	county.Do(security, "safety.step", Doing{old, "mend", "已装门禁"})
}

func TestEveryWeekSomebodyLooksThroughIt(t *testing.T) {
	w, county, _ := scene(t)
	for range 3 {
		minute(w, county, care.Security)
	}
	w.Advance(7*day + time.Hour)
	if got := minute(w, county, care.Security); len(got) != 1 {
		t.Errorf("who did not look for a week hears %q", got)
	}
	var checks []string
	county.Look(func(r protocol.Reader) error {
		all, err := openMatters(r)
		for _, m := range all {
			checks = append(checks, m.Value.Words)
		}
		return err
	})
	if len(checks) != 2 || !strings.Contains(strings.Join(checks, "\n"), "超过期限 1 件") {
		t.Errorf("the checks of two weeks are %q", checks)
	}
}

func TestEveryWordHasEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "accounts.go")
}
