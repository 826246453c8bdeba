package bulkimport_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"html"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/web"
)

// rollout is a portal at which each role can send forms.
type rollout struct {
	*testing.T
	world  *caretest.World
	county *caretest.Site
	host   *web.Host
}

func asRole(role care.Role) care.Actor {
	return care.Actor{ID: care.ID("x-" + role), Role: role, Method: care.ByPassword, Assurance: 2}
}

func mountStations(h *web.Host) {
	bulkimport.MountStations(h, func(context.Context) []string { return []string{"n1.county.example:4222"} })
}

func newRollout(t *testing.T) *rollout {
	w := caretest.New(t, serviceregistry.Services()...)
	c := w.County()
	c.Run(catalogue.Initial()...)
	for _, d := range []appointment.DepartmentInput{
		{Org: "c1", Code: "03", Name: "内科"}, {Org: "c2", Code: "02", Name: "全科医疗科"},
		{Org: "c1", Code: "04", Name: "外科"}, {Org: "c2", Code: "04", Name: "外科"},
	} {
		c.Do(asRole(care.Scheduler), "appointment.set-department", d)
	}
	return rolloutIn(t, w)
}

func rolloutIn(t *testing.T, w *caretest.World) *rollout {
	identity.CheapSecrets(t)
	services, c := serviceregistry.Services(), w.County()
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Xiangyi()}, nil)
	if err != nil {
		t.Fatal(err)
	}
	host, err := web.New(web.Config{
		Channel: care.Portal, Engine: c.Engine, Store: c.Model, Roster: services,
		Screens: look.Screens, Words: look.Words, Static: look.Static, SignIn: "/identity/signin", Wait: time.Minute,
		Sessions: &web.Sessions{Cookie: "s", Rand: rand.Reader, Now: w.Now}, Now: w.Now, Rand: rand.Reader, Log: slog.Default(),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Theme = screen.Xiangyi() },
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(host.Close)
	mountStations(host)
	return &rollout{t, w, c, host}
}

func (o *rollout) send(role care.Role, method, path, contentType, body string) string {
	o.Helper()
	signedIn, page := httptest.NewRecorder(), httptest.NewRecorder()
	if err := o.host.Sessions.Begin(signedIn, web.Session{Actor: asRole(role), Name: "-", Idle: time.Hour, Most: time.Hour}); err != nil {
		o.Fatal(err)
	}
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.Header.Set("Content-Type", contentType)
	r.AddCookie(signedIn.Result().Cookies()[0])
	o.host.ServeHTTP(page, r)
	_, main, _ := strings.Cut(page.Body.String(), "<main")
	return html.UnescapeString(main)
}

func (o *rollout) post(role care.Role, path string, form url.Values) string {
	return o.send(role, http.MethodPost, path, "application/x-www-form-urlencoded", form.Encode())
}

func (o *rollout) upload(role care.Role, file string) string {
	return o.uploadTo("/roll/stations", role, file)
}

func (o *rollout) uploadTo(path string, role care.Role, file string) string {
	var body bytes.Buffer
	m := multipart.NewWriter(&body)
	part, _ := m.CreateFormFile("list", "stations.csv") // into memory
	_, _ = part.Write([]byte(file))
	_ = m.Close()
	return o.send(role, http.MethodPost, path, m.FormDataContentType(), body.String())
}

func (o *rollout) says(page string, words ...string) string {
	o.Helper()
	for _, w := range words {
		if !strings.Contains(page, w) {
			o.Errorf("no %q in: %s", w, regexp.MustCompile(`(<[^>]*>|\s)+`).ReplaceAllString(page, " "))
		}
	}
	return page
}

