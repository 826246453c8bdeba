package web_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// countBlocked counts the deletions of a database that an open connection blocks.
const countBlocked = `window.blocked = 0;
	const deleteDatabase = indexedDB.deleteDatabase.bind(indexedDB);
	indexedDB.deleteDatabase = (name) => Object.assign(deleteDatabase(name), {onblocked: () => { window.blocked++; }});`

// Chromium neither freezes nor discards a tab that a test controls, so this checks the two conditions that
// chrome://discards lists as its reasons to spare a tab.
func TestHiddenDeskTabsStayAwakeWithoutLocks(t *testing.T) {
	browser, world := lanBrowser(t), caretest.New(t, serviceregistry.Services()...)
	var l *line
	sites := pagetest.Sites{Services: serviceregistry.Services(), Station: world.Station("v01"), Now: world.Now}
	sites.Mount = func(h *web.Host) { l = newLine(t, h) }
	front := sites.Serve(t, browser, pagetest.On(care.Desk, screen.Chinese), caretest.Staff("n01", care.Doctor)).Tab
	webtest.Open(t, front, l.url+"/test-sign-in")
	if webtest.Eval[bool](t, front, "'locks' in navigator") {
		t.Fatal("the desk has locks")
	}
	tabs := []webtest.Tab{backgroundTab(t, front), backgroundTab(t, front)}
	for _, tab := range tabs {
		beforeLoad(t, tab, countBlocked+stopHiddenTimers)
	}
	load(t, l.url+"/", tabs...)

	t.Run("each blocks a database request", func(t *testing.T) {
		for _, tab := range tabs {
			awaitParsed(t, tab, "blocked === 1")
		}
	})
	t.Run("the title keeps changing", func(t *testing.T) {
		const marked = `document.title.endsWith('\u200b')`
		for _, condition := range []string{marked, "!" + marked, marked} {
			awaitParsed(t, tabs[0], condition)
		}
	})
	t.Run("no database is left", func(t *testing.T) {
		load(t, l.url+screen.Page{}.Asset("pinyin-LICENSE.txt"), append(tabs, front)...)
		eventually(t, "no database", func() bool {
			return webtest.Eval[int](t, front, "indexedDB.databases().then((all) => all.length)") == 0
		})
	})
}
