package web

import (
	"net/http"
	"strconv"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// ShowPDF answers with a PDF that the browser shows. Its name must be plain ASCII.
//
// A PDF runs no script, so in a tab of its own it would outlast the session on a shared computer. A staff browser that
// navigates to it therefore gets a page, whose frame asks again with the query "framed".
func (h *Host) ShowPDF(w http.ResponseWriter, r *http.Request, file care.File) {
	navigates := strings.Contains(r.Header.Get("Accept"), "text/html") && !r.URL.Query().Has("framed")
	if navigates && screen.Channel(h.Channel).Staff() {
		h.Answer(w, r, http.StatusOK, "web/pdf", r.URL.EscapedPath(), func(c *screen.Chrome) {
			c.Title = "打印预览"
			c.Live = livePath(c.Path, h.Store.Last()) // the stream says when the session ends at the host
		})
		return
	}
	w.Header().Set("Content-Security-Policy", strings.TrimSpace("script-src 'none'; frame-ancestors 'self' "+h.frameAncestors(r)))
	w.Header().Set("Content-Type", file.Type)
	w.Header().Set("Content-Disposition", "inline; filename="+file.Name)
	w.Header().Set("Content-Length", strconv.Itoa(len(file.Data)))
	_, _ = w.Write(file.Data) // the reader may have gone
}
