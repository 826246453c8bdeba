package mobile_test

import (
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/mobile"
	"xiangyi/cloud/mobile/wechat"
	"xiangyi/cloud/mobile/wechat/wechattest"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

func TestCodeSignInNeedsCodeProofAndBrowser(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	p, other := c.phone(), c.phone()
	p.post(identity.CodePath, "phone", "1380").says("11 位数字").says(`value="1380"`)
	code := p.askCode("+86 １３８ 0000 0001")
	p.post(identity.CodePath, "phone", c.mother.phone).at("/identity/signin/code")
	if n, _ := c.codes(); n != 1 {
		t.Fatalf("a double tap sent %d codes", n)
	}
	other.post(identity.CodePath, "phone", c.mother.phone).says("秒后再试")
	other.enter(code, c.mother.proof()).says("已经失效")
	p.enter(code, c.son.proof()).says("不对")
	p.enter("abcdef", c.mother.proof()).says("不对")
	before := p.enter(code, "").says("例如 102X").Request.Header.Get("Cookie")
	p.isSignedOut()
	p.enter(code, c.mother.proof()).at("/identity/me").says(c.mother.name)

	other.header.Set("Cookie", before)
	other.enter(code, c.mother.proof()).says("已经失效")
	c.Advance(29 * time.Minute)
	p.get("/identity/me").at("/identity/me")
	c.Advance(31 * time.Minute)
	p.isSignedOut()
}

func TestCodeLimits(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	p := c.phone()
	if code := p.askCode("13900000000"); code != "" {
		t.Fatal("an unregistered number got a code")
	}
	code := p.askCode(c.son.phone)
	for range 5 {
		p.enter(code, "0000").says("不对")
	}
	p.enter(code, c.son.proof()).says("已经失效")
	code = p.askCode(c.son.phone)
	c.Advance(5 * time.Minute)
	p.enter(code, c.son.proof()).says("已经失效")
	for range 4 {
		p.askCode(c.son.phone)
	}
	c.Advance(time.Hour)
	p.post(identity.CodePath, "phone", c.son.phone).says("次数太多")
}

func TestPasswordSignInAndLockout(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	c.phone().signIn(c.son).post("/do/identity.set-pin", "person", string(c.son.ID),
		"secret.text", "739251", "secret.again", "739251", "next", "/identity/me").at("/identity/me")
	c.Advance(time.Minute)
	try := func(pin string) page {
		return c.phone().post(identity.EnterPath, "phone", c.son.phone, "pin", pin, "back", "//elsewhere.example")
	}
	try("739251").at("/").says("李*")
	for range 4 {
		try("000000").says("手机号或密码不对")
	}
	try("000000")
	try("739251").says("输错次数太多")
}

func TestProxyIsHeldToTheErrand(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	p := c.phone().signIn(c.son)
	p.post(identity.ActForPath, "ward", string(c.mother.ID)).says("not-guardian")
	c.County().MayActFor(c.son.ID, c.mother.ID, care.ErrandBooking)
	home := p.post(identity.ActForPath, "ward", string(c.mother.ID)).at("/").says("替 王样例 办")
	if strings.Contains(home.html, `href="/report"`) {
		t.Error("the home page offers reports")
	}
	p.get("/appointment/mine").at("/appointment/mine")
	p.get("/report").says("not-asked")
	p.post(identity.ActForPath, "back", "/report").at("/report")
}

func TestWeChatSignsInOnlyWhileLinked(t *testing.T) {
	simulator := httptest.NewServer(&wechattest.Simulator{AppID: "wx1", Secret: "s", Origin: origin})
	defer simulator.Close()
	c := newCounty(t, mobile.Options{WeChat: &wechat.Client{AppID: "wx1", Secret: "s", Open: simulator.URL, API: simulator.URL}})
	p := c.phone()
	for _, unlink := range []func(){
		func() { c.setPhone(&c.son, "13800000003") },
		func() { c.station.Do(c.son.Actor, "identity.revoke-phones", care.AboutPerson{Person: c.son.ID}) },
		func() { c.Advance(181 * 24 * time.Hour) },
	} {
		p.get("/identity/wechat").at("/identity/signin").says("还没有绑定")
		p.signIn(c.son).post("/leave")
		p.isSignedOut()
		callback := p.get("/identity/wechat?back=/report").at("/report").Request.Response.Request.URL.RequestURI()
		p.get(callback).at("/")
		other := c.phone()
		other.get("/identity/wechat").says("还没有绑定")
		other.get(callback).says("没有成功")
		p.post("/leave")
		unlink()
		c.Settle()
	}
	p.get("/identity/wechat").says("还没有绑定")
}

func TestRevocationEndsOtherPhones(t *testing.T) {
	c := newCounty(t, mobile.Options{})
	lost, own := c.phone().signIn(c.son), c.phone().signIn(c.son)
	own.post("/do/identity.revoke-phones", "person", string(c.son.ID), "next", "/report").at("/report")
	lost.get("/report").says("signed-out")
	lost.isSignedOut()

	c.Settle()
	c.station.Cut()
	c.station.Do(c.son.Actor, "identity.revoke-phones", care.AboutPerson{Person: c.son.ID})
	c.station.Restore()
	c.Settle()
	own.get("/report").says("signed-out")
}
