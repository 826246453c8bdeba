package mobile

import (
	"cmp"
	"encoding/hex"
	"net/http"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/seal"
)

// AppPath is where a host app posts its signed token, in the form field "token".
const AppPath = "/identity/app"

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
		s.admit(w, r, session, r.URL.Path)
	case h.App == "":
		return s.show(w, r, proofForm(r), err)
	}
	return err
}

// fromApp exchanges a host app's token for a one-time link. A browser follows the redirect; an app's server reads
// Location and opens it in a web view. Either way the resident's identity stays out of URLs.
func (s *Server) fromApp(w http.ResponseWriter, r *http.Request) error {
	claims, err := s.config.Apps.Verify(r.PostFormValue("token"), s.config.Address, s.Now())
	if err != nil {
		s.Log.Warn("host app token refused", "err", err)
		return protocol.Refuse("assurance", "没能从这个应用登录。请回到应用再试，或换一种方式登录").Offer(signInPath)
	}
	key := seal.Derive(s.config.Secret, "host app hand-over", []byte(claims.Issuer), []byte(claims.ID))
	token := hex.EncodeToString(key[:])
	err = identity.HandOverFromApp(r.Context(), s.Engine, identity.AppIdentity{
		App:      claims.Issuer,
		Token:    token,
		Name:     claims.Name,
		Type:     cmp.Or(claims.IDType, care.DocumentCard),
		Document: claims.IDNumber,
		Path:     claims.Path,
	})
	if err == nil {
		http.Redirect(w, r, s.config.Address+identity.HandoverLinkPath+token, http.StatusSeeOther)
	}
	return err
}
