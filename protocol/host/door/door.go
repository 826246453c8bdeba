// Package door is the sign-in of every channel: it answers the forms that a
// host answers itself (phone and PIN, a code by SMS, login and password, acting for a
// child, 呼叫村医) and turns who was recognised into a session. Who may come in is
// identity's business.
package door

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web"
)

// Door signs people in on one host.
type Door struct {
	Host  *web.Host
	Staff bool        // desk and portal; else a kiosk
	Line  func() bool // a kiosk's: a message can leave now; nil: none ever can
	// MayCome refuses staff whose role comes in elsewhere; nil: all may.
	MayCome func(r *http.Request, role care.Role) error
	// Replaced is called when a session replaces the browser's last one, or a visitor's. It may be nil.
	Replaced func(before, after web.Session)
	// Password is given a staff member's password after they signed in with it, or set it. It may be nil.
	Password func(ctx context.Context, holder care.ID, password string)
	// AsksDate reports whether a sign-in must lead to the confirmation of the date. It may be nil.
	AsksDate func() bool

	app web.HostApp
}

// From returns a door whose sessions belong to a host app.
func (d *Door) From(app web.HostApp) *Door {
	from := *d
	from.app = app
	return &from
}

// Mount adds the addresses.
func (d *Door) Mount() {
	d.Host.HandleSignIn("POST "+identity.EnterPath, http.HandlerFunc(d.enter))
	if d.Staff {
		d.Host.HandleSignIn("POST "+identity.VerifyPath, http.HandlerFunc(d.addFactor))
		d.Host.Again, d.Host.Done = d.again, d.done
		return
	}
	d.Host.Handle("POST "+identity.ActForPath, http.HandlerFunc(d.actFor))
	d.Host.Handle("POST "+screen.CallPath, http.HandlerFunc(d.call))
	d.Host.Handle("POST "+identity.CodePath, http.HandlerFunc(d.sendCode))
}

// ShareSignOuts makes a sign-out count on all nodes of the county, which accept each other's cookies.
func (d *Door) ShareSignOuts() {
	d.Host.Sessions.Share(identity.SignOuts{Door: d.Host.Engine}, d.Host.Log)
}

// enter is the answer to phone and PIN, or to login and password.
func (d *Door) enter(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	if code := r.PostFormValue(identity.CodeField); r.PostForm.Has(identity.CodeField) && !d.Staff {
		d.byCode(w, r, code)
		return
	}
	var s identity.Session
	var err error
	if d.Staff {
		claim := identity.Claim{Name: r.PostFormValue("login"), Text: r.PostFormValue("password"), Code: r.PostFormValue("code"),
			Signed: signed(r.PostForm)}
		s, err = identity.ByBoth(r.Context(), d.Host.Engine, d.Host.Terminal, claim, care.Role(r.PostFormValue("role")))
	} else {
		s, err = identity.ByPIN(r.Context(), d.Host.Engine, d.Host.Terminal, r.PostFormValue("phone"), r.PostFormValue("pin"))
	}
	if err != nil {
		d.Host.Refuse(w, r, err)
		return
	}
	if d.Password != nil {
		d.Password(r.Context(), s.Actor.ID, r.PostFormValue("password"))
	}
	d.Admit(w, r, s, r.PostFormValue("back"))
}

// addFactor takes the code or PIN of somebody who signed in without one.
func (d *Door) addFactor(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	back, who := screen.SafeBack(r.PostFormValue("back")), d.Host.Sessions.Of(r)
	if who.IsVisitor() {
		http.Redirect(w, r, withBack(d.Host.SignIn, back), http.StatusSeeOther)
		return
	}
	s, err := identity.AddFactor(r.Context(), d.Host.Engine, d.Host.Actor(who), r.PostFormValue("code"), signed(r.PostForm))
	if err != nil {
		d.Host.Refuse(w, r, err)
		return
	}
	s.First = s.First || who.First.Page != "" // only the check of the password knows that it is too old
	d.Admit(w, r, s, back)
}

const setPassword = "identity.set-password"

func (d *Door) done(ctx context.Context, who protocol.Actor, action protocol.ActionName, form url.Values) {
	if action == setPassword && d.Password != nil {
		d.Password(ctx, who.ID, form.Get("secret.text"))
	}
}

// again asks who is signed in for one deed more: by their certificate, by what this computer signed with their PIN, or by a code.
func (d *Door) again(ctx context.Context, who protocol.Actor, form url.Values, deed protocol.ActionName, key string) (protocol.Actor, error) {
	if password := form.Get(passwordField); password != "" {
		return d.byCertificate(ctx, who, password, deed, key)
	}
	return identity.Again(ctx, d.Host.Engine, who, identity.Here{For: deed, Deed: key, Code: form.Get("again.code"), Signed: signed(form)})
}

func signed(form url.Values) identity.Signed {
	at, err := strconv.ParseInt(form.Get("again.at"), 10, 64)
	if err != nil {
		return identity.Signed{}
	}
	return identity.Signed{At: at, Sign: form.Get("again.sign")}
}

