package phonetest

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// bridge stands in for WeChat's. Like that, it arrives after the page, and passes the request to the payment sheet.
const bridge = `addEventListener('load', () => {
	window.WeixinJSBridge = {invoke(name, request, done) {
		if (name !== 'getBrandWCPayRequest') return done({err_msg: 'system:function_not_exist'});
		if (sessionStorage.cancel) return done({err_msg: 'get_brand_wcpay_request:cancel'});
		fetch('` + pay.BridgePath + `', {method: 'POST', body: JSON.stringify(request)}).then((r) => r.json()).then(done);
	}};
	document.dispatchEvent(new Event('WeixinJSBridgeReady'));
});`

func inWeChat(t *testing.T) (*phone, webtest.Tab) {
	tab := webtest.Browser(t, width, height)
	webtest.AsWeChat(t, tab, bridge)
	return &phone{county: newCounty(t), Engine: webtest.Chromium{Tab: tab}}, tab
}

func (c *county) pages() pagetest.Sites {
	return pagetest.Sites{Services: serviceregistry.Services(), Station: c.station, County: c.centre, Now: c.Now,
		Names: []string{"李样本", "王样例", "王*例", "曾内科", "血常规"}}
}

func TestSonRenewsForHisMother(t *testing.T) {
	p, tab := inWeChat(t)
	p.station.Cut()
	kiosk := p.pages().Serve(t, tab, pagetest.ElderKiosk(), p.mother.Actor)
	kiosk.Open("/identity/me/helper?relation=20&errands=booking,results,consult&lasts=season")
	kiosk.Check("terms", "显示二维码", "")
	kiosk.Press(`[action="/do/identity.invite"] button`)
	kiosk.Check("code", "扫码", "")
	link := webtest.Eval[string](t, kiosk.Tab, `document.querySelector('img[data-link]').dataset.link`)

	p.open(strings.TrimPrefix(link, p.origin))
	p.signIn(p.son)
	p.says("还没有传到县里")
	p.station.Restore()
	p.Settle()
	p.says("想请您代办")
	p.judge("invited")
	p.tap("同意代办")
	p.Settle()
	kiosk.Await(`!!document.querySelector('[name=confirmed]')`)
	kiosk.Check("confirm", "李样本", "")
	english := p.pages().Serve(t, webtest.Browser(t, width, height), pagetest.On(care.Phone, screen.English), p.mother.Actor)
	english.Press(`a.todo[href^="/identity/me/invitation/"]`)
	english.Check("confirm", "", "Is this your relative?")
	kiosk.Press("[name=confirmed]")
	p.Settle()
	p.pages().Serve(t, english.Tab, pagetest.ElderKiosk(), p.son.Actor).Check("family", "替 王样例 办", "")
	p.pages().Serve(t, english.Tab, english.Display, p.son.Actor).Check("family", "", "Renew their medicine")

	p.open("/")
	p.says("有新报告")
	p.judge("family-home")
	p.renew()
	if p.taps > 2 {
		t.Errorf("the renewal takes %d taps to the payment page, want at most 2", p.taps)
	}
	p.lacks(`value="alipay"`, `value="unionpay"`)
	p.judge("methods")

	p.value(`sessionStorage.cancel = 1`)
	p.tap("微信支付")
	p.says("再付一次")
	p.judge("cancelled")
	p.value(`sessionStorage.removeItem('cancel')`)
	p.tap("再付一次")
	p.says("缴费成功")
	p.Settle()

	p.open("/consult/mine")
	p.tap("复诊续方")
	id := p.value(`location.pathname.split('/').pop()`)
	accepting := doctor
	accepting.Assurance = care.Anew
	p.do(p.centre, accepting, "consult.accept", form{"case": id})
	portal := p.pages().Serve(t, tab, pagetest.On(care.Portal, screen.Chinese), doctor)
	portal.Open("/consult/case/" + id)
	portal.Press(`[action="/do/consult.presence"] button`)
	portal.Check("relative", "家人代办 李样本 · 儿子", "")
	p.open("/consult/case/" + id)
	p.says("请本人在自助机或手机上自己登录")
	p.judge("presence")
	p.Settle()
	kiosk.Open("/consult/case/" + id)
	kiosk.Press("#relative button")
	p.Settle()
	p.until(`!document.getElementById('relative')`)
}

