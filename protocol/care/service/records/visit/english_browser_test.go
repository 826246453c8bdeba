package visit_test

import (
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

// cutOff lists the hints that are wider than their one-line field, and the column titles with a word that is wider than its column.
const cutOff = `{
	const pen = document.createElement('canvas').getContext('2d');
	const fits = (e, text, part) => {
		const box = getComputedStyle(e), letters = getComputedStyle(e, part);
		pen.font = [letters.fontWeight, letters.fontSize, letters.fontFamily].join(' ');
		return pen.measureText(text).width <= e.clientWidth - parseFloat(box.paddingLeft) - parseFloat(box.paddingRight) + 1;
	};
	const shown = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility() && e.clientWidth);
	[
		...shown('main input[placeholder]').filter((e) => !fits(e, e.placeholder, '::placeholder')).map((e) => e.placeholder),
		...shown('.visit-heads > span, main th').filter((e) => !e.innerText.split(' ').every((word) => fits(e, word))).map((e) => e.innerText),
	]
}`

func TestTheEnglishVisitFormCutsNothingOffInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.open("/visit/new/p1")
	d.follow(`[name=lang]`)
	d.pick("rx.1.medicine", "axs")
	check := func(name string) {
		d.inspect(name)
		if cut := webtest.Eval[[]string](t, d.tab, cutOff); len(cut) > 0 {
			t.Errorf("%s cuts off %q", name, cut)
		}
	}
	check("medicines-en")
	d.click("#order-bags-tab")
	d.pick("rx.bag1.1.medicine", "氯化钠")
	check("bags-en")
	for _, tab := range []string{"herbs", "treatments"} {
		d.click("#order-" + tab + "-tab")
		check(tab + "-en")
	}
	d.open("/visit/note/" + string(d.reviewed(twoPacks)))
	check("saved-en")
}
