package bulkimport_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestRolloutInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		o := newRollout(t)
		sites := pagetest.Sites{
			Services: serviceregistry.Services(), County: o.county, Now: o.world.Now, Mount: mountStations,
			Names: []string{"松岭村卫生站", "河湾村卫生站", "枫林村卫生站", "宋示例", "姚示例", "何示例", "冯示例", "站点编号", "联系电话"},
		}
		as := func(role care.Role) *pagetest.Browser {
			return sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(role))
		}
		b := as(care.Operator)
		upload := func(file string) {
			b.Open("/onboarding")
			webtest.Eval[bool](t, b.Tab, fmt.Sprintf(`(() => { const d = new DataTransfer(); d.items.add(new File([%q], "s.csv"));
				document.querySelector("#f-list").files = d.files; return true })()`, file))
			b.Press("[action='/roll/stations'] .primary")
		}
		b.Open("/onboarding")
		b.Check("list", "暂无开站名册", "No workbook yet")
		upload("站点编号,卫生站名称,工号,姓名\nv01,A,a1,B\n")
		b.Check("faults", "已经登记过", "registered already")
		upload(exampleWorkbook(t))
		b.Check("preview", "可以开通 3 个", "stations: 3")
		b.Press("[action$='/open'] .primary")
		b.Check("passwords", "A7-", "A7-")
		b.Press("main [href^='/onboarding/']")
		batch := webtest.Eval[string](t, b.Tab, "location.pathname")
		b.Press("[action$='/codes'] .primary")
		b.Check("codes", "xyctl join", "xyctl join")
		b.Open("/setup/services")
		b.Check("launch", "还缺：指定财务人员", "Missing: Appoint finance staff")
		b.Press("[action$='several'] .primary")

		b = as(care.Supervisor)
		b.Open(batch)
		b.Check("papers", "SL-Z-0031", "SL-Z-0031")
		b.Press("[action$='/papers'] .primary")
		b.Check("approved", "已办好 4 项", "4 done")
		b.Open("/setup/services")
		b.Press("[action$='several'] .primary")
		o.county.Look(func(r protocol.Reader) error {
			for id, want := range map[string]care.ItemState{"triage": care.ItemOnline, "payment": care.ItemDraft} {
				if item, err := care.ReadOrNone(r, care.ItemKind, care.ItemRef(id).ID); err != nil || item.State != want {
					t.Errorf("%s is %s, want %s (%v)", id, item.State, want, err)
				}
			}
			return nil
		})
	}
}

func TestFleetHealthInABrowser(t *testing.T) {
	first, services := webtest.Browser(t, 800, 600), serviceregistry.Services()
	services[slices.IndexFunc(services, func(s care.Service) bool { return s.Name == "fleet" })] = fleet.OnNode(
		func(r protocol.Reader) ([]fleet.Machine, error) {
			heard := func(ago time.Duration, free uint64) fleet.Contact {
				at := r.Now().Add(-ago)
				h := fleet.Health{
					Clock: at, Version: "1.4.0", DiskFree: free << 29, DiskTotal: 100 << 29, Devices: 3, Waiting: 41, Oldest: at, Traffic: 35e6,
				}
				return fleet.Contact{At: at, Reported: at, Health: &h}
			}
			return []fleet.Machine{
				{Name: "v01", Title: "青石村卫生站", Contact: heard(0, 60)},
				{Name: "v02", Title: "青石村卫生站", Contact: heard(0, 3)},
				{Name: "v03", Contact: heard(30*time.Hour, 12)},
				{Name: "v04", Contact: fleet.Contact{At: r.Now()}},
				{Name: "n2", Node: true, Contact: heard(time.Hour, 60), Problems: []fleet.Problem{fleet.NodeDown}},
			}, nil
		}, fleet.NoAlarmGaps)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := caretest.New(t, services...)
		sites := pagetest.Sites{Services: services, County: w.County(), Now: w.Now, Names: []string{"青石村卫生站"}}
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Operator))
		failing := delivery.Queue{ID: "p", System: care.Platform, Reason: "连不上对方"}
		w.County().Do(care.Machine("connect"), delivery.ReportQueue, failing)
		b.Open(fleet.HealthPath)
		b.Check("interfaces", "接口异常 · 1", "Interface failing · 1")
		b.Check("health", "故障 3 台", "3 failing")
		b.Fill("phones", "138")
		b.Press("[action='/do/fleet.set-alerting'] .primary")
		b.Check("refused", "11 位手机号", "11 digits")
		b.Fill("phones", "13800000001")
		b.Press("[action='/do/fleet.set-alerting'] .primary")
		b.Open(fleet.HealthPath + "?find=V04")
		b.Check("found", "各项数字不明", "Figures unknown")
		if b.Has("[href='/stations/v01']") {
			t.Error("the search shows another station")
		}
	}
}

func TestOpeningOneStationInABrowser(t *testing.T) {
	first, services := webtest.Browser(t, 800, 600), serviceregistry.Services()
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := caretest.New(t, services...)
		sites := pagetest.Sites{Services: services, County: w.County(), Now: w.Now, Names: []string{"青石村卫生站"}}
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Operator))
		b.Open("/stations")
		b.Press("[href='/catalogue/places/new?type=village']")
		b.Check("place", "对接区域平台必须填写", "A regional platform requires it")
		b.Fill("id", "v09", "name", "青石村卫生站")
		b.Press("[action='/do/catalogue.organisation'] .primary")
		b.Press("[href='/stations/v09']")
		b.Check("station", "先登记本站终端", "Add its terminal first")
		const addTerminal = "[href='/catalogue/terminals/new?site=v09']"
		b.Press(addTerminal)
		b.Check("terminal", "所在机构", "Same as the station")
		b.Press("[action='/do/catalogue.terminal'] .primary")
		if b.Has(addTerminal) || !b.Has("[action='/stations/code']") {
			t.Errorf("the station is not ready for its enrolment code:\n%s", b.Text())
		}
	}
}