func TestReportOpensInsideWeChat(t *testing.T) {
	p, _ := inWeChat(t)
	p.open("/report/r1")
	p.tap("微信登录")
	p.signIn(p.mother)
	p.tap("保存电子报告")
	p.says("血红蛋白")
	p.judge("paper")
	p.value(`fetch(document.querySelector('main a[href$="?pdf"]').href).then((r) => { document.body.dataset.file = r.url; })`)
	p.until(`document.body.dataset.file`)
	address := p.value(`document.body.dataset.file`)
	// The program to which WeChat hands a download has no cookies.
	isPDF := func(address string) bool {
		resp, err := http.Get(address)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		if err != nil || len(resp.Cookies()) > 0 {
			t.Fatalf("error %v, cookies %v", err, resp.Cookies())
		}
		return strings.HasPrefix(string(body), "%PDF-")
	}
	if !isPDF(address) || isPDF(address[:len(address)-8]+"AAAAAAAA") {
		t.Error("want the PDF from its own address, and from no other")
	}
	p.tap("退出")
	if isPDF(address) {
		t.Error("the address outlives the session")
	}
}

func TestJourneysInEveryEngine(t *testing.T) {
	for name, start := range map[string]func(testing.TB, int, int) webtest.Engine{
		"Chromium": func(t testing.TB, w, h int) webtest.Engine {
			return webtest.Chromium{Tab: webtest.Browser(t, w, h, webtest.Seeing)}
		},
		"Firefox": webtest.Firefox,
		"WebKit":  webtest.WebKit,
	} {
		t.Run(name, func(t *testing.T) {
			engine := start(t, width, height)
			p := &phone{county: newCounty(t), Engine: engine}
			p.entrust()
			p.open("/identity/signin")
			t.Log(p.value(`navigator.userAgent + ', ' + innerWidth + ' px'`))
			p.lacks("/identity/wechat")
			p.signIn(p.son)
			p.renewAndPay()
			p.open("/report")
			p.tap("血常规")
			p.says("108")
			p.book()
			p.ask(name != "WebKit") // its driver offers no microphone
		})
	}
}

func (p *phone) renewAndPay() {
	p.renew()
	p.says("支付宝")
	p.tap("微信支付")
	p.until(`location.pathname.startsWith('/cashier/')`)
	cashier := p.value("location.href")
	if err := pay.Confirm(p.t.Context(), cashier); err != nil {
		p.t.Fatal(err)
	}
	p.open("/consult/mine")
	p.tap("复诊续方")
	p.until(`!document.body.innerText.includes('缴费后')`)
}

func (p *phone) book() {
	p.open("/appointment/session/" + string(p.session))
	p.tap("8:10")
	p.submit("/do/appointment.book")
	p.until(`location.pathname.startsWith('/appointment/done/')`)
}

// ask writes a question that survives a reload and a refusal, and is gone once it was sent.
func (p *phone) ask(speaks bool) {
	const text, form = "最近睡不好，想问问", "/consult/ask/d1"
	holds := func(want string) {
		p.t.Helper()
		p.until(fmt.Sprintf(`document.querySelector('main textarea[name=text]').value === %q`, want))
	}
	p.open(form)
	p.write("text", text)
	p.open("/")
	p.open(form)
	holds(text)
	p.says("上次没写完的还在")
	p.judge("draft")
	if speaks {
		p.tap("按一下，说话")
		p.says("正在录音")
		time.Sleep(time.Second)
		p.tap("说完了")
		p.says("录好了")
	}
	if accept := p.value(`document.querySelector('[name=photo]').accept`); accept != "image/*" {
		p.t.Errorf("the photo field accepts %q, for which WeChat offers no camera", accept)
	}
	for p.value(`document.querySelector('[name=agreed]').getClientRects().length`) == "0" {
		p.tap("下一步")
	}
	p.tap("同意须知")
	p.says("有没有下面的情况")
	p.open(form)
	holds("")
	p.open("/consult/mine")
	p.tap("图文问诊")
	p.says(text)
	if speaks {
		p.value(`fetch(document.querySelector('main audio').src).then(async (r) => {
			const sound = await new OfflineAudioContext(1, 1, 8000).decodeAudioData(await r.arrayBuffer());
			document.body.dataset.voice = r.headers.get('content-type') + ' ' + (sound.duration > 0.5 && sound.getChannelData(0).some((s) => s > 0.02));
		})`)
		p.until(`document.body.dataset.voice === 'audio/wav true'`)
	}

	p.write("text", text)
	p.tap("退出")
	if kept := p.value(`localStorage.getItem('xiangyi-drafts')`); strings.Contains(kept, text) {
		p.t.Errorf("after sign-out the phone keeps %s", kept)
	}
}
