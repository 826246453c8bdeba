package sample

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/control"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

func TestMain(m *testing.M) { countytest.Main(m) }

func check(t *testing.T, errs ...error) {
	t.Helper()
	for _, err := range errs {
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestSampleCountyInAFreshBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a county of processes and a browser")
	}
	bin, err := programs.Tested(t.Context())
	check(t, err)
	c, err := county.Open(county.Options{Dir: t.TempDir(), Bin: bin})
	check(t, err)
	defer c.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	h, err := play(ctx, c, time.Now())
	check(t, append(h.skipped, err)...)
	for _, role := range care.Staff {
		for _, task := range find[care.Task](h, h.county.site, care.KindTask, "for", string(role), "open") {
			if task.Value.Now || h.end.Sub(task.Value.Opened) > todaySpan {
				t.Errorf("the history leaves an alarm for %s: %s", role, task.Value.Words)
			}
		}
	}
	check(t, h.err, c.Populate(h.save), h.close(), c.Start(), c.Seeded(ctx))
	page, err := control.Open(c, slog.New(slog.NewTextHandler(t.Output(), nil)))
	check(t, err)
	defer page.Close()

	tab := webtest.Browser(t, 1366, 768)
	follow := func(href string) {
		t.Helper()
		link := fmt.Sprintf(`main a[href*=%q]`, href)
		wait, cancel := context.WithTimeout(tab, time.Minute)
		defer cancel()
		check(t, chromedp.Run(wait, chromedp.WaitReady(link, chromedp.ByQuery)))
		webtest.Open(t, tab, webtest.Eval[string](t, tab, fmt.Sprintf(`document.querySelector(%q).href`, link)))
	}
	for _, step := range []struct{ login, links, secret string }{
		{"county1", "/consult/workbench /consult/case/", county.PIN},
		{"pharmacist1", "/prescription/queue /prescription/sheet/ /signature/of/", county.SigningPassword},
	} {
		webtest.Open(t, tab, "http://"+string(c.Plan.Control))
		webtest.Clean(t, tab)
		follow(step.login + ".localhost")
		for href := range strings.FieldsSeq(step.links) {
			follow(href)
		}
		const field = `main input[type=password]`
		submit := fmt.Sprintf(`{const f = document.querySelector(%q); f.value = %q; f.form.requestSubmit()}`, field, step.secret)
		_, err := chromedp.RunResponse(tab, chromedp.Evaluate(submit, nil))
		check(t, err)
		if webtest.Eval[bool](t, tab, `!!document.querySelector('.errors, `+field+`')`) {
			t.Errorf("%s is refused: %s", step.login, webtest.Eval[string](t, tab, `document.body.innerText`))
		}
	}
}
