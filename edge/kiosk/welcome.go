package kiosk

import (
	"net/http"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/exam"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
)

// welcome asks a visitor for their card, and offers a resident the commonest errand where the kiosk has a cuff.
func (k *Kiosk) welcome(r *http.Request, who web.Session, home *web.Home) {
	home.AskForCard = who.IsVisitor() && k.Reader != nil
	if who.IsVisitor() || !leadsTo(home.Tiles.Items, "/exam") {
		return
	}
	const pressure = "/exam/measure/" + string(exam.Pressure)
	shown, err := k.Engine.Show(r.Context(), care.Request{Actor: k.Actor(who), Name: "exam.menu", Input: []byte("{}")})
	if menu, ok := shown.(exam.Menu); err == nil && ok && leadsTo(menu.Tiles, pressure) {
		home.Shortcut = &screen.Button{Label: "马上量血压", Icon: "heart-pulse", Look: screen.Primary, Href: pressure}
	}
}

func leadsTo(tiles []screen.Tile, path string) bool {
	return slices.ContainsFunc(tiles, func(t screen.Tile) bool { return t.Href == path })
}
