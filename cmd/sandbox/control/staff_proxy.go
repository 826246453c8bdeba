package control

import (
	"errors"
	"html/template"
	"log/slog"
	"net/http"
	"net/http/httputil"
	"net/url"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care/screen"
)

const enterPath = "/sandbox/enter"

const phoneHost = "phone.localhost"

func staffHost(a county.Account) string { return a.Login + ".localhost" }
func kioskHost(s county.Station) string { return "kiosk-" + string(s.Site) + ".localhost" }

// withStaffHosts gives each account of a county with sample data its own origin, LOGIN.localhost, that forwards to its
// desk or the portal. Roles can so be open side by side, and the sandbox can put a session and an enrolled key into
// the browser without any help from station or node.
func (p *Page) withStaffHosts(control http.Handler) http.Handler {
	if !p.county.Plan.Sample {
		return control
	}
	mux := http.NewServeMux()
	mux.Handle("/", control)
	for _, a := range p.county.Plan.Accounts {
		host := staffHost(a)
		mux.Handle(host+"/", &httputil.ReverseProxy{
			Rewrite: func(r *httputil.ProxyRequest) {
				r.SetURL(&url.URL{Scheme: "http", Host: string(p.workplace(a))})
				r.Out.Host = r.In.Host
			},
			ErrorLog: slog.NewLogLogger(p.log.Handler(), slog.LevelDebug),
			ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) {
				http.Error(w, "the station or node does not answer: "+err.Error(), http.StatusBadGateway)
			},
		})
		mux.Handle("GET "+host+enterPath, guard(p.enter(a)))
		mux.HandleFunc("GET "+host+enterPath+".js", func(w http.ResponseWriter, r *http.Request) {
			http.ServeFileFS(w, r, files, "assets/enter.js")
		})
	}
	mux.Handle("GET "+phoneHost+enterPath, forward(p.county.Plan.PhoneOrigin()+"/"))
	for _, s := range p.county.Plan.Stations {
		mux.Handle("GET "+kioskHost(s)+enterPath, forward(county.Browse("kiosk-"+s.Site, s.Kiosk)))
	}
	return mux
}

// forward sets the language and redirects to another port of the same host, which gets the same cookies.
func forward(to string) http.Handler {
	return guard(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		carryLanguage(w, r)
		http.Redirect(w, r, to, http.StatusSeeOther)
	}))
}

// workplace is an account's desk, or the portal.
func (p *Page) workplace(a county.Account) county.Address {
	if s, err := p.village(a.Where); err == nil {
		return s.Desk
	}
	return p.steadyNode().Portal
}

// steadyNode is the node that has been running longest: one that was just started does not serve yet.
func (p *Page) steadyNode() county.Node {
	steady, since := p.county.Plan.Nodes[0], time.Now()
	for _, n := range p.county.Plan.Nodes {
		if state := p.county.Process(n.ID).State(); state.Condition == county.Running && state.Since.Before(since) {
			steady, since = n, state.Since
		}
	}
	return steady
}

var enterPage = template.Must(template.New("").Parse(`<!doctype html><html lang="en"><title>Signing in</title>
<script src="` + enterPath + `.js" data-holder="{{.Staff}}" data-login="{{.Login}}" data-half="{{.Half}}"
 data-public="{{.Public}}" data-next="{{.Next}}"></script><a href="{{.Next}}">Continue</a></html>`))

// enter signs in through the ordinary form. If that fails, as after a change of password, the visitor gets the form.
func (p *Page) enter(a county.Account) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		key, keyErr := formclient.ComputerOf(a.Staff)
		b, err := formclient.NewBrowser(string(p.workplace(a)))
		if err := errors.Join(keyErr, err); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		defer b.Close()
		if _, err := b.SignIn(r.Context(), a.Login, a.Password); err != nil {
			p.log.Warn("the start page cannot sign in", "login", a.Login, "err", err)
		}
		for _, c := range b.Cookies() {
			c.Path, c.HttpOnly, c.SameSite = "/", true, http.SameSiteLaxMode
			http.SetCookie(w, c)
		}
		carryLanguage(w, r)
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_ = enterPage.Execute(w, map[string]string{
			"Staff":  a.Staff,
			"Login":  a.Login,
			"Half":   key.Half,
			"Public": key.Public,
			"Next":   screen.SafeBack(r.URL.Query().Get("next")),
		})
	}
}
