package bulkimport_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// newCounty has the one hospital of xyctl init, and no department.
func newCounty(t *testing.T) *rollout {
	w := caretest.New(t, serviceregistry.Services()...)
	w.County().Run(catalogue.Place(catalogue.OrganisationInput{ID: "c1", Name: "示例县人民医院", Type: catalogue.TypeCounty}))
	w.County().Run(catalogue.Functions()...)
	return rolloutIn(t, w)
}

func TestExampleWorkbookWorksOnANewCountyByTheChecklist(t *testing.T) {
	o := newCounty(t)
	checklist := func(role care.Role) string { return o.send(role, http.MethodGet, "/setup", "", "") }
	o.says(checklist(care.Operator), "接下来请办理：导入开站名册")
	o.says(o.upload(care.Operator, exampleWorkbook(t)), "没有科室 内科，请排班员先")

	for id, role := range map[care.ID]care.Role{
		"q1": care.Supervisor, "s1": care.Scheduler, "d1": care.CountyDoctor, "f1": care.Finance,
		"y1": care.Pharmacist, "y2": care.Pharmacist, "o1": care.Operator, "o2": care.Operator,
		"k1": care.Security, "k2": care.Security, "a1": care.Auditor, "a2": care.Auditor,
	} {
		o.county.Seed(care.StaffKind.Ref(id), "", &care.StaffMember{Name: "示例", Organisation: "c1", Roles: []care.Role{role}})
	}
	o.says(checklist(care.Scheduler), `href="/appointment/setup"`)
	for _, d := range []appointment.DepartmentInput{{Org: "c1", Code: "03", Name: "内科"}, {Org: "c1", Code: "02", Name: "全科医疗科"}} {
		o.county.Do(asRole(care.Scheduler), "appointment.set-department", d)
	}
	o.says(checklist(care.Operator), "接下来请办理：导入开站名册", `href="/onboarding"`)

	preview := o.says(o.upload(care.Operator, exampleWorkbook(t)), "可以开通 3 个卫生站、4 个账号")
	batch := token.FindStringSubmatch(preview)[1]
	approve := func(role care.Role, step string, rows ...string) string {
		return o.post(role, "/roll/stations/"+batch+"/"+step, url.Values{"pick": rows})
	}
	o.says(o.post(care.Operator, "/roll/stations/open", url.Values{"token": {batch}}), "已办好 4 项")
	o.says(approve(care.Security, "roles", "2", "3", "4", "5"), "已办好 4 项")
	if page := o.send(care.Supervisor, http.MethodGet, "/onboarding", "", ""); strings.Contains(page, "录入资质证件") {
		t.Error("the supervisor is sent elsewhere while credentials await approval")
	}
	o.says(approve(care.Supervisor, "papers", "2", "3", "4", "5"), "已办好 4 项")
	o.says(approve(care.Scheduler, "quotas", "2", "4"), "已办好 2 项")
	o.says(approve(care.Operator, "codes", "2", "4", "5"), "已办好 3 项")
	o.says(checklist(care.Operator), "已完成 4 步", "接下来请办理：导入收费标准")
}

func TestWorkbookWithoutCredentialsLeadsToEnteringThem(t *testing.T) {
	o := newCounty(t)
	page := func(path string) string { return o.send(care.Supervisor, http.MethodGet, path, "", "") }
	const minimal = "站点编号,卫生站名称,工号,姓名,手机号\nv01,青岭村卫生站,d01,石示例,13800000931\n"
	batch := token.FindStringSubmatch(o.upload(care.Operator, minimal))[1]
	o.post(care.Operator, "/roll/stations/open", url.Values{"token": {batch}})
	o.says(o.post(care.Security, "/roll/stations/"+batch+"/roles", url.Values{"pick": {"2"}}), "已办好 1 项")
	o.says(page("/setup"), "已完成 1 步")
	o.says(page("/onboarding"), "录入资质证件", `href="/dossier"`)
	o.says(page("/dossier"), `href="/dossier/staff/d01"`)
	doctor := licensing.Holder{Of: "staff", ID: "d01"}
	for _, e := range []licensing.Entry{
		{Holder: doctor, Sort: care.Qualification, Number: "Q-1", From: "2010-07-01"},
		{Holder: doctor, Sort: care.Registration, Number: "R-1", Organisation: "v01", From: "2010-08-01"},
	} {
		o.county.Do(asRole(care.Supervisor), "dossier.add", e)
	}
	o.says(page("/setup"), "已完成 2 步")
}

func TestChecklistLeadsToMissingContentInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		o := newCounty(t)
		sites := pagetest.Sites{Services: serviceregistry.Services(), County: o.county, Now: o.world.Now}
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), asRole(care.Pharmacist))
		b.Open("/setup")
		b.Check("checklist", "还有 5 类内容", "yet to supply: 5")
		webtest.Eval[bool](t, b.Tab, `document.querySelector("main [href='/roll/inserts']").scrollIntoView({block: "center"}), true`)
		b.Check("content", "尚缺内容", "Missing")
		b.Press("main [href='/roll/inserts']")
		if !b.Has("[action='/roll/inserts']") {
			t.Error("the link leads to no import")
		}
	}
}
