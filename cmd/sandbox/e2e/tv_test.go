package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"xiangyi/protocol/host/web/webtest"
)

var remoteKeys = map[rune]string{
	'←': kb.ArrowLeft, '→': kb.ArrowRight, '↑': kb.ArrowUp, '↓': kb.ArrowDown, '⏎': kb.Enter, '⌫': kb.Backspace,
}

// videoPaused holds once the player has left the full screen. Waiting for 播放 is not enough, since 暂停播放 contains it.
const videoPaused = `document.querySelector('video').paused && !document.querySelector('.playing')`

// remote presses keys, and waits until the focus is on a control with these words.
func (b *tab) remote(t *testing.T, keys, focused string) {
	t.Helper()
	for _, key := range keys {
		if err := chromedp.Do(b.ctx, chromedp.KeyEvent(remoteKeys[key])); err != nil {
			t.Fatal(err)
		}
	}
	b.waitFor(t, `document.readyState === 'complete' && document.activeElement.matches('a,button')
		&& document.activeElement.innerText.includes(`+quote(focused)+`)`)
}

func (h *lectureHall) television(t *testing.T) {
	tv := &tab{ctx: webtest.Window(t, h.kiosk.ctx, 1280, 720), base: base("tv", h.county.Plan.Nodes[0].TV)}
	check := func(name string, words ...string) {
		t.Helper()
		tv.picture(t, "lecture-tv-"+name)
		tv.says(t, words...)
		webtest.Clean(t, tv.ctx)
		if height := see[int](t, tv, "document.documentElement.scrollHeight"); height > 720 {
			t.Errorf("%s is %d px high", name, height)
		}
	}
	tv.open(t, "/")
	check("home", "减盐")
	tv.waitFor(t, `document.images.length >= 3 && Array.from(document.images).every(i => i.naturalWidth > 0)`)
	tv.open(t, "/advice/topics")
	tv.remote(t, "⏎", "")
	tv.waitFor(t, `location.pathname.startsWith('/advice/topic/')`)
	check("articles")
	tv.remote(t, "⏎", "返回")
	tv.says(t, "什么时候要看医生")
	tv.picture(t, "lecture-tv-article")
	webtest.Clean(t, tv.ctx)
	tv.remote(t, "↓", "返回")
	tv.waitFor(t, `scrollY > 300`)
	tv.remote(t, "⌫", "")
	tv.waitFor(t, `location.pathname.startsWith('/advice/topic/')`)
	tv.open(t, "/")
	tv.remote(t, "↓↓→→→", "日常保健")
	tv.remote(t, "⏎", "老人在家防跌倒")
	tv.remote(t, "⏎", "暂停")
	tv.playsVideo(t)
	tv.remote(t, "→→⏎", "进 10 秒")
	tv.waitFor(t, `(v => v.played.length === 2)(document.querySelector('video'))`)
	check("playing")
	tv.remote(t, "←←⏎", "播放")
	tv.waitFor(t, videoPaused)
	check("watch", "未经医生审核")
	tv.remote(t, "⌫", "老人在家防跌倒")
	tv.remote(t, "⌫", "日常保健")

	tv.remote(t, "←←←⏎", "减盐")
	tv.remote(t, "⏎", "暂停")
	tv.remote(t, "⏎", "播放")
	tv.waitFor(t, videoPaused)
	tv.remote(t, "→→→⏎", "返回")
	check("discussion", "要一起减")
	tv.remote(t, "⌫", "播放")
	tv.remote(t, "⏎", "暂停")
	tv.playsVideo(t)
	tv.finishVideo(t)
	tv.remote(t, "", "考考自己")
	tv.remote(t, "⏎", "五克")
	tv.remote(t, "⏎", "给讲座打分")
	check("answer", "答对了")
	tv.remote(t, "⏎", "5 分")
	check("rating")
	tv.remote(t, "⏎", "看别的讲座")
	tv.remote(t, "⏎", "减盐")
	tv.remote(t, "↓↓←←←↓→", "English")
	tv.remote(t, "⏎", "")
	tv.waitFor(t, `document.documentElement.lang === 'en'`)
	check("english", "Health lectures")
}
