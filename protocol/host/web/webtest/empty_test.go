package webtest_test

import (
	"testing"

	"xiangyi/protocol/host/web/webtest"
)

func TestAStretchedBoxCountsAsEmpty(t *testing.T) {
	server, tab := serve(t, gatherPages()), webtest.Browser(t, 1080, 1920)
	webtest.Open(t, tab, server.URL+"/gallery/standard/empty")
	const pxPerMM = 2.71
	webtest.Eval[string](t, tab, `((main) => {
		main.innerHTML = '<button>好</button>';
		return main.firstChild.style.flexGrow = '1';
	})(document.querySelector('main'))`)
	if empty := webtest.Empty(t, tab, pxPerMM); empty < 0.8 {
		t.Errorf("one word on a button as large as the panel leaves %.0f%% empty", 100*empty)
	}
	webtest.Eval[string](t, tab, `document.querySelector('main').innerHTML = '<p>好</p>'.repeat(60)`)
	if empty := webtest.Empty(t, tab, pxPerMM); empty > 0 {
		t.Errorf("a panel full of text leaves %.0f%% empty", 100*empty)
	}
}
