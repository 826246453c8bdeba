package control

import (
	"errors"
	"html/template"
	"log/slog"
	"net/http"
	"net/http/httputil"
	"net/url"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
)

const enterPath = "/sandbox/enter"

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
		host := a.Login + ".localhost"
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
	return mux
}

// workplace is an account's desk, or the portal of the first node that runs.
func (p *Page) workplace(a county.Account) county.Address {
	if s, err := p.village(a.Where); err == nil {
		return s.Desk
	}
	for _, n := range p.county.Plan.Nodes {
		if p.county.Process(n.ID).State().Condition == county.Running {
			return n.Portal
		}
	}
	return p.county.Plan.Nodes[0].Portal
}

var enterPage = template.Must(template.New("").Parse(`<!doctype html><html lang="en"><title>Signing in</title>
<script src="` + enterPath + `.js" data-holder="{{.Staff}}" data-login="{{.Login}}" data-half="{{.Half}}"
 data-public="{{.Public}}"></script><a href="/">Continue</a></html>`))

// enter signs in through the ordinary form. If that fails, as after a change of password, the visitor gets the form.
func (p *Page) enter(a county.Account) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		key, keyErr := a.BrowserKey()
		b, err := outsider.NewBrowser(string(p.workplace(a)))
		if err := errors.Join(keyErr, err); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		defer b.Close()
		fields := map[string]string{"login": a.Login, "password": a.Password}
		if _, err := b.Press(r.Context(), "/identity/signin", "/identity/enter", fields); err != nil {
			p.log.Warn("the start page cannot sign in", "login", a.Login, "err", err)
		}
		for _, c := range b.Cookies() {
			c.Path, c.HttpOnly, c.SameSite = "/", true, http.SameSiteLaxMode
			http.SetCookie(w, c)
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_ = enterPage.Execute(w, map[string]string{"Staff": a.Staff, "Login": a.Login, "Half": key.Half, "Public": key.Public})
	}
}
