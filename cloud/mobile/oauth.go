package mobile

import (
	"crypto/subtle"
	"errors"
	"net/http"

	"xiangyi/cloud/mobile/wechat"
	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
)

const (
	weChatPath         = "/identity/wechat"
	weChatCallbackPath = weChatPath + "/back"
)

// toWeChat is reached by a link: the pages' form-action policy would block a redirect after a form.
func (s *Server) toWeChat(w http.ResponseWriter, r *http.Request) error {
	return s.authorize(w, r, attempt{Back: screen.SafeBack(r.FormValue("back"))})
}

func (s *Server) authorize(w http.ResponseWriter, r *http.Request, a attempt) error {
	if err := s.saveAttempt(w, &a); err != nil {
		return err
	}
	http.Redirect(w, r, s.config.WeChat.AuthorizeURL(s.config.Address+weChatCallbackPath, a.Nonce), http.StatusSeeOther)
	return nil
}

func (s *Server) fromWeChat(w http.ResponseWriter, r *http.Request) error {
	a := s.attemptOf(r)
	signIn := withBack(signInPath, a.Back)
	failed := protocol.Refuse("wechat", "微信登录没有成功，请再试一次，或换一种方式登录").Offer(signIn)
	if a.Pays != "" {
		failed = protocol.Refuse("wechat-pay", "微信支付没有打开。请先看缴费结果，再重试或换一种支付方式").Offer("/payment")
	}
	if a.Nonce == "" || subtle.ConstantTimeCompare([]byte(a.Nonce), []byte(r.FormValue("state"))) != 1 {
		if s.Sessions.Of(r).IsVisitor() {
			return failed
		}
		http.Redirect(w, r, "/", http.StatusSeeOther) // the callback was repeated after it had succeeded
		return nil
	}
	account, err := s.config.WeChat.Account(r.Context(), r.FormValue("code"), a.Nonce)
	if errors.Is(err, wechat.ErrSnapshot) {
		return protocol.Refuse("wechat-snapshot", "请先点微信页面下方的“使用完整服务”，再登录").Offer(signIn)
	}
	if err != nil {
		s.Log.Warn("WeChat sign-in failed", "err", err)
		return failed
	}
	if a.Pays != "" {
		a.Payer = account
		if err = s.saveAttempt(w, &a); err == nil {
			http.Redirect(w, r, payPath+string(a.Pays), http.StatusSeeOther)
		}
		return err
	}
	session, err := identity.ByWeChat(r.Context(), s.Engine, account)
	if refusal, ok := protocol.AsRefusal(err); ok && refusal.Code == identity.NotLinked {
		a.WeChat = account
		if err = s.saveAttempt(w, &a); err == nil {
			http.Redirect(w, r, signIn, http.StatusSeeOther)
		}
	} else if err == nil {
		s.admit(w, r, session, a.Back)
	}
	return err
}