func exampleWorkbook(t *testing.T) string {
	raw, err := os.ReadFile("../../../docs/examples/stations.csv")
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func TestOneWorkbookSetsUpStationsWithOneApprovalARole(t *testing.T) {
	o := newRollout(t)
	o.says(o.upload(care.Supervisor, exampleWorkbook(t)), "权限")
	preview := o.says(o.upload(care.Operator, exampleWorkbook(t)), "可以开通 3 个卫生站、4 个账号")
	batch := token.FindStringSubmatch(preview)[1]
	step := func(role care.Role, name string, picks ...string) string {
		return o.post(role, "/roll/stations/"+batch+"/"+name, url.Values{"pick": picks})
	}
	state := func() (text string) {
		o.county.Look(func(r protocol.Reader) error {
			for _, id := range []care.ID{"v31", "v32", "v41", "v51"} {
				s, _ := care.ReadOrNone(r, care.StaffKind, id)
				d, _ := care.ReadOrNone(r, care.DossierKind, care.StaffDossier(id).ID)
				text += fmt.Sprint(s.Organisation, s.Roles, len(d.Papers), " ")
			}
			quotas, err := care.Tally(r, appointment.AllAllotments)
			text += fmt.Sprint("quotas ", quotas, " tasks")
			for _, role := range []care.Role{care.Security, care.Supervisor, care.Scheduler} {
				n, _ := care.Tally(r, care.TasksByAbout.Where(batch))
				open, _ := care.Tally(r, care.TasksByFor.Where(string(role), "open"))
				text += fmt.Sprint(" ", min(n, open))
			}
			return err
		})
		return text
	}
	o.says(state(), "[] 0 [] 0 [] 0 [] 0 quotas 0 tasks 0 0 0")

	passwords := o.says(o.post(care.Operator, "/roll/stations/open", url.Values{"token": {batch}}), "已办好 4 项")
	password := regexp.MustCompile(`A7(-\w{4}){3}`)
	again := o.post(care.Operator, "/roll/stations/open", url.Values{"token": {batch}})
	if first := password.FindAllString(passwords, -1); len(first) != 4 || fmt.Sprint(first) != fmt.Sprint(password.FindAllString(again, -1)) {
		t.Errorf("a reload shows other passwords than %v", first)
	}
	o.says(step(care.Operator, "roles", "2"), "不归您办理")
	o.says(step(care.Supervisor, "roles", "2"), "权限")
	o.says(state(), "v03[] 0 v03[] 0 v04[] 0 v05[] 0 quotas 0 tasks 1 1 1")

	o.county.Do(asRole(care.Operator), "identity.edit-staff", identity.Employment{ID: "v51", Name: "别人", Organisation: "c1"})
	o.says(step(care.Security, "roles", "2", "3", "4", "5"), "办好 3 项", "账号与名册不符")
	o.says(step(care.Security, "roles", "2", "3", "4"), "已办好 3 项", "动态口令开通码")
	o.says(step(care.Security, "roles", "5"), "已经办完")
	o.says(step(care.Supervisor, "papers", "2", "3", "4", "5"), "办好 3 项")
	o.says(step(care.Supervisor, "papers", "2", "3", "4"), "已办好 3 项")
	o.says(step(care.Scheduler, "quotas", "2", "4"), "已办好 2 项")
	o.says(state(), "v03[doctor] 3 v03[pharmacist] 1 v04[doctor] 3 c1[] 0 quotas 3 tasks 0 0 0")

	sheet := o.says(step(care.Operator, "codes", "2", "4", "5"), "已办好 3 项")
	for i, m := range regexp.MustCompile(`xyctl join "([^"]+)"`).FindAllStringSubmatch(sheet, -1) {
		invitation, err := enrol.ParseInvitation(m[1])
		o.county.Look(func(r protocol.Reader) error {
			a, failed := stations.CodeNamed(r, invitation.Code.Kept().Name)
			if want := fmt.Sprintf("v0%d", i+3); err != nil || string(a.Site) != want || len(invitation.Nodes) != 1 {
				t.Errorf("%s admits %q, want %s (%v)", m[1], a.Site, want, err)
			}
			return failed
		})
	}

	o.county.Seed(protocol.Ref{Kind: "signing-key", ID: "k1"}, "", map[string]any{"holder": "v31", "state": "asked", "asked": o.world.Now()})
	o.says(o.send(care.Security, http.MethodGet, "/onboarding/"+batch, "", ""), `value="k1"`, "批准 3 行，未批准 1 行")
	o.says(step(care.Security, "certificates", "k1"), "已办好 1 项")
	o.says(o.upload(care.Operator, exampleWorkbook(t)), "A2 站点编号", "已经登记过")
}

func TestWorkbookFaultsNameTheirCellsAndNothingIsKept(t *testing.T) {
	o := newRollout(t)
	page := o.upload(care.Operator, `站点编号,卫生站名称,工号,姓名,角色,资格证号,资格取得日期,份额科室,份额
v10,一站,a10,甲,安全管理员,4.4E+17,,内科,60%
v11,二站,a10,乙,,Z1,3/4/2015,内科,30
v11,别的站,a12,,,Z2,,牙科,1
v01,三站,a13,丙,,,,外科,0.02
一号,四站,a14,丁,,,,外科,2
v15,五站,a15,戊,,,,,,多出来
`)
	o.says(page, "E2 角色", "F2 资格证号", "C3 工号", "G3 资格取得日期", "I3 份额", "合计 90%", "B4 卫生站名称", "D4 姓名", "G4 资格取得日期",
		"H4 份额科室", "村医必须填写一个接收警报的手机号", "A5 站点编号", "I5 份额", "A6 站点编号", "c1-04 / c2-04", "单元格比列名多")
	if token.MatchString(page) || strings.Contains(page, "请选择所在机构") {
		t.Errorf("it can be run, or lists consequences: %s", page)
	}
	o.says(o.upload(care.Operator, "站点编号,工号\nv10,a10\n"), "卫生站名称、姓名")
	empty := caretest.Show[care.File](o.county, asRole(care.Operator), "onboarding.template", struct{}{})
	o.says(o.upload(care.Operator, string(empty.Data)), "表格里没有内容")
}

func TestADoctorWithoutAMobileNumberIsOneFault(t *testing.T) {
	o := newRollout(t)
	for _, contact := range []string{"", "010-12345678"} {
		page := o.upload(care.Operator, "站点编号,卫生站名称,工号,姓名,联系电话\nv10,一站,a10,甲,"+contact+"\n")
		o.says(page, ">1 处有问题", "联系电话", "村医必须填写一个接收警报的手机号")
	}
}

func TestCredentialsThatAreNotInForceAreNamedInThePreviewAndToTheSupervisor(t *testing.T) {
	o := newRollout(t)
	day := func(n int) string { return o.world.Now().In(care.Zone).AddDate(0, 0, n).Format(time.DateOnly) }
	preview := o.upload(care.Operator, "站点编号,卫生站名称,工号,姓名,培训合格证号,培训合格日期,培训有效期至,联系电话\n"+
		"v10,一站,a10,甲,P1,"+day(-9)+","+day(-1)+",13900000001\n"+
		"v11,二站,a11,乙,P2,"+day(1)+","+day(9)+",13900000001\n"+
		"v12,三站,a12,丙,P3,"+day(0)+","+day(0)+",13900000001\n")
	o.says(preview, "可以开通 3 个卫生站", "G2 培训有效期至", "F3 培训合格日期", "2 处有问题")
	batch := token.FindStringSubmatch(preview)[1]
	o.says(o.post(care.Operator, "/roll/stations/open", url.Values{"token": {batch}}), "已办好 3 项")
	form := o.send(care.Supervisor, http.MethodGet, "/onboarding/"+batch, "", "")
	for _, words := range []string{"这份证件已到期", "这份证件尚未生效"} {
		if strings.Count(preview, words) != 1 || strings.Count(form, words) != 1 {
			t.Errorf("%q is not once in both the preview and the supervisor's form", words)
		}
	}
}
