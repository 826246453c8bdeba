package web

import (
	"fmt"
	"net/http"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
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
	who.Errands = h.currentErrands(r, who)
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

	Sections   []screen.Tiles // on a phone, which scrolls: the groups of 更多服务, each under its label
	AskForCard bool
	Shortcut   *screen.Button

	First   bool          // it is the residents' first level, not a group
	Waiting parts.Waiting // as many steps as the screen holds
	ToDos   int           // all steps, if Waiting leaves some out
	Family  []WardCard
	Unread  bool // what is waiting could not be read
	Lapsed  bool // the session acts for somebody who no longer entrusts anything to it
}

// waiting fills in what a signed-in resident has to do.
func (h *Host) waiting(r *http.Request, who Session, frame *screen.Chrome, home *Home) {
	if _, served := h.Engine.View(parts.WaitingView); !served || h.Actor(who).Role != care.Resident {
		return
	}
	shown, err := h.Engine.Show(r.Context(), care.Request{Actor: h.Actor(who), Name: parts.WaitingView, Input: []byte("{}")})
	refusal, refused := protocol.AsRefusal(err)
	if err != nil && !refused {
		h.Log.Error("the home page cannot list what is waiting", "err", err)
	}
	home.Waiting, _ = shown.(parts.Waiting)
	home.Unread, home.Lapsed = err != nil, refused && refusal.Code == "not-guardian"
	most := 2
	if h.Channel == care.Phone && frame.Mode.Elder { // the main services must stay on the first screen
		most = 1
	}
	if steps := home.Waiting.Steps; len(steps) > most {
		home.Waiting.Steps, home.ToDos = steps[:most], len(steps)
	}
}

func (h *Host) home(w http.ResponseWriter, r *http.Request) {
	h.noticeLeaving(w, r)
	h.forgetLastPage()
	h.homeShown.Store(h.Now().Unix())
	who := h.Sessions.Of(r)
	frame := h.chrome(r, who)
	frame.Title = "您好，想办什么事？"
	menu := homeMenu{h.entries(r, who), h.Words, frame.Lang}
	body := Home{Who: who.Name, Tiles: screen.Tiles{Label: "可以办的事"}}
	name, address, size := r.URL.Query().Get("group"), "/?", frame.Sized().Choices()
	all := menu.group(name)
	inGroup := len(all) > 0
	switch {
	case inGroup && name == moreGroup && h.Channel == care.Phone:
		frame.Title, frame.Back, all = homeGroups[name].label, "/", menu.tiles(moreFunctions)
		for _, name := range moreGroups {
			body.Sections = append(body.Sections, screen.Tiles{Label: homeGroups[name].label, Items: menu.group(name)})
		}
	case inGroup:
		frame.Title, frame.Back, address = homeGroups[name].label, "/", "/?group="+name+"&"
		if slices.Contains(moreGroups, name) {
			frame.Back = "/?group=" + moreGroup
		}
	case !h.forResidents() || len(menu.entries) <= frame.Mode.Choices():
		for _, p := range menu.entries {
			all = append(all, entryTile(p))
		}
	default:
		all, size, body.First = menu.tiles(standardHome), len(standardHome), true
	}
	if h.forResidents() && !inGroup {
		h.waiting(r, who, &frame, &body)
		body.Family = h.family(r, who)
	}
	body.Tiles.Items, body.Tiles.Pager = screen.Window(all, size, pageOf(r), func(n int) string {
		return fmt.Sprintf("%spage=%d", address, n)
	})
	if h.Welcome != nil && !inGroup {
		h.Welcome(r, who, &body)
	}
	h.send(w, r, http.StatusOK, h.fill(r, "web/home", screen.Page{Chrome: frame, Body: body}))
}

func pageOf(r *http.Request) int {
	var n int
	_, _ = fmt.Sscanf(r.URL.Query().Get("page"), "%d", &n)
	return n
}