// Admit begins the session and leads to where the person wanted to go, by way
// of what must be done first.
func (d *Door) Admit(w http.ResponseWriter, r *http.Request, s identity.Session, back string) {
	if d.MayCome != nil {
		if err := d.MayCome(r, s.Actor.Role); err != nil {
			d.Host.Refuse(w, r, err)
			return
		}
	}
	if err := d.checkBrowser(r, s.Actor); err != nil {
		d.Host.Refuse(w, r, err)
		return
	}
	back = screen.SafeBack(back)
	if d.AsksDate != nil && d.AsksDate() && !strings.HasPrefix(back, identity.DatePath) {
		back = withBack(identity.DatePath, back)
	}
	who := Session(s)
	who.App = d.app
	signIn := []string{"/identity/signin", identity.EnterPath, identity.VerifyPath}
	switch {
	case s.First && s.Enrolled && care.LacksFactor(s.Actor): // a password alone must not change the password
		back = withBack(identity.FactorPath, back)
		who.First = web.First{Page: back, Open: signIn}
	case s.First:
		back = "/identity/password?back=" + url.QueryEscape(back)
		who.First = web.First{Page: back, Deed: setPassword, Open: signIn}
	case !s.Consent && len(s.Errands) == 0: // who runs errands cannot agree for another
		back = "/identity/consent?back=" + url.QueryEscape(back)
	}
	if d.Replaced != nil {
		d.Replaced(d.Host.Sessions.Of(r), who)
	}
	if err := d.Host.Sessions.Begin(w, who); err != nil {
		d.Host.Refuse(w, r, err)
		return
	}
	http.Redirect(w, r, back, http.StatusSeeOther)
}

// checkBrowser keeps staff from working in a browser that stays silent. A doctor who follows an alarm's SMS may use
// any phone: without the second factor, the portal lets them do nothing but take it.
func (d *Door) checkBrowser(r *http.Request, who protocol.Actor) error {
	onlyTakesAlarms := care.LacksFactor(who) && slices.Contains(care.Clinicians, who.Role)
	if !d.Staff || onlyTakesAlarms {
		return nil
	}
	return web.CheckBrowser(r)
}

// Session turns identity's session into the host's.
func Session(s identity.Session) web.Session {
	return web.Session{Actor: s.Actor, Name: s.Who, Elder: s.Elder, Errands: s.Errands, Idle: s.Policy.Idle(), Most: s.Policy.Lifetime}
}

// actFor turns a guardian's session to a child, or back.
func (d *Door) actFor(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	who := d.Host.Sessions.Of(r)
	s, err := identity.ActFor(r.Context(), d.Host.Engine, d.Host.Actor(who), protocol.ID(r.PostFormValue("ward")))
	if err != nil {
		d.Host.Refuse(w, r, err)
		return
	}
	d.Switch(w, r, s, r.PostFormValue("back"))
}

// Switch is Admit for a change of patient. A complaint that the form names goes along.
func (d *Door) Switch(w http.ResponseWriter, r *http.Request, s identity.Session, back string) {
	back, err := d.Host.CarryOver(w, r, Session(s), back)
	if errors.Is(err, web.ErrNotEntrusted) {
		http.Redirect(w, r, back, http.StatusSeeOther)
		return
	}
	if err != nil {
		d.Host.Refuse(w, r, err)
		return
	}
	d.Admit(w, r, s, back)
}

// call rings the desk. Nobody has to be signed in to ask for help.
func (d *Door) call(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	back := screen.SafeBack(r.PostFormValue(screen.FieldBack))
	err := d.ring(r.Context(), d.Host.Sessions.Of(r), back)
	refusal, refused := protocol.AsRefusal(err)
	signedOut := refused && slices.Contains(care.SignedOut, refusal.Code)
	if signedOut {
		err = d.ring(r.Context(), web.Session{}, back)
	}
	if err != nil {
		d.Host.Refuse(w, r, err)
		return
	}
	if signedOut { // back belongs to the session, but its first aid outlasts it
		d.Host.SignOut(w, r)
		http.Redirect(w, r, d.Host.AfterTurn(web.CallingPath), http.StatusSeeOther)
		return
	}
	// An emergency page asks to stay, since it has the address and the first aid. That of a failed form has no URL.
	if r.PostForm.Has("stay") && !strings.HasPrefix(back, "/do/") {
		http.Redirect(w, r, back, http.StatusSeeOther)
		return
	}
	http.Redirect(w, r, web.CallingPath+"?back="+url.QueryEscape(back), http.StatusSeeOther)
}

func (d *Door) ring(ctx context.Context, who web.Session, path string) error {
	input, err := protocol.Encode(identity.Ring{Path: path})
	if err != nil {
		return err
	}
	_, err = d.Host.Engine.Do(ctx, care.Request{Actor: d.Host.Actor(who), Name: "identity.call", Input: input})
	return err
}
