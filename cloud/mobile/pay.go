package mobile

import (
	"encoding/json"
	"errors"
	"net/http"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
)

// payPath is where the payment connector sends WeChat's browser, before the payment's number. Like the connector's own
// pages it needs no session, and shows only the amount.
const payPath = "/payment/wechat/"

func (s *Server) paysInWeChat() bool { return s.config.WeChat != nil && s.config.Prepay != nil }

type payPage struct {
	Fen            care.Fen
	Order, Request string
}

// payInWeChat learns the payer's OpenID by a silent authorisation, which links no account, and then opens the trade.
func (s *Server) payInWeChat(w http.ResponseWriter, r *http.Request) error {
	a, number := s.attemptOf(r), care.ID(r.PathValue("number"))
	switch {
	case !number.Valid():
		return protocol.ErrNotFound
	case !inWeChat(r):
		return protocol.Refuse("wechat-only", "这个链接只能在微信里用，请回到缴费页面").Offer("/payment")
	case a.Payer == "":
		return s.authorize(w, r, attempt{Pays: number})
	}
	p, request, err := s.config.Prepay(r.Context(), number, s.config.WeChat.OpenID(a.Payer))
	switch {
	case p.Order == "" && err != nil:
		return err
	case errors.Is(err, protocol.ErrNotFound): // paid, closed or expired: the order says which
		http.Redirect(w, r, billing.OrderPath(p.Order), http.StatusSeeOther)
		return nil
	case err != nil:
		s.Log.Warn("JSAPI payment not opened", "err", err)
		return protocol.Refuse("wechat-pay", "微信支付没有打开。请先看缴费结果，再重试或换一种支付方式").Offer(billing.OrderPath(p.Order))
	}
	raw, err := json.Marshal(request)
	if err != nil {
		return err
	}
	page := payPage{Fen: p.Fen, Order: billing.OrderPath(p.Order), Request: string(raw)}
	s.Answer(w, r, http.StatusOK, "mobile/pay", page, func(c *screen.Chrome) { c.Title, c.Back = "微信支付", page.Order })
	return nil
}
