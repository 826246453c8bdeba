// Package help serves the Chinese manual on staff channels, and leads from a page to the section that describes it. It
// reads no record and knows no service: the guides themselves name their roles and pages.
//
// Markdown is parsed for each request and nothing is cached, so a station pays no memory for help that nobody opens.
package help

import (
	"io/fs"
	"net/http"
	"net/url"
	"path"

	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
)

// Mount adds the help to a host. The manual holds no personal data and explains signing in, so it needs no session.
func Mount(host *web.Host, manual fs.FS) {
	s := server{host, manual}
	host.Handle("GET "+web.HelpPath, http.HandlerFunc(s.redirect))
	host.Handle("GET "+web.HelpPath+"/{name...}", http.HandlerFunc(s.serve))
}

type server struct {
	host   *web.Host
	manual fs.FS
}

// redirect leads to the section about the page whose 帮助 was pressed. That page's address can name a patient, so it
// comes in the Referer header and never becomes part of the help's address.
func (s server) redirect(w http.ResponseWriter, r *http.Request) {
	index, err := ReadIndex(s.manual)
	if err != nil {
		s.host.Fail(w, r, err)
		return
	}
	var from string
	if referer, err := url.Parse(r.Referer()); err == nil {
		from = referer.Path
	}
	section := index.Find(s.host.Sessions.Of(r).Actor.Role, from)
	to := url.URL{Path: path.Join(web.HelpPath, section.File), Fragment: section.Anchor}
	http.Redirect(w, r, to.String(), http.StatusSeeOther)
}

// serve keeps the manual's file names as addresses, so the relative links between its pages work unchanged.
func (s server) serve(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("name")
	if !isFile(s.manual, name) {
		s.host.Fail(w, r, protocol.ErrNotFound)
		return
	}
	if path.Ext(name) != ".md" {
		http.ServeFileFS(w, r, s.manual, name)
		return
	}
	page, err := render(s.manual, name)
	if err != nil {
		s.host.Fail(w, r, err)
		return
	}
	s.host.Answer(w, r, http.StatusOK, "web/help", page, func(c *screen.Chrome) { c.Title = "帮助" })
}

func isFile(manual fs.FS, name string) bool {
	info, err := fs.Stat(manual, name)
	return err == nil && !info.IsDir()
}
