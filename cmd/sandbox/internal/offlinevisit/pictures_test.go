package offlinevisit_test

import (
	"image"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

const picturesDir = "../../../../docs/images"

// picture is one file of the manual. take opens its own pages, so that a picture can be made alone.
type picture struct {
	name   string // of the file, without ".png"
	window viewport
	take   func(camera) image.Image
}

var english, chinese = wordings[0], wordings[1]

// pictures are taken in this order: first the sample data as they are, then what adds visits, a draft and an alarm.
var pictures = []picture{
	{"home-doctor", office, staffPage("doctor1", "/", "今日患者", "待药师审核", "收费发药")},
	{"follow-up-list", office, staffPage("doctor1", "/followup", "逾期未随访", "控制不满意")},
	{"chart", office, chart},
	{"visit-pay", office, visitPayment},
	{"review-queue", shortOffice, reviewQueue},
	{"home-supervisor", office, staffPage("supervisor", "/", "本月运营", "待点评处方")},
	{"dashboard", office, dashboard},
	{"setup", shortOffice, staffPage("operator", "/setup", "开通向导", "已办妥")},
	{"fleet-health", tallOffice, staffPage("operator", "/fleet/health", "青石村卫生站", "运行正常")},
	{"tv", television, lectures},
	{"kiosk", kiosk, kioskHome},
	{"kiosk-renewal", kiosk, kioskRenewal},
	{"phone", kiosk, phoneScreens},
	{"demo-start", office, offlineVisit(english)},
	{"demo-start-zh", office, offlineVisit(chinese)},
	{"integration-console", office, staffPage("operator", "/delivery", "队列积压", "县医院病历")},
	{"visit", tallOffice, visitForm},
	{"alarm", office, kioskAlarm},
}

// TestMakePictures writes docs/images from the demo county. "make pictures" runs it.
func TestMakePictures(t *testing.T) {
	if os.Getenv("PICTURES") != "1" {
		t.Skip("rewrites docs/images: make pictures runs it")
	}
	browser := webtest.Browser(t, office.width, office.height)
	startPage := startDemo(t)
	for _, p := range pictures {
		t.Run(p.name, func(t *testing.T) {
			c := camera{reader: reader{t, browser, chinese, startPage}}.newWindow(p.window)
			if err := writePalettePNG(filepath.Join(picturesDir, p.name+".png"), p.take(c)); err != nil {
				t.Fatal(err)
			}
		})
	}
}

func TestPicturesTableMatchesTheManualsFiles(t *testing.T) {
	entries, err := os.ReadDir(picturesDir)
	if err != nil {
		t.Fatal(err)
	}
	var made []string
	for _, p := range pictures {
		made = append(made, p.name+".png")
		if _, err := os.Stat(filepath.Join(picturesDir, p.name+".png")); err != nil {
			t.Errorf("%v: run make pictures", err)
		}
	}
	for _, entry := range entries {
		if !slices.Contains(made, entry.Name()) {
			t.Errorf("make pictures does not make docs/images/%s: add it to the table, or delete it", entry.Name())
		}
	}
}

// patient has the fullest chart of the sample data.
var patient = county.Cards()[0]

// offlineVisit starts its own browser, because the start page takes its language from the browser.
func offlineVisit(w wording) func(camera) image.Image {
	return func(c camera) image.Image {
		c.wording = w
		c.tab = webtest.Browser(c, c.viewport.width, c.viewport.height, chromedp.Flag("accept-lang", w.browser))
		c.open(c.startPage)
		c.press(w.cut)
		c.sees("#uplink", w.offline)
		c.press(w.visit)
		c.seesBoth("village", w.saved)
		c.seesBoth("county", w.missing)
		c.seesBoth("province", w.missing)
		shot := c.shoot(w.offline, w.saved, w.missing)
		c.press(w.reconnect)
		c.seesDelivery()
		return shot
	}
}

// staffPage shows a page as an account finds it in the sample data.
func staffPage(login, path string, texts ...string) func(camera) image.Image {
	return func(c camera) image.Image {
		c.enter(login, path)
		return c.shoot(texts...)
	}
}

func chart(c camera) image.Image {
	c.enter("doctor1", "/")
	c.open("/identity/person/" + c.patientID())
	return c.shoot(patient.Name, "青霉素", "当前用药", "诊疗时间轴")
}

func visitForm(c camera) image.Image {
	c.enter("doctor1", "/")
	c.open("/visit/renew/" + c.patientID())
	c.fill("vitals.systolic", "132")
	c.fill("vitals.diastolic", "78")
	c.tap("main label", "苯磺酸氨氯地平片")
	c.tap("main label", "盐酸二甲双胍片")
	return c.shoot(patient.Name, "青霉素", "苯磺酸氨氯地平片", "既往就诊", "59.20", "保存并核对")
}

func visitPayment(c camera) image.Image {
	c.enter("doctor1", "/")
	c.click(`main tr a[href^="/visit/note/"]`, "已审核，可以取药", "过敏性鼻炎")
	return c.shoot("已审核，可以取药", "合计", "现金")
}

func reviewQueue(c camera) image.Image {
	c.enter("pharmacist1", "/prescription/queue")
	c.click(`main a[href^="/prescription/sheet/"]`)
	return c.shoot("待审核处方", "签名密码")
}

// dashboard shows the previous month, because the present one has few figures in its first days.
func dashboard(c camera) image.Image {
	now := time.Now().In(care.Zone)
	c.enter("supervisor", "/dashboard?month="+now.AddDate(0, 0, -now.Day()).Format("2006-01"))
	return c.shoot("服务量", "满意率", "处方合格率")
}

func lectures(c camera) image.Image {
	c.open(c.startPage)
	c.open(webtest.Eval[string](c, c.tab, c.element(`a[href^="http://tv.localhost"]`)+".origin") + "/lang/" + c.lang)
	return c.shoot("健康讲堂", "老人在家防跌倒")
}

func kioskHome(c camera) image.Image {
	c.signInByCard()
	return c.shoot("想办什么事", "续药", "呼叫村医")
}

func kioskRenewal(c camera) image.Image {
	c.signInByCard()
	c.open("/consult/renewal")
	proposal := c.shoot("氨氯地平", "同意须知，申请续方")
	c.tap("main [data-step=medicines]", "改")
	medicines := c.shoot("氨氯地平", "就续这些")
	c.tap("main button", "就续这些")
	c.tap("main [data-step=place]", "改")
	return strip(proposal, medicines, c.shoot("到哪里取"))
}

// phoneScreens signs in with the kiosk's QR code, which needs no SMS.
func phoneScreens(c camera) image.Image {
	c.signInByCard()
	c.open("/identity/me/mobile")
	c.click("main :is(a, button)", "转到手机上办")
	link := webtest.Eval[string](c, c.tab, c.element("img[data-link]")+".dataset.link")

	p := c.newWindow(phone)
	p.reloadUntil(link, "确认是您本人") // the county learns of the hand-over by sync
	p.fill("proof", patient.Number[len(patient.Number)-4:])
	p.click("main button", "继续")
	p.open("/")
	home := p.shoot("想办什么事")
	p.open("/consult/renewal")
	renewal := p.shoot("这样续药", "氨氯地平")
	p.open("/appointment/doctors")
	p.click("main a", "曾内科")
	const lastSession = `[...document.querySelectorAll('main a[href^="/appointment/session/"]')].at(-1).href`
	p.open(webtest.Eval[string](p, p.tab, lastSession)) // today's may be over
	return strip(home, renewal, p.shoot("选择时间", "曾内科"))
}

func kioskAlarm(c camera) image.Image {
	k := c.newWindow(kiosk)
	k.signInByCard()
	k.click("button", "呼叫村医")
	c.enter("doctor1", "/")
	return c.shoot("呼叫村医", "一号自助机", "今日工作")
}
