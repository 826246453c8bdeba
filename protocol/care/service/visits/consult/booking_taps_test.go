package consult_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestBookingErrandsInFewTapsInBrowser(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	for name, display := range map[string]pagetest.Display{
		"kiosk": pagetest.ElderKiosk(), "phone": pagetest.On(care.Phone, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			r := newRegular(t)
			r.visited("other", appointment.Booked, "c2", colleague.ID, r.day(5).Add(8*time.Hour))
			r.withPrevisitForm()
			sites := pagetest.Sites{Services: serviceregistry.Services(), Station: r.station, County: r.county, Now: r.Now, Blobs: &testBlobs}
			b := &tapper{Browser: sites.Serve(t, browser, display, patient)}
			r.station.Cut()
			b.symptomToBooking()
			b.previsit()
			b.Open("/consult/ask/d2")
			if got := webtest.Eval[string](t, b.Tab, "document.querySelector('[name=text]').value"); got != bloating {
				t.Errorf("the consultation starts with %q", got)
			}
			b.Open("/appointment/notices")
			b.Check("notices", "按预约去看病", "")
			b.Press("form:has([value^='/appointment/mine/']) button.tile")
			b.Press("[href^='/appointment/cancel/']")
			b.Press("main button.danger")

			b.enter("/appointment")
			b.step("按医生挂号", "doctors", "曾内科")
			b.step("曾内科", "doctor-offer", "就诊时间")
			b.step("确认预约", "doctor-booked", "预约成功")
			b.took("booking a known doctor", 4)

			b.Open("/appointment/session/" + string(r.sessions[1]))
			b.Check("times", "其他日期", "")
			b.step("上午", "clash", "和别的预约太近")
			b.step("就诊时间", "times", "挂号费")
			b.step("其他日期", "other-days", "什么时候看诊")
		})
	}
}

const bloating = "胃胀，吃完饭老是打嗝返酸，两个星期了"

func (r *regular) withPrevisitForm() {
	for _, q := range appointment.Initial() {
		if q.Name == "appointment.publish-form" {
			r.county.Run(q)
		}
	}
	department := appointment.DepartmentInput{Org: "c1", Code: "03", Name: "内科", Form: "internal"}
	r.do(r.county, caretest.Staff("s1", care.Scheduler), "appointment.set-department", department)
}

// enter counts the home page's tile of a service.
func (b *tapper) enter(path string) {
	b.Open(path)
	b.taps = 1
}

// step is tap for a page that need not fill the panel.
func (b *tapper) step(control, page, text string) {
	b.T.Helper()
	b.taps++
	webtest.Follow(b.T, b.Tab, fmt.Sprintf(visibleControl+".click()", control))
	b.Check(page, text, "")
}

func (b *tapper) symptomToBooking() {
	b.enter("/triage")
	b.Fill("text", bloating)
	b.step("下一步", "screening", "120")
	for no := "form:has([value=no]) button"; b.Has(no); b.taps++ {
		b.Press(no)
	}
	b.Check("result", "在网上问医生", "")
	b.step("约最早的号", "offer", "就诊人")
	b.step("确认预约", "booked", "就诊序号")
	booked := webtest.Eval[string](b.T, b.Tab, "location.pathname")
	b.step("去缴费", "payment", "微信")
	b.step("微信", "paying", "20.00")
	b.took("a symptom to the paid booking", 8)
	b.Open(booked)
}

func (b *tapper) previsit() {
	b.taps = 0
	b.step("回答就诊前问题", "signs", "嘴歪")
	b.step("都没有", "complaint", "哪里不舒服")
	b.step("肚子不舒服", "summary", "氨氯地平")
	b.step("就这些", "answered", "未作补充")
	b.took("the pre-visit form", 6)
}

func TestAWardsNoticesReachARelativeWithinTheirAuthority(t *testing.T) {
	r := newRegular(t)
	for errand, listed := range map[care.Errand]bool{care.ErrandWhole: true, care.ErrandBooking: false, care.ErrandResults: true} {
		id := care.ID("son-" + errand)
		r.station.Register(id, care.Person{Name: "王样本", Birth: "1980-01-01"}, care.ConsentBasic)
		switched := r.station.MayActFor(id, patient.ID, errand)
		r.Settle()
		own := switched
		own.For = ""
		before := r.county.Last()
		rows := caretest.Show[appointment.Notices](r.county, own, "appointment.notices", form{}).List.Items
		ready := slices.ContainsFunc(rows, func(n appointment.NoticeRow) bool { return n.WardName != "" && strings.Contains(n.Text, "药") })
		if ready != listed {
			t.Errorf("%s: %+v", errand, rows)
		}
		if !listed {
			continue
		}
		audited, err := r.county.Next(t.Context(), before, 10, protocol.AllValues)
		if err != nil || len(audited) == 0 || audited[0].Change.Subject != patient.ID {
			t.Errorf("%s: the audit does not name the ward: %v", errand, err)
		}
		if same := caretest.Show[appointment.Notices](r.county, switched, "appointment.notices", form{}); len(same.List.Items) != len(rows) {
			t.Errorf("%s: %d notices, but %d after switching", errand, len(rows), len(same.List.Items))
		}
	}
}
