package mobile

import (
	"cmp"
	"net/http"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
)

// openHandover answers a scanned code. Opening a kiosk's code does not use it up, since scanners fetch links to
// preview them.
func (s *Server) openHandover(w http.ResponseWriter, r *http.Request) error {
	h, err := identity.FindHandover(r.Context(), s.Engine, r.PathValue("token"))
	if err != nil {
		return err
	}
	who := s.Sessions.Of(r)
	switch {
	case !h.Known:
		s.Answer(w, r, http.StatusAccepted, "mobile/waiting", nil, func(c *screen.Chrome) { c.Title = "还没有传到县里" })
	case h.SignsIn && h.App != "":
		return s.claimHandover(w, r)
	case h.SignsIn:
		return s.show(w, r, proofForm(r), nil)
	case !who.IsVisitor() && who.Actor.ID != h.Person:
		return protocol.Refuse("not-yours", "这个码是别人的，请用他本人的身份登录").Offer(withBack(signInPath, r.URL.Path))
	case who.IsVisitor():
		http.Redirect(w, r, withBack(signInPath, r.URL.Path), http.StatusSeeOther)
	case care.Self(who.Actor) != cmp.Or(h.For, h.Person):
		return s.switchTo(w, r, h.For, r.URL.Path)
	case h.File && !(s.embedded(r) && strings.HasPrefix(h.Path, reportFilePath)):
		s.Answer(w, r, http.StatusOK, "mobile/file", h.Path, func(c *screen.Chrome) { c.Title = "保存到手机" })
	default:
		http.Redirect(w, r, h.Path, http.StatusSeeOther)
	}
	return nil
}

func proofForm(r *http.Request) *form {
	return &form{Title: "确认是您本人", Path: r.URL.Path, Action: r.URL.Path, Submit: "继续", Fields: []screen.Field{proofField}}
}

// claimHandover signs in and returns to openHandover, which leads on.
func (s *Server) claimHandover(w http.ResponseWriter, r *http.Request) error {
	h, err := identity.FindHandover(r.Context(), s.Engine, r.PathValue("token"))
	if err != nil {
		return err
	}
	if !h.SignsIn {
		http.Redirect(w, r, r.URL.Path, http.StatusSeeOther)
		return nil
	}
	session, err := identity.ByHandover(r.Context(), s.Engine, &h.Handover, r.PostFormValue(identity.ProofField))
	switch {
	case err == nil:
		s.admitFrom(w, r, s.hostApp(r, h.App), session, r.URL.Path)
	case h.App == "":
		return s.show(w, r, proofForm(r), err)
	}
	return err
}
