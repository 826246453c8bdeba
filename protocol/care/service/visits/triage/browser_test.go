package triage_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

type browser struct{ *pagetest.Browser }

func (v *village) serve(t *testing.T, first webtest.Tab, d pagetest.Display, who care.Actor) *browser {
	sites := pagetest.Sites{
		Services: serviceregistry.Services(), Station: v.Site, County: v.world.County(), Now: v.world.Now,
		Mount: func(h *web.Host) { h.Terminal = "kiosk" },
		Names: []string{"示范县人民医院", "石坝镇卫生院", "青石村卫生站", "示范县石坝镇青石村", "示范县城关镇健康路1号", swollenCalf,
			"有黄痰，一个月了", "“黄痰”", "王*例"},
	}
	return &browser{sites.Serve(t, first, d, who)}
}

func (b *browser) submit(field, text string) {
	b.T.Helper()
	webtest.Eval[string](b.T, b.Tab, fmt.Sprintf("document.querySelector('[name=%s]').value = %q", field, text))
	b.Press("main button.primary")
}

func (b *browser) answerNo() {
	for no := "form:has([value=no]) button"; b.Has(no); {
		b.Press(no)
	}
}

func TestResidentInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for name, d := range map[string]pagetest.Display{
		"elder":   pagetest.ElderKiosk(),
		"english": pagetest.On(care.Kiosk, screen.English),
		"phone":   pagetest.On(care.Phone, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			v := newVillage(t)
			residentJourney(v, v.serve(t, first, d, anna))
		})
	}
}

func residentJourney(v *village, b *browser) {
	b.Open("/triage")
	b.fits("start", "120", "120")
	b.Press("[href='/triage/body']")
	b.fits("body", "胸部", "Chest")
	b.Press(".body-chest a")
	b.fits("symptoms", "咳嗽", "Cough")
	b.Press("form:has([value=cough]) button")
	b.Press(answer("no"))
	b.fits("signs", "都没有", "None of these")
	b.Press(answer("no"))
	b.Press("[href*='body?add=']")
	b.Press("[href*='describe?add=']")
	b.fits("describe", "多久", "since when")
	b.submit("text", "有黄痰，一个月了")
	b.answerNo()
	b.Check("result", "呼吸内科", "Respiratory")
	b.Press("form:has([value=c2-02]) button")
	b.Check("path", "一楼大厅右侧", "Start here")
	v.world.County().Do(anna, "appointment.book", v.booking())
	v.sync()
	b.Await("!!document.querySelector('[data-stage=booking] .good')")
	b.Open("/triage/todo")
	b.Check("todo", "带身份证", "Bring ID")
	b.Open("/triage/mine")
	b.Check("mine", "导诊记录", "Triage history")
	b.Open("/triage/checks")
	b.Check("checks", "糖尿病", "Diabetes")
	b.Press("form:has([value=diabetes]) button")
	b.answerNo()
	b.Check("self-check", "少喝甜饮", "sweet drinks")
	b.Open("/triage/describe")
	b.submit("text", "心口好似俾大石砸住，成身汗")
	b.Check("emergency", "马上打 120", "Call 120 now")
	if b.Has("[action='/do/triage.choose']") || b.Has("[href='tel:120']") != (b.Channel == care.Phone) {
		b.T.Error("an emergency offers a booking, or the wrong way to call")
	}
}

func TestStaffInABrowser(t *testing.T) {
	first, v := webtest.Browser(t, 800, 600), newVillage(t)
	d := pagetest.On(care.Desk, screen.Chinese)
	v.describe("喝了农药，在<b>村口</b>")
	b := v.serve(t, first, d, doctor)
	b.Press("[href='/triage/person/anna']")
	b.Check("alert", "喝了农药，在<b>村口</b>", "")
	b.submit("finding", "已送县医院")
	if v.task().State != "done" {
		t.Error("the alert is still open")
	}

	v.tap(v.Do(anna, "triage.describe", in{"text": cough}).Asks, "no", "breath", "no", "no")
	b.Open("/triage/person/anna")
	b.Press("[href='/triage/person/anna/screenings']")
	b.Press("[value=routine]")
	b.Check("screenings", "喘不上气", "")

	d.Channel = care.Portal
	v.world.County().Do(anna, "triage.describe", in{"text": "被蛇咬了"})
	b = v.serve(t, first, d, caretest.Staff("d05", care.CountyDoctor))
	b.Press("[href='/triage/person/anna']")
	b.Check("county-alert", "毒蛇咬伤", "")

	b = v.serve(t, first, d, scheduler)
	b.Open("/triage/routes/c2/clinic")
	b.Check("route", "石坝镇卫生院", "")
	b.submit("route", "从东门进")
	b.Check("routes", "从东门进", "")
	v.world.County().Do(scheduler, "appointment.book", v.booking())
	v.sync()
	if got := fmt.Sprint(caretest.Show[any](v.Site, anna, "triage.todo", in{})); !strings.Contains(got, "从东门进") {
		t.Errorf("the station lacks the new route: %s", got)
	}
}
