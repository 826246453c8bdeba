package triage_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestAdviceIsForWhoIsIll(t *testing.T) {
	const headings = `[...document.querySelectorAll("article h2, .advice-notes b")].map(e => e.innerText).join()`
	v := newVillage(t)
	v.openAdvice()
	b := v.serve(t, webtest.Browser(t, 800, 600), pagetest.ElderKiosk(), anna)
	for _, field := range []string{"text", "q"} { // signed in, then as a visitor
		for who, forChild := range map[string]bool{"adult": false, "child": true} {
			b.Open("/advice")
			b.submit(field, map[string]string{"adult": "拉肚子怎么办", "child": "孩子拉肚子怎么办"}[who])
			if field == "text" {
				if who == "adult" {
					b.Press(".patient-line a")
				}
				b.Press(answer("other"))
			}
			b.Press(answer(who))
			for b.Has(answer("no")) {
				b.Press(answer("no"))
			}
			article := webtest.Eval[string](t, b.Tab, headings)
			if got := strings.Contains(article, "孩子") || strings.Contains(article, "儿童"); got != forChild || article == "" {
				t.Errorf("field %s, %s: the advice is %q", field, who, article)
			}
		}
		if field == "text" {
			b.Press("form.leave button")
		}
	}
}
