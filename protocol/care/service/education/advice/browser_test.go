package advice

import (
	"crypto/rand"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

var panel = screen.Metric{WidthPx: 1080, WidthMM: 398}

type browser struct {
	t            *testing.T
	tab          webtest.Tab
	origin, name string
	limits       webtest.Limits
	shots        int
}

// browse signs who in on a channel. look is the value of the language and mode cookie.
func (w *world) browse(tab webtest.Tab, channel care.Channel, who care.Actor, look string) *browser {
	b := &browser{t: w.t, tab: tab, name: fmt.Sprint(channel, "-", who.ID, "-", look), limits: webtest.Limits{TargetPx: 44}}
	site, services, metric := w.station, []care.Service{w.service}, screen.Metric{}
	switch channel {
	case care.Kiosk:
		if metric, b.limits = panel, webtest.Standard; strings.Contains(look, "elder") {
			b.limits = webtest.Elder
		}
	case care.Phone:
		site, services = w.County(), phone.Select(services).Roster
	case care.Portal:
		site = w.County()
	}
	assets, err := web.LoadLook([]fs.FS{screens}, []screen.Theme{screen.Xiangyi()}, []screen.Metric{panel})
	if err != nil {
		w.t.Fatal(err)
	}
	sessions := &web.Sessions{Cookie: "s", Key: seal.Derive([]byte("test"), "sessions", nil), Rand: rand.Reader, Now: w.Now}
	host, err := web.New(web.Config{
		Channel: channel, Engine: site.Engine, Store: site.Model, Roster: services, Sessions: sessions,
		Screens: assets.Screens, Words: assets.Words, Static: assets.Static,
		Wait: time.Minute, Now: w.Now, Rand: rand.Reader, Log: slog.New(slog.NewTextHandler(w.t.Output(), nil)),
		Frame: func(_ *http.Request, _ web.Session, c *screen.Chrome) { c.Theme, c.Metric = screen.Xiangyi(), metric },
		Blobs: struct{ web.Blobs }{}, // an import keeps none
		Files: map[protocol.ActionName]web.Files{ImportAction: {Most: MaxImportBytes, Long: ImportTooLarge(), Keep: ReadUpload}},
	})
	signedIn := httptest.NewRecorder()
	if err == nil && who.ID != "" {
		err = sessions.Begin(signedIn, web.Session{Actor: who, Idle: time.Hour, Most: time.Hour})
	}
	if err != nil {
		w.t.Fatal(err)
	}
	cookies := signedIn.Result().Cookies()
	server := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if len(cookies) > 0 {
			r.Header.Set("Cookie", "xiangyi-look="+look)
			r.AddCookie(cookies[0])
		}
		host.ServeHTTP(rw, r)
	}))
	w.t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	b.origin = server.URL
	return b
}

func (b *browser) open(path string) *browser {
	webtest.Open(b.t, b.tab, b.origin+path)
	return b
}

func (b *browser) run(format string, args ...any) *browser {
	b.t.Helper()
	webtest.Eval[bool](b.t, b.tab, "{"+fmt.Sprintf(format, args...)+"}; true")
	return b
}

func (b *browser) fill(selector, text string) *browser {
	return b.run(`document.querySelector(%q).value = %q`, selector, text)
}

// press clicks, and waits for the next page to say want.
func (b *browser) press(selector, want string) *browser {
	b.t.Helper()
	b.run(`const main = document.querySelector('main'); main.left = true; main.querySelector(%q).click()`, selector)
	const read = `document.readyState !== 'complete' || document.querySelector('main').left ? '' : document.body.innerText`
	text := ""
	for end := time.Now().Add(time.Minute); text == "" && time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		text, _ = chromedp.Run(b.tab, chromedp.Evaluate[string](read)) // fails during navigation
	}
	if !strings.Contains(text, want) {
		b.t.Fatalf("%s: after %s, want %q in: %s", b.name, selector, want, text)
	}
	return b
}

func (b *browser) ask(text, want string) *browser {
	b.t.Helper()
	b.fill("textarea", text).press("#ask", "")
	says := func() string { return webtest.Eval[string](b.t, b.tab, "document.body.innerText") }
	for !strings.Contains(says(), want) { // through the danger screen, as an adult without signs, and the first offer
		if webtest.Eval[bool](b.t, b.tab, "!!document.querySelector('#live > form [name=chosen]')") {
			b.press("[name=chosen]", "")
			continue
		}
		if !webtest.Eval[bool](b.t, b.tab, "!!document.querySelector('.prompt')") {
			b.t.Fatalf("%s: want %q in: %s", b.name, want, says())
		}
		b.press(":is([data-answer=adult], [data-answer=no]) button", "")
	}
	return b
}

// judge applies axe and the channel's size limits.
func (b *browser) judge() *browser {
	b.t.Helper()
	webtest.Clean(b.t, b.tab)
	for _, broken := range webtest.Measure(b.t, b.tab, float64(panel.WidthPx)/panel.WidthMM).Against(b.limits) {
		b.t.Errorf("%s: %s", b.name, broken)
	}
	if b.shots++; os.Getenv("SHOTS") != "" {
		webtest.Shot(b.t, b.tab, filepath.Join(os.Getenv("SHOTS"), fmt.Sprintf("%s-%d.png", b.name, b.shots)))
	}
	return b
}

func TestResidentPagesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	w, tab := newWorld(t), webtest.Browser(t, 1080, 1920)
	w.enableModel()
	b := w.browse(tab, care.Kiosk, visitor, "").open("/advice").judge().ask("瞓唔着", "同一时间起床").judge()
	b.ask("拉了十几次现在不哭不要水只是睡", "都没有").judge()
	b.open("/advice").ask("牙痛", "蛀牙").open("/advice/topics").judge()
	b.press("a.tile", "感冒了怎么照顾自己").judge().press("a.tile", "分人群提醒").judge()
	w.browse(tab, care.Kiosk, w.young, "en").open("/advice").press("button[value]", "antibiotics do not help").judge()
	for _, b := range []*browser{
		w.browse(tab, care.Kiosk, w.old, "zh-CN+elder"),
		w.browse(webtest.Window(t, tab, 360, 740), care.Phone, w.old, "zh-CN"),
	} {
		b.open("/advice").judge().ask("", "必须填写").ask("感冒了", "选无糖的").judge()
		b.press("[action$=rephrase] button", "正在等 AI").ask("<b>红斑狼疮</b>能治好吗，好害怕", "<b>红斑狼疮</b>").judge()
		b.press("[action$=escalate] button", "医生还没有回复").ask("胸口好痛", "可能是急症").judge()
		b.open("/advice/mine").judge().open("/advice/profile").judge()
		b.run(`document.querySelector('[value=hypertension]').click()`).press("[action$=edit-profile] button", "您想问什么")
		b.ask("感冒了", "伪麻黄碱").open("/advice/profile").press("[action$=personalise] button", "画像已关闭")
	}
}

func TestWarningsAndTitlesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	w, tab := newWorld(t), webtest.Browser(t, 1080, 1920)
	for _, b := range []*browser{
		w.browse(tab, care.Kiosk, visitor, ""),
		w.browse(tab, care.Kiosk, w.old, "zh-CN+elder"),
		w.browse(webtest.Window(t, tab, 360, 740), care.Phone, w.young, "zh-CN"),
	} {
		b.open("/advice").ask("湿疹抓破流脓了", "有下面的情况，要请医生看").judge()
		b.open("/advice").ask("便秘，耳鸣，还有脚气", "您想问的是不是这些").judge().press("[name=chosen][value^=脚气]", "抗真菌药膏")
	}
	b := w.browse(webtest.Window(t, tab, 1080, 1920), care.Kiosk, w.young, "en")
	b.open("/advice").ask("感冒了半个月还不好", "Any of these needs a doctor").judge()
	b.open("/advice").ask("便秘，耳鸣，还有脚气", "Is it one of these?").judge()
}

func TestMedicineQuestionsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	w, tab := newWorld(t), webtest.Browser(t, 1080, 1920)
	for look, want := range map[string][3]string{
		"zh-CN": {"不要自己补打", "您想问的是不是这些", "不要自己用布洛芬"},
		"en":    {"不要自己补打", "Is it one of these?", "do not use 布洛芬"},
	} {
		for _, b := range []*browser{
			w.browse(webtest.Window(t, tab, 1080, 1920), care.Kiosk, w.old, look),
			w.browse(webtest.Window(t, tab, 390, 900), care.Phone, w.young, look),
		} {
			b.open("/advice").ask("胰岛素忘了打，能不能补打", want[0]).judge()
			b.open("/advice").ask("吃华法林能不能出远门", want[1]).run(`document.querySelector('#other-doses summary').click()`).judge()
			b.open("/advice").ask("吃着降压药过年喝两口行不", want[1]).judge().press("[name=chosen]", "吃降压药不要喝酒").judge()
			b.open("/advice").ask("有胃溃疡，布洛芬怎么吃", want[2]).judge()
		}
	}
}

func TestStaffPagesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	w, tab := newWorld(t), webtest.Browser(t, 1366, 1100)
	w.enableModel()
	b := w.browse(tab, care.Portal, author, "zh-CN").open("/advice/library").judge()
	b.fill("#f-q-list", "伤风").press("form button", "感冒了怎么照顾自己").press("[href$='/cold']", "未经审核")
	b.press("[href*=editor]", "关键词").judge().fill("#f-summary", "").press("button[value=true]", "必须填写")
	b.fill("#f-summary", "本县的说法。").press("button[value=true]", "等待另一位")
	sample, err := os.ReadFile("knowledge/testdata/articles.csv")
	if err != nil {
		t.Fatal(err)
	}
	const choose = `const d = new DataTransfer(); d.items.add(new File([%q], 'a.csv')); document.querySelector('#f-file').files = d.files`
	b.open("/advice/upload").run(choose, strings.Replace(string(sample), "常见不舒服", "x", 1)).press("form button", "C2")
	b.run(choose, sample).press("form button", "2 篇已提交审核").judge()
	b = w.browse(tab, care.Portal, reviewer, "en").open("/advice/manage/cold").judge()
	b.press("button[value=true]", "Reviewed and published")
	b.open("/advice/manage/fever").press("button[value=true]", "Reviewed and published")

	w.ask(w.old, "胸口好痛")
	b = w.browse(tab, care.Desk, doctor, "zh-CN").open("/advice/person/p1").press("[href*=inquiry]", "按急症处理").judge()
	b.fill("textarea", "已送县医院").press("[action$=reply] button", "健康咨询")
	b.open("/advice/person/p1").fill("textarea", "咳嗽三周").press("form button", "正在等 AI")
	w.generate(w.station.Do(doctor, "advice.suggest", Suggest{about(w.old), "咳嗽四周"}).About.ID, "建议查胸片。")
	b.open("/advice/person/p1").judge().press("button[value=true]", "已采纳").press("[href*=inquiry]", "已送县医院")
}
