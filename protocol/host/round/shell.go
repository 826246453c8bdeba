package round

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"regexp"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

//go:embed assets
var assets embed.FS

// shellFile finds the scripts, style sheets and pictures in the shell.
var shellFile = regexp.MustCompile(`"(/static/[^"]+|/round/assets/[^"]+)"`)

// manifest tells the worker what to cache. A new Version makes the browser install a new worker.
type manifest struct {
	Version string   `json:"version"`
	Shell   string   `json:"shell"`
	Files   []string `json:"files"`
}

func (h *host) render(template string, lang screen.Lang, body any) ([]byte, error) {
	var page bytes.Buffer
	chrome := screen.Chrome{Channel: screen.Channel(h.Channel), Lang: lang, Theme: h.config.Theme, Now: h.Now()}
	err := h.Screens.RenderPart(&page, template, screen.Page{Chrome: chrome, Body: body})
	return page.Bytes(), err
}

// langOf reads the address, since the worker fetches without cookies.
func langOf(r *http.Request) screen.Lang { return screen.ParseLang(r.URL.Query().Get("lang")) }

func (h *host) shell(w http.ResponseWriter, r *http.Request) {
	page, err := h.render("homevisit/shell", langOf(r), nil)
	if err != nil {
		h.fail(w, r, err)
		return
	}
	// The web app manifest makes an iPhone's home screen open the shell as an app, which alone gets persistent storage.
	const policy = "Content-Security-Policy"
	w.Header().Set(policy, w.Header().Get(policy)+"; manifest-src 'self'")
	sendCompressed(w, r, "text/html; charset=utf-8", page)
}

func (h *host) worker(w http.ResponseWriter, r *http.Request) {
	script, err := h.workerScript(langOf(r))
	if err != nil {
		h.fail(w, r, err)
		return
	}
	sendCompressed(w, r, "text/javascript; charset=utf-8", script)
}

func (h *host) workerScript(lang screen.Lang) ([]byte, error) {
	page, err := h.render("homevisit/shell", lang, nil)
	if err != nil {
		return nil, err
	}
	m := manifest{Shell: Path + "?lang=" + string(lang)}
	for _, found := range shellFile.FindAllSubmatch(page, -1) {
		m.Files = append(m.Files, string(found[1]))
	}
	own, err := fs.Glob(assets, "assets/*")
	if err != nil {
		return nil, err
	}
	contents := [][]byte{page} // the shared files have their digests in their names
	for _, name := range own {
		content, err := assets.ReadFile(name)
		if err != nil {
			return nil, err
		}
		contents = append(contents, content)
	}
	m.Version = seal.Sum(contents...).String()[:16]
	text, err := json.Marshal(m)
	const script = "self.roundManifest = %s;\nimportScripts('assets/store.js', 'assets/send.js', 'assets/worker.js');\n"
	return fmt.Appendf(nil, script, text), err
}

func asset(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("name")
	content, err := assets.ReadFile("assets/" + name)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	sendCompressed(w, r, mime.TypeByExtension(path.Ext(name)), content)
}
