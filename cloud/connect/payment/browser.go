package payment

import (
	"context"
	"html/template"
	"net"
	"net/http"
	"strings"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// Each path ends in the number of a payment or mandate, which cannot be guessed. The pages show no personal data.
const (
	checkoutPath = "/payment/checkout/"
	bindPath     = "/payment/bind/"
	returnPath   = "/payment/return/"
)

var handOver = template.Must(template.New("").Parse(`<!doctype html>
<html lang="zh-CN"><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<title>乡医缴费</title>
<style>body{font:1.25rem/1.6 sans-serif;margin:1.5rem}button{font:inherit;padding:1rem;width:100%}</style>
<main>{{if .InWeChat}}<h1>请在浏览器里付款</h1><p>点右上角的“…”，选“在浏览器打开”，不用重新登录。付好后回到这里，按返回键看结果。</p>
<p lang="en">Tap “…” at the top right and choose Open in Browser. After paying, come back here and go back a page.</p>
{{else if .Continue}}<h1>微信支付</h1><form action="{{.Continue}}"><button>去付款 <span lang="en">Pay</span></button></form>
{{else}}{{with .Form}}<h1>绑定银行卡</h1><p>请在银联的页面上填写卡号，填好后回到原来的页面。</p>
<p lang="en">Enter your card on UnionPay's page, then go back to where you started.</p>
<form method="post" action="{{.Action}}">
{{range $name, $values := .Fields}}{{range $values}}<input type="hidden" name="{{$name}}" value="{{.}}">{{end}}{{end}}
<button>去银联绑卡 <span lang="en">Continue</span></button></form>
{{else}}<h1>这个链接现在不能用</h1><p>请回到原来的页面查看结果，或换一种支付方式。</p>
<p lang="en">This link cannot be used now. Go back to see the result or to pay another way.</p>{{end}}{{end}}</main></html>`))

// page is the content of handOver. Its zero value says that the link is dead.
type page struct {
	Form     *provider.Form
	InWeChat bool
	Continue string
}

func render(w http.ResponseWriter, status int, content page) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
	w.WriteHeader(status)
	_ = handOver.Execute(w, content) // fails only if the browser has gone
}

func (c *channel) unavailable(w http.ResponseWriter, err error) {
	c.Log.Warn("cannot pass a browser to the provider", "method", c.method, "err", err)
	render(w, http.StatusBadGateway, page{})
}

func (c *channel) checkout(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), callTimeout)
	defer cancel()
	p, err := read(ctx, c.Config, billing.PaymentKind, care.ID(r.PathValue("number")))
	if err != nil || !c.awaitsPayer(&p) {
		render(w, http.StatusGone, page{})
		return
	}
	if strings.Contains(r.UserAgent(), "MicroMessenger") { // WeChat refuses H5 payment in its own browser
		if c.jsapi() == nil {
			render(w, http.StatusOK, page{InWeChat: true})
		} else {
			http.Redirect(w, r, c.ReturnURL+jsapiPath+string(p.Number), http.StatusSeeOther)
		}
		return
	}
	if r.Referer() == "" { // opened from outside: WeChat wants a Referer, which takes a click
		render(w, http.StatusOK, page{Continue: r.URL.Path})
		return
	}
	var checkout provider.Checkout
	order, err := c.orderOf(ctx, &p)
	if err == nil {
		order.ClientIP = clientIP(r)
		checkout, err = c.provider.Create(ctx, order)
	}
	if err != nil {
		c.unavailable(w, err)
		return
	}
	http.Redirect(w, r, checkout.URL, http.StatusSeeOther)
}

// clientIP believes X-Forwarded-For only from a proxy in the county's own network.
func clientIP(r *http.Request) string {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	chain := r.Header.Get("X-Forwarded-For")
	forwarded := net.ParseIP(strings.TrimSpace(chain[strings.LastIndexByte(chain, ',')+1:]))
	if peer := net.ParseIP(host); forwarded != nil && (peer.IsLoopback() || peer.IsPrivate()) {
		return forwarded.String()
	}
	return host
}

func (c *channel) bindCard(w http.ResponseWriter, r *http.Request) {
	m, err := read(r.Context(), c.Config, service.MandateKind, care.ID(r.PathValue("number")))
	if err != nil || m.Method != c.method || !m.Waiting() {
		render(w, http.StatusGone, page{})
		return
	}
	var form provider.Form
	binder, err := capability[provider.CardBinder](c)
	if err == nil {
		form, err = binder.Bind(r.Context(), bindingOf(&m))
	}
	if err != nil {
		c.unavailable(w, err)
		return
	}
	render(w, http.StatusOK, page{Form: &form})
}

// returned leads the browser back to its order. Whatever the request says about the result is ignored.
func (c *Connector) returned(w http.ResponseWriter, r *http.Request) {
	p, err := read(r.Context(), c.config, billing.PaymentKind, care.ID(r.PathValue("number")))
	if err != nil || !p.OnPhone || c.config.ReturnURL == "" {
		render(w, http.StatusGone, page{})
		return
	}
	http.Redirect(w, r, c.config.ReturnURL+billing.OrderPath(p.Order), http.StatusSeeOther)
}
