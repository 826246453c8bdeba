package visit_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func TestPagesBesideTheChartInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 768)}
	c := newClinic(t)
	c.busy()
	u.sitAt(c, care.Desk, doctor)
	for _, lang := range []string{"", "-en"} {
		u.open(chartPath)
		u.click("#chart-more summary")
		u.inspect("chart-more" + lang)
		for _, tab := range []string{"registration", "consents", "endings"} {
			u.follow(`.tabs [href$="/` + tab + `"]`)
			u.inspect(tab + lang)
		}
		u.follow(`[name=lang]`)
	}
}

func TestTheDraftBannerNamesThePatientInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 768)}
	u.sitAt(newClinic(t), care.Desk, doctor)
	u.open(newVisit)
	u.click(`[name=illness]`)
	u.keys("cough")
	u.until(`((e) => e.innerText == e.dataset.saved)(document.querySelector('[data-draft-status]'))`)
	u.open("/")
	shows(t, u.text("[data-draft]"), "王样例", "门诊接诊")
	u.inspect("draft-banner")
}

// brokenWords lists the Latin words of texts and placeholders that are split over two lines.
const brokenWords = `{
	const broken = [], nodes = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
	while (nodes.nextNode()) {
		const node = nodes.currentNode;
		if (!node.parentElement.checkVisibility() || node.parentElement.clientWidth == 1) continue;
		for (const word of node.data.matchAll(/[A-Za-z]{2,}/g)) {
			const range = new Range();
			range.setStart(node, word.index);
			range.setEnd(node, word.index + word[0].length);
			if (new Set([...range.getClientRects()].map((r) => r.top)).size > 1) broken.push(word[0]);
		}
	}
	for (const box of document.querySelectorAll('main textarea[placeholder]')) {
		const pen = new OffscreenCanvas(1, 1).getContext('2d'), style = getComputedStyle(box);
		pen.font = getComputedStyle(box, '::placeholder').fontSize + ' ' + style.fontFamily;
		const room = box.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
		if (box.checkVisibility()) broken.push(...(box.placeholder.match(/[A-Za-z]+/g) ?? []).filter((w) => pen.measureText(w).width > room));
	}
	broken
}`

func TestTheEnglishVisitPageBreaksNoWordInBrowser(t *testing.T) {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 768)}
	c := newClinic(t)
	c.busy()
	note, err := c.write("diagnosis=感冒" + line(1, amlodipine, 5, 7))
	c.must(err)
	u.sitAt(c, care.Desk, doctor)
	u.open(chartPath)
	u.follow(`[name=lang]`)
	for name, path := range map[string]string{"new": newVisit, "saved": "/visit/note/" + string(note)} {
		u.open(path)
		for _, width := range []int64{911, 1093, 1280, 1920, 1366} {
			c.must(chromedp.Do(u.tab, chromedp.EmulateViewport(width, 768)))
			if broken := webtest.Eval[[]string](t, u.tab, brokenWords); len(broken) > 0 {
				t.Errorf("the %s visit at %d px breaks %q", name, width, broken)
			}
		}
		u.inspect("words-" + name)
	}
}
