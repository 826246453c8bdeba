package portal

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"xiangyi/cloud/portal/openid"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/door"
	"xiangyi/protocol/seal"
)

// outside signs staff in with the hospital's own accounts. What is under way lies sealed in the browser, so that they may come
// back to another node.
type outside struct {
	*Portal
	door     *door.Door
	provider *openid.Provider
	key      seal.Key
}

// underWay is somebody who went to the provider, or came back and has something left to say.
type underWay struct {
	openid.Errand
	Back    string    `json:"back"`
	Subject string    `json:"subject,omitempty"` // proven
	Proven  time.Time `json:"proven,omitzero"`
}

const (
	outsideCookie = "xiangyi-account"
	provenFor     = 5 * time.Minute // to choose the role
)

func (o *outside) mount() {
	o.HandleSignIn("GET "+identity.OutsidePath, http.HandlerFunc(o.leave))
	o.HandleSignIn("GET "+identity.OutsidePath+"/back", http.HandlerFunc(o.returns))
	o.HandleSignIn("GET "+identity.OutsidePath+"/more", http.HandlerFunc(o.more))
	o.HandleSignIn("POST "+identity.OutsidePath+"/more", http.HandlerFunc(o.complete))
}

func (o *outside) leave(w http.ResponseWriter, r *http.Request) {
	to, errand, err := o.provider.Begin(r.Context())
	if err == nil {
		err = o.keep(w, underWay{Errand: errand, Back: screen.SafeBack(r.URL.Query().Get("back"))})
	}
	if err != nil {
		o.sorry(w, r, err)
		return
	}
	http.Redirect(w, r, to, http.StatusSeeOther)
}

// returns is somebody coming back from the provider.
func (o *outside) returns(w http.ResponseWriter, r *http.Request) {
	u := o.kept(r)
	subject, err := o.provider.End(r.Context(), u.Errand, r.URL.Query())
	if err != nil {
		o.drop(w)
		o.sorry(w, r, err)
		return
	}
	u = underWay{Back: u.Back, Subject: subject, Proven: o.Now()}
	more, err := identity.AsksMore(r.Context(), o.Engine, o.Terminal, o.name(u))
	if err == nil && more {
		if err = o.keep(w, u); err == nil {
			http.Redirect(w, r, identity.OutsidePath+"/more", http.StatusSeeOther)
			return
		}
	}
	if err != nil {
		o.Fail(w, r, err)
		return
	}
	o.admit(w, r, u, "")
}

// more is the page for the role.
func (o *outside) more(w http.ResponseWriter, r *http.Request) {
	if !o.proven(o.kept(r)) {
		o.Fail(w, r, identity.NotProven())
		return
	}
	o.Answer(w, r, http.StatusOK, "identity/enter", identity.Remainder(), func(c *screen.Chrome) {
		c.Title, c.Back, c.Path = "用医院账号登录", "/identity/signin", identity.OutsidePath+"/more"
	})
}

func (o *outside) complete(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	u := o.kept(r)
	if !o.proven(u) {
		o.Refuse(w, r, identity.NotProven())
		return
	}
	o.admit(w, r, u, care.Role(r.PostFormValue("role")))
}

func (o *outside) admit(w http.ResponseWriter, r *http.Request, u underWay, role care.Role) {
	s, err := identity.ByBoth(r.Context(), o.Engine, o.Terminal, identity.Claim{Account: o.name(u)}, role)
	o.drop(w)
	if err != nil {
		o.Fail(w, r, err)
		return
	}
	o.door.Admit(w, r, s, u.Back)
}

// sorry says why nobody is proven. The reason is for operators; people go on with their password.
func (o *outside) sorry(w http.ResponseWriter, r *http.Request, err error) {
	o.Log.Warn("nobody is proven by the hospital's provider of accounts", "err", err)
	if errors.Is(err, openid.ErrAway) {
		o.Fail(w, r, identity.ProviderAway())
		return
	}
	o.Fail(w, r, identity.NotProven())
}

func (o *outside) name(u underWay) identity.OutsideName {
	return identity.OutsideName{Issuer: o.provider.Issuer, Subject: u.Subject}
}

func (o *outside) proven(u underWay) bool {
	age := o.Now().Sub(u.Proven)
	return u.Subject != "" && age >= 0 && age < provenFor
}

// keep seals what is under way into the browser. It comes back from the provider's page, and so cannot be strict.
func (o *outside) keep(w http.ResponseWriter, u underWay) error {
	raw, err := json.Marshal(u)
	if err != nil {
		return err
	}
	sealed, err := seal.Seal(o.key, o.Rand, raw, []byte(outsideCookie))
	if err != nil {
		return err
	}
	http.SetCookie(w, &http.Cookie{Name: outsideCookie, Value: base64.RawURLEncoding.EncodeToString(sealed), Path: identity.OutsidePath,
		HttpOnly: true, Secure: o.Sessions.Secure, SameSite: http.SameSiteLaxMode})
	return nil
}

// kept opens it; nothing under way is the zero one.
func (o *outside) kept(r *http.Request) (u underWay) {
	c, err := r.Cookie(outsideCookie)
	if err != nil {
		return u
	}
	sealed, err := base64.RawURLEncoding.DecodeString(c.Value)
	if err != nil {
		return u
	}
	raw, err := seal.Open(o.key, sealed, []byte(outsideCookie))
	if err != nil || json.Unmarshal(raw, &u) != nil {
		return underWay{}
	}
	return u
}

func (o *outside) drop(w http.ResponseWriter) {
	http.SetCookie(w, &http.Cookie{Name: outsideCookie, Path: identity.OutsidePath, MaxAge: -1, HttpOnly: true, Secure: o.Sessions.Secure, SameSite: http.SameSiteLaxMode})
}
