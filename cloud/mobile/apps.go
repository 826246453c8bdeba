package mobile

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"net/http"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

// AppPath is where a host app posts its signed token, in the form field "token".
const AppPath = "/identity/app"

// fromApp exchanges a host app's token for a one-time link. A browser follows the redirect; an app's server reads
// Location and opens it in a web view or frame. Either way the resident's identity stays out of URLs.
func (s *Server) fromApp(w http.ResponseWriter, r *http.Request) error {
	token, err := s.handOverFromApp(r.Context(), r.PostFormValue("token"))
	if err == nil {
		http.Redirect(w, r, s.config.Address+identity.HandoverLinkPath+token, http.StatusSeeOther)
	}
	return err
}

// handOverFromApp verifies a host app's JWT and returns the token of its hand-over.
func (s *Server) handOverFromApp(ctx context.Context, jwt string) (token string, err error) {
	claims, err := s.config.Apps.Verify(jwt, s.config.Address, s.Now())
	if err != nil {
		s.Log.Warn("host app token refused", "err", err)
		return "", protocol.Refuse("assurance", "没能从这个应用登录。请回到应用再试，或换一种方式登录").Offer(signInPath)
	}
	key := seal.Derive(s.config.Secret, "host app hand-over", []byte(claims.Issuer), []byte(claims.ID))
	token = hex.EncodeToString(key[:])
	return token, identity.HandOverFromApp(ctx, s.Engine, identity.AppIdentity{
		App:      claims.Issuer,
		Token:    token,
		Name:     claims.Name,
		Type:     cmp.Or(claims.IDType, care.DocumentCard),
		Document: claims.IDNumber,
		Path:     claims.Path,
	})
}

// signInFromApp makes a hand-over and claims it at once, for the JSON interface.
func (s *Server) signInFromApp(ctx context.Context, jwt string) (web.Session, error) {
	token, err := s.handOverFromApp(ctx, jwt)
	if err != nil {
		return web.Session{}, err
	}
	h, err := identity.FindHandover(ctx, s.Engine, token)
	if err != nil {
		return web.Session{}, err
	}
	if !h.Known {
		return web.Session{}, errors.New("the hand-over has not reached this node")
	}
	session, err := identity.ByHandover(ctx, s.Engine, &h.Handover, "")
	return web.Session{Actor: session.Actor, App: web.HostApp{Issuer: h.App}}, err
}

// servesApp reports whether a host app is configured, and approved as a partner now.
func (s *Server) servesApp(issuer string) bool {
	if len(s.config.Apps[issuer]) == 0 {
		return false
	}
	err := s.config.Web.Store.View(context.Background(), func(r protocol.Reader) error {
		return care.MayGive(r, care.AppPartner(issuer))
	})
	if err != nil && !care.IsRefusal(err) {
		s.Log.Warn("host app's approval not read", "err", err)
	}
	return err == nil
}

// hostApp describes the app whose link a request opens. Outside a frame the session keeps the ordinary cookie.
func (s *Server) hostApp(r *http.Request, issuer string) web.HostApp {
	return web.HostApp{Issuer: issuer, Framed: web.InFrame(r) && len(s.config.Embeddings[issuer].Origins) > 0}
}
