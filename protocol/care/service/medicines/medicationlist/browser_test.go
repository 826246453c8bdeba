package medicationlist_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestMedicinesInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		for staff, own := range map[care.Channel]care.Channel{care.Desk: care.Kiosk, care.Portal: care.Phone} {
			c := newClinic(t)
			c.dispense("enalapril", 5)
			c.home.adjust(10)
			c.county.stop()
			c.home.outside("二甲双胍", 500)
			c.home.outside("阿莫西林", 250)
			c.dispense("amlodipine", 5)
			c.egfr("24")
			c.home.allergy("青霉素")
			c.Settle()
			c.county.StateReason(c.county.doctor, "p1")
			c.home.Cut()
			names := strings.Fields("王样例 区医生 示范县医院 苯磺酸氨氯地平片 依那普利片 盐酸二甲双胍片 阿莫西林胶囊 青霉素类 青霉素 干咳 高血压 半片 片")
			names = append(names, "病历上写着对这种药或同类药过敏：") // recorded as the reason for a stop
			sites := pagetest.Sites{Services: serviceregistry.Services(), Station: c.home.Site, County: c.county.Site, Now: c.Now, Names: names}
			doctor := map[care.Channel]care.Actor{care.Desk: c.home.doctor, care.Portal: c.county.doctor}[staff]
			b := sites.Serve(t, first, pagetest.On(staff, lang), doctor)
			b.Open("/record/summary/p1")
			b.Check("summary", "在用药品有严重警示", "Serious alert")
			b.Open("/taking/person/p1")
			b.Check("medicines", "医嘱不一致", "Serious medication alert")
			b.Press(`[data-prompt] [action="/do/taking.decide"] button`)
			b.Press(`[action="/do/taking.continue"] button`)
			b.Check("no-reason", "写明继续使用的理由", "Give the reason for continuing")
			webtest.Eval[string](t, b.Tab, `document.querySelector('[action="/do/taking.continue"] [name=why]').value = "专科医嘱"`)
			b.Press(`[action="/do/taking.continue"] button`)
			b.Check("accepted", "医生已确认继续", "Alert accepted")
			b.Press(`a[href^="/taking/change/"]`)
			b.Fill("dose", "50")
			b.Press(`[action="/do/taking.adjust"] .primary`)
			b.Check("adjust", "请核对", "Reason for overriding")
			b.Fill("dose", "半片")
			b.Press(`[action="/do/taking.adjust"] .primary`)
			b.Check("decided", "撤销调整", "Undo the change")
			b.Press(`a[href^="/taking/sheet/"]`)
			b.Check("sheet", "不要再用了", "Do not take it any more")

			b = sites.Serve(t, first, pagetest.On(own, lang), patient)
			b.Open("/taking")
			b.Check("own", "用药有变化", "have changed")
			b.Press(`main a[href$="/taking/list"]`)
			b.Check("list", "不要再用了", "Do not take it any more")
			for b.Has(`main [rel=next]`) {
				b.Fits("list")
				b.Press(`main [rel=next]`)
			}
			b.Press(`[action$="/do/taking.acknowledge"] button`)
			if own == care.Kiosk {
				b.Open("/taking/list")
				b.Press(`[action="/do/taking.print"] button`)
				b.Check("printing", "打印", "rint")
				b = sites.Serve(t, first, pagetest.WideElderKiosk(), patient)
				for b.Open("/taking/list"); b.Has(`main [rel=next]`); b.Press(`main [rel=next]`) {
					b.Fits("elder-list")
				}
			}
		}
	}
}

func TestEditingTheSummaryInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		for _, channel := range []care.Channel{care.Desk, care.Portal} {
			c := newClinic(t)
			c.home.outside("阿莫西林", 250)
			c.Settle()
			c.county.StateReason(c.county.doctor, "p1")
			c.home.Cut()
			names := strings.Fields("王样例 区医生 阿莫西林胶囊 青霉素类 青霉素 皮疹 高血压 片")
			sites := pagetest.Sites{Services: serviceregistry.Services(), Station: c.home.Site, County: c.county.Site, Now: c.Now, Names: names}
			doctor := map[care.Channel]care.Actor{care.Desk: c.home.doctor, care.Portal: c.county.doctor}[channel]
			b := sites.Serve(t, first, pagetest.On(channel, lang), doctor)
			b.Open("/record/summary/p1")
			add := func(section string, fields ...string) {
				b.Await(`document.querySelector('` + section + ` details').open = true`)
				b.Fill(fields...)
				b.Press(section + " details button")
			}
			add("#conditions", "condition", "高血压")
			b.Check("condition", "I10", "I10")
			b.Press(`#allergies form:has([value="无"]) button`)
			b.Check("none", "：无已知过敏", ": No known")
			add("#allergies", "allergen", "青霉素", "reaction", "皮疹")
			b.Check("allergy", "在用药品有严重警示", "Serious alert")
			b.Press(`#allergies form:has([value="refuted"]) button`)
			if b.Has("#allergies table, [data-prompt]") {
				t.Errorf("the refuted allergy still counts: %s", b.Text())
			}
		}
	}
}

func TestDosesAndSMSInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	for channel, lang := range map[care.Channel]screen.Lang{care.Kiosk: screen.Chinese, care.Phone: screen.English} {
		c := newClinic(t)
		c.dispense("amlodipine", 5)
		c.county.OpenSMSRoute()
		c.Settle()
		c.home.Cut()
		at := map[care.Channel]site{care.Kiosk: c.home, care.Phone: c.county}[channel]
		her := care.Person{Name: "王样例", Sex: "2", Birth: "1995-03-07", Home: "v01"}
		at.Seed(care.ResidentKind.Ref("p1"), "p1", &her)
		names := []string{"苯磺酸氨氯地平片", "片"}
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: c.home.Site, County: c.county.Site, Now: c.Now, Names: names}
		b := sites.Serve(t, first, pagetest.On(channel, lang), patient)
		viaLeaflet := func(page string) {
			b.Press(`main [href^="/medicine/leaflet/"]`)
			b.Press(`a[href^="` + page + `"]`)
		}
		b.Open("/prescription")
		b.Press(`main [href^="/prescription/read/"]`)
		if viaLeaflet("/prescription/read/"); channel == care.Kiosk {
			b.Check("dispensed", "打印用法用量", "")
			b.Press(`main [href="/taking/list"]`)
			b.Press(`[action="/do/taking.print"] button`)
		}
		b.Open("/taking")
		b.Press(`main [href^="/taking/one/"]`)
		b.Press(`[action="/do/taking.remind"] button`)
		b.Check("no-number", "登记手机号", "Add a mobile number")
		her.Phone = "13800138000"
		at.Seed(care.ResidentKind.Ref("p1"), "p1", &her)
		viaLeaflet("/taking/one/")
		b.Check("offer", "发送记录保存 3 年", "kept for 3 years")
		b.Press(`[action="/do/identity.turn-on-sms"] .primary`)
		b.Check("on", "短信已经开了", "Text messages are on")
		at.Do(patient, "identity.wishes", form{"person": "p1"})
		viaLeaflet("/taking/one/")
		b.Press(`[action="/do/identity.turn-on-sms"] .primary`) // it needs the recorded consent
		b.Check("on-again", "短信已经开了", "Text messages are on")
	}
}
