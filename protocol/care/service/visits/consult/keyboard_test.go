package consult_test

import (
	"context"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/aloud"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// textVoice puts the words in place of a WAV file's samples, so that a test can read what a page plays.
type textVoice struct{}

func (textVoice) Speech(*screen.Chrome) screen.Speech { return screen.Speech{Talk: true} }
func (textVoice) Forget()                             {}

func (textVoice) Say(_ context.Context, parts []aloud.Part, _ screen.Voice) ([]byte, error) {
	var text []byte
	for _, p := range parts {
		text = append(text, p.Text...)
	}
	text = append(text, make([]byte, len(text)%2)...)
	wav := binary.LittleEndian.AppendUint32([]byte("RIFF"), uint32(36+len(text)))
	wav = append(wav, "WAVEfmt \x10\x00\x00\x00\x01\x00\x01\x00\x80\x3e\x00\x00\x00\x7d\x00\x00\x02\x00\x10\x00data"...)
	return append(binary.LittleEndian.AppendUint32(wav, uint32(len(text))), text...), nil
}

// typist has only Tab and Enter, and knows of a page only what it says aloud.
type typist struct {
	*pagetest.Browser
	heard string
}

func (b *typist) key(key string) {
	b.T.Helper()
	if err := chromedp.Do(b.Tab, chromedp.KeyEvent(key)); err != nil {
		b.T.Fatal(err)
	}
}

// press tabs to a control, whose focus ring must be in view, and waits for the page that Enter opens.
func (b *typist) press(control string) {
	b.T.Helper()
	const (
		maxTabs = 40
		focused = `document.activeElement.matches('a,button') && document.activeElement.innerText.includes(%q)`
		inView  = `((e, r = e.getBoundingClientRect()) => getComputedStyle(e).outlineStyle !== 'none' &&
			e.contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2)))(document.activeElement)`
	)
	for tabs := 0; !webtest.Eval[bool](b.T, b.Tab, fmt.Sprintf(focused, control)); tabs++ {
		if tabs == maxTabs {
			b.T.Fatalf("Tab does not reach %s in: %s", control, b.Text())
		}
		b.key(kb.Tab)
	}
	if !webtest.Eval[bool](b.T, b.Tab, inView) {
		b.T.Errorf("the focus on %s cannot be seen", control)
	}
	webtest.Eval[bool](b.T, b.Tab, "window.left = true")
	b.key(kb.Enter)
	b.Await("!window.left && document.readyState === 'complete'")
}

// choose presses a control that the page has named aloud, and listens to the next page.
func (b *typist) choose(control, page string, says ...string) {
	b.T.Helper()
	if !strings.Contains(b.heard, control) {
		b.T.Errorf("%s was not offered aloud: %s", control, b.heard)
	}
	b.press(control)
	b.hears(page, says...)
}

func (b *typist) hears(page string, says ...string) {
	b.T.Helper()
	b.heard = webtest.Eval[string](b.T, b.Tab, `fetch(document.querySelector('#voice audio[autoplay]').src)
		.then((r) => r.text()).then((s) => s.replace(/[^\p{L}\p{N}\p{P} ]/gu, ''))`)
	for _, words := range says {
		if !strings.Contains(b.heard, words) {
			b.T.Errorf("%s does not say %q: %s", page, words, b.heard)
		}
	}
	b.Check(page, "", "")
}

func (r *regular) sites() pagetest.Sites {
	return pagetest.Sites{Services: serviceregistry.Services(), Station: r.station, County: r.county, Now: r.Now, Blobs: &testBlobs}
}

func TestBookPayAndReadByKeyboardAndSpeech(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	for name, display := range map[string]pagetest.Display{"portrait": pagetest.ElderKiosk(), "landscape": pagetest.WideElderKiosk()} {
		t.Run(name, func(t *testing.T) {
			r := newRegular(t)
			r.county.Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{
				Person: patient.ID, Name: string(patient.ID), Content: diagnosticreport.Content{
					Source: "c1", Issuer: "示范县人民医院", Number: "k1", Category: diagnosticreport.Exam, Service: "GLU", Title: "空腹血糖",
					Issued: r.Now(), Status: diagnosticreport.Final, Reviewer: "r1",
					Items: []diagnosticreport.Item{{Code: "GLU", Name: "葡萄糖", Value: "6.8", Unit: "mmol/L", Range: "3.9-6.1"}},
				},
			})
			r.Settle()
			sites := r.sites()
			sites.Voice, display.Equipped = textVoice{}, true
			b := &typist{Browser: sites.Serve(t, browser, display, patient)}
			r.station.Cut()

			b.hears("home", "请缴药费，再取药")
			b.choose("预约挂号", "booking")
			b.choose("再约 曾内科", "offer", "挂号费", "就诊时间", "曾内科", "示范县人民医院")
			b.choose("确认预约", "booked", "预约成功", "尾号", "待缴费")
			b.choose("去缴费", "payment", "请选择支付方式", "现金")
			b.choose("微信", "paying", "正在联系支付平台")
			b.press("首页")
			b.hears("home-again")
			b.choose("看报告", "reports", "未看")
			b.choose("空腹血糖", "report", "要留意", "葡萄糖", "偏高")
		})
	}
}

func TestModesAreOneTapFromEveryFirstScreen(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	r := newRegular(t)
	visitor := care.Actor{Role: care.Visitor}
	for name, c := range map[string]struct {
		channel care.Channel
		who     care.Actor
	}{
		"kiosk": {care.Kiosk, visitor}, "kiosk-signed-in": {care.Kiosk, patient},
		"phone": {care.Phone, visitor}, "phone-signed-in": {care.Phone, patient},
		"desk": {care.Desk, villageDoctor}, "portal": {care.Portal, doctor},
	} {
		t.Run(name, func(t *testing.T) {
			d := pagetest.On(c.channel, screen.Chinese)
			d.Switched = true
			b := r.sites().Serve(t, browser, d, c.who)
			for _, want := range []bool{true, false} {
				for _, mode := range []string{"elder", "contrast"} {
					key := "[name=" + mode + "]"
					if !webtest.Eval[bool](t, b.Tab, fmt.Sprintf("document.querySelector(%q).checkVisibility()", key)) {
						t.Errorf("the switch for %s is hidden", mode)
					}
					if b.Press(key); b.Has(":root."+mode) != want {
						t.Errorf("after one tap, %s is not %t", mode, want)
					}
				}
				webtest.Clean(t, b.Tab)
			}
		})
	}
}
