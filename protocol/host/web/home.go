package web

import (
	"fmt"
	"net/http"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

func (h *Host) forResidents() bool { return h.Channel == care.Kiosk || h.Channel == care.Phone }

// entries lists what the channel offers to somebody, in order.
func (h *Host) entries(r *http.Request, who Session) []servedPage {
	closed := map[string]bool{}
	if h.Closed != nil {
		closed = h.Closed(r.Context())
	}
	role := h.Actor(who).Role
	var out []servedPage
	for _, p := range h.menu {
		if p.Entry.Item != "" && closed[p.Entry.Item] || !who.runs(&p.view) {
			continue
		}
		roles := p.Entry.Roles
		if roles == nil {
			roles = p.view.Roles
		}
		// A visitor sees the kiosk's tiles and is asked who they are behind them.
		asked := role == care.Visitor && h.forResidents() && slices.Contains(roles, care.Resident)
		if slices.Contains(roles, role) || asked {
			out = append(out, p)
		}
	}
	return out
}

// runs reports whether somebody may follow a tile, who perhaps only runs errands for another.
func (s *Session) runs(v *care.View) bool {
	if len(s.Errands) == 0 || v.Errand == care.ErrandAny || slices.Contains(s.Errands, v.Errand) {
		return true
	}
	return v.Errand == "" && slices.Contains(v.Roles, care.Visitor)
}

// Home is the content of the first page, where no service has one: a kiosk's.
type Home struct {
	Tiles screen.Tiles
	Who   string
}

func (h *Host) home(w http.ResponseWriter, r *http.Request) {
	who := h.Sessions.Of(r)
	size := h.chrome(r, who).Mode.Choices()
	body := Home{Who: who.Name, Tiles: screen.Tiles{Label: "可以办的事"}}
	var all []screen.Tile
	for i, p := range h.entries(r, who) {
		all = append(all, screen.Tile{Label: p.Entry.Label, Note: p.Entry.Detail, Icon: p.Entry.Icon, Href: p.Path, Main: i == 0})
	}
	if h.Channel == care.Phone { // a phone scrolls
		size = max(size, len(all))
	}
	body.Tiles.Items, body.Tiles.Pager = screen.Window(all, size, pageOf(r), func(n int) string { return fmt.Sprintf("/?page=%d", n) })
	h.Answer(w, r, http.StatusOK, "web/home", body, func(c *screen.Chrome) { c.Title = "您好，想办什么事？" })
}

func pageOf(r *http.Request) int {
	var n int
	_, _ = fmt.Sscanf(r.URL.Query().Get("page"), "%d", &n)
	return n
}
