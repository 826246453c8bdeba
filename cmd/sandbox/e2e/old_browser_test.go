package e2e

import (
	"strings"
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

// oldBrowser tries the desk in a browser below the floor, and in one that cannot save a draft.
func oldBrowser(t *testing.T, w *world) {
	skipUnlessSelected(t, "old-browser")
	deskWith := func(t *testing.T, script string) *tab {
		b := &tab{ctx: webtest.Window(t, w.desk.ctx, officeWidth, officeHeight), base: w.desk.base, mm: w.desk.mm}
		webtest.AsWeChat(t, b.ctx, script)
		return b
	}
	t.Run("below the floor", func(t *testing.T) {
		b := deskWith(t, "delete Document.prototype.replaceChildren")
		w.staffOut(t, b)
		if text := see[string](t, b, "document.body.innerText"); !strings.Contains(text, "警报不会响铃") {
			t.Errorf("the page must warn: %s", text)
		}
		b.fill(t, "login", "doctor1")
		b.fill(t, "password", w.county.Password("doctor1"))
		b.say(t, "登录")
		b.says(t, "此浏览器不能响铃和保存草稿，不能登录")
		b.open(t, "/")
		b.at(t, "/identity/signin")
	})
	t.Run("when saving a draft throws", func(t *testing.T) {
		b := deskWith(t, `((send) => { window.fetch = (to, ...rest) => {
			if (to === '/drafts') throw new TypeError();
			return send(to, ...rest);
		}; })(fetch)`)
		w.staffIn(t, b, "doctor1")
		b.open(t, "/record/new/"+w.people[granny])
		b.fill(t, "illness", "咳嗽三天")
		b.until(t, "草稿没有保存成功")
		b.say(t, "退出")
		b.at(t, "/identity/signin")
	})
}
