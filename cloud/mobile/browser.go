package mobile

import (
	"encoding/hex"
	"net/http"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

func inWeChat(r *http.Request) bool { return strings.Contains(r.UserAgent(), "MicroMessenger") }

func (s *Server) browser(r *http.Request, who web.Session) screen.Browser {
	b := screen.Browser{WeChat: inWeChat(r), WeChatPays: s.paysInWeChat()}
	if !who.IsVisitor() && !who.App.Framed { // a frame may be on a shared terminal, and gets no sent cookie
		alias := func(id care.ID) string {
			key := seal.Derive(s.config.Secret, "phone drafts", []byte(who.Actor.ID), []byte(id))
			return hex.EncodeToString(key[:8])
		}
		b.DraftOwner = alias("") + "." + alias(care.Self(who.Actor))
	}
	return b
}

// sentCookiePrefix and an action's name make the cookie that tells draft.js to drop that action's submitted draft.
// Each action has its own, because a page can post a read receipt before the next page has loaded.
const sentCookiePrefix = "xiangyi-sent-"

func (s *Server) notingAcceptance(w http.ResponseWriter, action string) http.ResponseWriter {
	return &interceptor{ResponseWriter: w, inspect: func(status int) bool {
		if status == http.StatusSeeOther && !strings.HasPrefix(w.Header().Get("Location"), signInPath) {
			http.SetCookie(w, &http.Cookie{Name: sentCookiePrefix + action, Value: "1", Path: "/",
				Secure: s.Sessions.Secure, SameSite: http.SameSiteLaxMode})
		}
		return true
	}}
}

// interceptor lets a function change a response's header before it is sent, or discard the response.
type interceptor struct {
	http.ResponseWriter
	inspect func(status int) (send bool)

	decided, discarded bool
}

func (i *interceptor) WriteHeader(status int) {
	if !i.decided {
		i.decided, i.discarded = true, !i.inspect(status)
		if !i.discarded {
			i.ResponseWriter.WriteHeader(status)
		}
	}
}

func (i *interceptor) Write(b []byte) (int, error) {
	if i.WriteHeader(http.StatusOK); i.discarded {
		return len(b), nil
	}
	return i.ResponseWriter.Write(b)
}

// Unwrap lets handlers flush and set deadlines.
func (i *interceptor) Unwrap() http.ResponseWriter { return i.ResponseWriter }
