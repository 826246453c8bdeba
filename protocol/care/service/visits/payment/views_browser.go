package payment

import (
	"slices"

	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
)

// worksIn reports whether a phone's browser can finish a payment that needs no bound card. WeChat blocks Alipay's pages
// and its own H5 product. UnionPay gives only a code for a bank's app to scan, which takes a second screen.
func worksIn(b screen.Browser, m billing.PayMethod) bool {
	switch m {
	case billing.PayWeChat:
		return !b.WeChat || b.WeChatPays
	case billing.PayAlipay:
		return !b.WeChat
	}
	return m != billing.PayUnionPay
}

// BrowserOrder is an OrderPage without what cannot work in the viewer's browser.
type BrowserOrder struct {
	OrderPage
	Elsewhere bool // a way to pay was left out that works outside WeChat
	Offline   bool // the station has no uplink, which every online method needs
}

// In adapts the page to the uplink, and on a phone to the browser.
func (p OrderPage) In(c screen.Chrome) BrowserOrder {
	sync := &c.Freshness.Sync
	out := BrowserOrder{OrderPage: p, Offline: sync.State == screen.SyncWaiting || sync.Network != ""}
	if out.Offline {
		out.methods = nil
	}
	if out.Offline && p.awaitsDoctor {
		out.Status.Text = "联网后才能和医生联系。等不及请找村医。"
	}
	if c.Channel != screen.Phone {
		return out
	}
	unusable := func(m billing.PayMethod, bound bool) bool {
		if bound || worksIn(c.Browser, m) {
			return false
		}
		out.Elsewhere = out.Elsewhere || worksIn(screen.Browser{}, m)
		return true
	}
	out.methods = slices.DeleteFunc(slices.Clone(p.methods), func(t screen.Tile) bool {
		field := map[string]string{}
		for _, f := range t.Fields {
			field[f.Name] = f.Value
		}
		return unusable(billing.PayMethod(field["method"]), field["mandate"] != "")
	})
	if a := p.Attempt; a != nil && a.Checkout != nil && unusable(a.Method, a.Mandate != "") {
		attempt := *a
		attempt.Checkout = &Checkout{QR: a.Checkout.QR}
		out.Attempt = &attempt
	}
	return out
}
