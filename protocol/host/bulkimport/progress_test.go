package bulkimport_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func TestImportAndExportShowProgressInABrowser(t *testing.T) {
	tab := webtest.Browser(t, 1366, 900)
	o := open(t, care.Actor{ID: "v11", Role: care.Doctor, Assurance: 2})
	target, err := url.Parse(o.url)
	if err != nil {
		t.Fatal(err)
	}
	// The proxy holds the import's answer back until the page has reported a full bar.
	shown := make(chan string, 100)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.ModifyResponse = func(r *http.Response) error {
		if strings.HasSuffix(r.Request.URL.Path, "/run") {
			for text := ""; !strings.Contains(text, "2 / 2") && r.Request.Context().Err() == nil; {
				select {
				case text = <-shown:
				case <-r.Request.Context().Done():
				}
			}
		}
		return nil
	}
	mux := http.NewServeMux()
	mux.Handle("/", proxy)
	mux.HandleFunc("/shown", func(_ http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		shown <- string(text)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	await := func(selector string) {
		t.Helper()
		ctx, cancel := context.WithTimeout(tab, time.Minute)
		defer cancel()
		if err := chromedp.Do(ctx, chromedp.WaitReady(selector)); err != nil {
			t.Fatalf("%s: %v", selector, err)
		}
	}
	script := func(text string) { t.Helper(); webtest.Eval[bool](t, tab, "{"+text+"}; true") }

	webtest.Open(t, tab, server.URL+"/identity/signin")
	script(`const r = new XMLHttpRequest(); r.open('POST', '/enter', false); r.send()`)
	webtest.Open(t, tab, server.URL+"/roll/residents")
	script(`document.querySelector('main a[download]').click();
		HTMLAnchorElement.prototype.click = function () {
			const bar = document.querySelector('main progress');
			if (bar.value > 1 && bar.value === bar.max) document.body.dataset.saved = this.download;
		}`)
	await(`body[data-saved*="."]`)

	script(`const input = document.querySelector('#f-list'), chosen = new DataTransfer();
		chosen.items.add(new File(['姓名,身份证号\n示例甲,` + number(1) + `\n示例乙,` + number(2) + `\n'], 'a.csv'));
		input.files = chosen.files; input.form.requestSubmit()`)
	await(`body:has(form[data-progress]) script[data-working]`)
	script(`const form = document.querySelector('form[data-progress]');
		setInterval(() => fetch('/shown', {method: 'POST', body: form.nextSibling.textContent}), 200);
		if (document.readyState === 'complete') form.requestSubmit(); else onload = () => form.requestSubmit()`)
	await(`main .notice.good`)
	if n := o.people(); n != 2 {
		t.Errorf("%d residents are imported", n)
	}
}
