package contracts

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/pay"
)

// testChannel has a generated client use every operation as the sample host app. Between its two runs, the resident
// pays on the page that the interface named.
func testChannel(t *testing.T, d *demo) {
	tap := &httpTap{}
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: string(d.Plan.Nodes[0].Phone)})
	proxy.Transport = tap
	server := httptest.NewServer(proxy)
	defer server.Close()

	dir := t.TempDir()
	_, err := output(command(t, "openapi-python-client", "generate", "--path", channelContract, "--meta", "none",
		"--config", "testdata/generator.yaml", "--fail-on-warning", "--output-path", filepath.Join(dir, "xiangyi_channel")))
	check(t, err)
	var got struct {
		ID, Repeated, Page, Paid, Cancelled, Refusal, Report string
		DueFen, PaidFen, Results                             int
		PDF                                                  bool
	}
	run := func(args ...string) {
		script := command(t, "python3", append([]string{"testdata/channel.py", server.URL, d.jwt(t, "")}, args...)...)
		script.Env = append(script.Env, "PYTHONPATH="+dir)
		out, err := output(script)
		check(t, err)
		check(t, json.Unmarshal(out, &got))
	}
	run()
	d.payOnPhone(t, got.Page)
	run(got.ID)
	t.Logf("the generated client got %+v", got)
	if got.Repeated != got.ID || got.Paid != "paid" || got.DueFen == 0 || got.PaidFen != got.DueFen {
		t.Errorf("want one appointment, paid in full: %+v", got)
	}
	if got.Cancelled != "cancelled" || got.Refusal != "already-cancelled" || got.Results == 0 || !got.PDF {
		t.Errorf("want a cancellation, and a report with results and a PDF: %+v", got)
	}

	booked := tap.await(t, `"status":"booked"`, "cancellable")
	wantConforming(t, channelContract, tap.all(),
		booked.altered(`"booked"`, `"reserved"`),
		booked.altered(`"cancellable"`, `"canCancel"`),
		tap.await(t, "already-cancelled").altered(`"code"`, `"error"`),
	)
}

func (d *demo) jwt(t *testing.T, path string) string {
	app, err := county.HostAppIn(d.Dir)
	check(t, err)
	card := county.Cards()[0]
	jwt, err := app.Sign(card.Name, card.Number, path, time.Now())
	check(t, err)
	return jwt
}

// payOnPhone opens a page as a host app's web view does, and pays with the WeChat Pay simulator.
func (d *demo) payOnPhone(t *testing.T, page string) {
	b, err := formclient.NewBrowser(string(d.Plan.Nodes[0].Phone))
	check(t, err)
	defer b.Close()
	reply, err := b.Post(t.Context(), "/identity/app", url.Values{"token": {d.jwt(t, page)}})
	check(t, err)
	if reply.Status != http.StatusSeeOther {
		t.Fatalf("the sign-in has status %d", reply.Status)
	}
	order, err := b.Open(t.Context(), strings.TrimPrefix(reply.Location, d.Plan.PhoneOrigin()))
	check(t, err)
	f, err := order.FormWith("/do/payment.start", "method", "wechat")
	check(t, err)
	submit(t, b, f, nil)
	_, err = b.Await(bounded(t), page, func(p *formclient.Page) error {
		link, err := p.Link("http")
		if err != nil {
			return err
		}
		return pay.Confirm(t.Context(), link.Href)
	})
	check(t, err)
	_, err = b.AwaitText(bounded(t), page, "缴费成功")
	check(t, err)
}
