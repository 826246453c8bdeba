package locked

import (
	"net/http"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/triage"
)

// firstAidPath is also a page of the open kiosk, to which the call button leads after an unlock.
const firstAidPath = "/identity/calling"

type dangerSign struct {
	*triage.Tile
	Group triage.Group
}

// dangerSigns are the danger screen's tiles for an adult, and one for each red flag that only another group has.
var dangerSigns = sync.OnceValue(func() (signs []dangerSign) {
	for _, group := range triage.Groups() {
		for _, tile := range triage.Default().Assess(triage.Case{Group: group}).Tiles {
			if !slices.ContainsFunc(signs, func(s dangerSign) bool { return s.Flag == tile.Flag }) {
				signs = append(signs, dangerSign{tile, group})
			}
		}
	}
	return signs
})

// kioskPage stands in for every page of a locked kiosk. It gives first aid and rings the bell.
type kioskPage struct {
	*web.Host
	room *room

	mu   sync.Mutex
	flag string // whose first aid is shown; it stays out of the URL
}

func (r *room) kioskPage(host *web.Host) *kioskPage {
	p := &kioskPage{Host: host, room: r}
	host.Handle("POST "+screen.CallPath, http.HandlerFunc(p.call))
	r.mountAlarms(host)
	r.mountReload(host)
	return p
}

// ServeHTTP implements http.Handler.
func (p *kioskPage) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	wantsPage := r.URL.Path == "/" || r.URL.Path == firstAidPath || strings.Contains(r.Header.Get("Accept"), "text/html")
	switch {
	case r.Method != http.MethodGet || !wantsPage:
		p.Host.ServeHTTP(w, r)
	case r.URL.Path == firstAidPath:
		p.mu.Lock()
		flag := p.flag
		p.mu.Unlock()
		w.Header().Set("Refresh", "600; url=/") // an unlock does not take first aid from the screen
		p.show(w, r, firstAidPath, "shut/first-aid", "现在请这样做", flag)
	default:
		p.show(w, r, "/", "shut/kiosk", "暂时不能挂号和查询", dangerSigns())
	}
}

func (p *kioskPage) show(w http.ResponseWriter, r *http.Request, path, template, title string, body any) {
	w.Header().Set("Cache-Control", "no-store")
	p.Answer(w, r, http.StatusOK, template, body, func(c *screen.Chrome) {
		c.Title, c.Path, c.Call, c.Alarms = title, path, "", p.room.alarms
		c.Place, c.Address = p.room.Address.Name, func() screen.Address { return p.room.Address }
	})
}

func (p *kioskPage) call(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	flag := r.PostFormValue("flag")
	if _, known := screen.FirstAidFor(flag); !known {
		flag = ""
	}
	p.room.call(flag)
	if !r.PostForm.Has("stay") {
		p.mu.Lock()
		p.flag = flag
		p.mu.Unlock()
	}
	http.Redirect(w, r, firstAidPath, http.StatusSeeOther)
}
