package mobile

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/seal"
)

// A browser inside an app hands a download to another program, without its cookies. So a saved report is shown as a
// page there, and any file is sent to a short-lived address that needs no cookie.

const (
	reportFilePath = "/report/file/"
	paperPath      = "/paper/"
	downloadPath   = "/download/"

	downloadValidity = 3 * time.Minute
)

// embedded reports whether the browser is WeChat's, an Android web view, or a host app's.
func (s *Server) embedded(r *http.Request) bool {
	return inWeChat(r) || strings.Contains(r.UserAgent(), "; wv)") || s.Sessions.Of(r).Actor.Method == identity.MethodHostApp
}

// download is one file for one session. It travels sealed in the address.
type download struct {
	Session string    `json:"session"` // the cookie, so that the file is checked and audited as that session's
	Address string    `json:"address"`
	Until   time.Time `json:"until"`
}

func isFile(status int, h http.Header) bool {
	return status == http.StatusOK && h.Get("Content-Disposition") != ""
}

func dropFileHeaders(h http.Header) {
	for _, name := range []string{"Content-Type", "Content-Disposition", "Content-Length"} {
		h.Del(name)
	}
}

func (s *Server) serveEmbedded(w http.ResponseWriter, r *http.Request) {
	if id, ok := strings.CutPrefix(r.URL.Path, reportFilePath); ok && !r.URL.Query().Has("pdf") {
		http.Redirect(w, r, paperPath+url.PathEscape(id), http.StatusSeeOther)
		return
	}
	session, noSession := s.Sessions.CookieOf(r)
	filter := &interceptor{ResponseWriter: w, inspect: func(status int) bool { return noSession != nil || !isFile(status, w.Header()) }}
	if s.Host.ServeHTTP(filter, r); !filter.discarded {
		return
	}
	dropFileHeaders(w.Header())
	raw, err := json.Marshal(download{session.Value, r.URL.RequestURI(), s.Now().Add(downloadValidity)})
	if err == nil {
		raw, err = seal.Seal(s.Sessions.Key, s.Rand, raw, []byte(downloadPath))
	}
	if err != nil {
		s.Fail(w, r, fmt.Errorf("seal a download's address: %w", err))
		return
	}
	http.Redirect(w, r, downloadPath+base64.RawURLEncoding.EncodeToString(raw), http.StatusSeeOther)
}

// serveDownload gives the file and nothing else of the session: no page, and no cookie.
func (s *Server) serveDownload(w http.ResponseWriter, r *http.Request, token string) {
	var d download
	sealed, _ := base64.RawURLEncoding.DecodeString(token) // a damaged value does not open
	raw, err := seal.Open(s.Sessions.Key, sealed, []byte(downloadPath))
	if err == nil && json.Unmarshal(raw, &d) == nil && s.Now().Before(d.Until) {
		inner := r.Clone(r.Context())
		inner.Header.Del("Cookie")
		inner.AddCookie(&http.Cookie{Name: s.Sessions.Cookie, Value: d.Session})
		filter := &interceptor{ResponseWriter: w, inspect: func(status int) bool {
			w.Header().Del("Set-Cookie")
			return isFile(status, w.Header())
		}}
		if inner.URL, err = url.ParseRequestURI(d.Address); err == nil {
			if s.Host.ServeHTTP(filter, inner); filter.decided && !filter.discarded {
				return
			}
		}
	}
	clear(w.Header())
	http.Redirect(w, r, downloadOverPath, http.StatusSeeOther)
}

const downloadOverPath = "/download-expired"

func downloadOver(http.ResponseWriter, *http.Request) error {
	return protocol.Refuse("download-over", "这个下载链接已经过期，请回到原来的页面再点一次")
}

type paperPage struct {
	report.Paper
	File string
}

func (s *Server) showPaper(w http.ResponseWriter, r *http.Request) error {
	id := r.PathValue("print")
	in, err := protocol.Encode(map[string]string{"print": id})
	if err != nil {
		return err
	}
	shown, err := s.Engine.Show(r.Context(), care.Request{Actor: s.Actor(s.Sessions.Of(r)), Name: report.File, Input: in})
	if err != nil {
		return err
	}
	paper, ok := shown.(report.Paper)
	if !ok {
		return fmt.Errorf("%s shows a %T", report.File, shown)
	}
	page := paperPage{paper, reportFilePath + url.PathEscape(id) + "?pdf"}
	s.Answer(w, r, http.StatusOK, "mobile/paper", page, func(c *screen.Chrome) { c.Title, c.Back = "电子报告", "/report" })
	return nil
}
