package kiosk

import (
	"net/http"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/web"
)

// welcome asks a visitor for their card, and offers a resident a number where there is a queue, or else the cuff.
func (k *Kiosk) welcome(r *http.Request, who web.Session, home *web.Home) {
	home.AskForCard = who.IsVisitor() && k.Reader != nil
	home.Tiles.Items = k.workingTiles(r.Context(), home.Tiles.Items)
	if who.IsVisitor() {
		return
	}
	home.Shortcut = k.checkInButton(r, who)
	if home.Shortcut != nil || !leadsTo(home.Tiles.Items, "/exam") {
		return
	}
	shown, err := k.Engine.Show(r.Context(), care.Request{Actor: k.Actor(who), Name: "exam.menu", Input: []byte("{}")})
	if menu, ok := shown.(vitalsigns.Menu); err == nil && ok && leadsTo(menu.Tiles, pressurePath) {
		home.Shortcut = &screen.Button{Label: "马上量血压", Icon: "heart-pulse", Look: screen.Primary, Href: pressurePath}
	}
}

// checkInButton is nil without a queue, and for a relative who may not take a number.
func (k *Kiosk) checkInButton(r *http.Request, who web.Session) *screen.Button {
	open, err := k.Engine.Show(r.Context(), care.Request{Actor: k.Actor(who), Name: "visit.queue-open", Input: []byte("{}")})
	if err != nil || open != true {
		return nil
	}
	person := string(care.Self(who.Actor))
	return &screen.Button{
		Label: "在本站看病，取号", Icon: "ticket", Look: screen.Primary, Action: "/do/visit.check-in",
		Fields: []screen.Hidden{{Name: "person", Value: person}, {Name: "next", Value: "/visit/ticket/" + person}},
	}
}

func leadsTo(tiles []screen.Tile, path string) bool {
	return slices.ContainsFunc(tiles, func(t screen.Tile) bool { return t.Href == path })
}
