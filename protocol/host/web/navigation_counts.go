package web

import (
	"fmt"
	"net/http"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/menu"
)

const (
	menuCountView protocol.ActionName = "today.menu"
	// menuCountValidity is how long one user's counts are reused at most; see countIsValid.
	menuCountValidity = 15 * time.Second
)

// countMenu puts the waiting work on the daily entries. The home page brings its own counts.
func (h *Host) countMenu(r *http.Request, who Session, daily []menu.Item, c *screen.Chrome) {
	_, served := h.Engine.View(menuCountView)
	if !served || len(daily) == 0 || h.stillSigningIn(who) || r.URL.Path == "/" {
		return
	}
	counts, err := h.menuCountsOf(r, who, daily)
	if err == nil {
		counts.Frame(c)
		return
	}
	// The page itself may be readable, and the home page says what is wrong.
	for i := range c.Nav {
		c.Nav[i].CountUnknown = c.Nav[i].Href != "/"
	}
}

func (h *Host) menuCountsOf(r *http.Request, who Session, daily []menu.Item) (Framed, error) {
	if kept, ok := h.menuCounts.Get(who.Actor.ID); ok && h.countIsValid(r.Context(), who, kept.stamp, menuCountValidity) {
		return kept.value, nil
	}
	var paths []string
	for _, item := range daily {
		paths = append(paths, item.Path)
	}
	input, err := protocol.Encode(map[string][]string{"paths": paths})
	if err != nil {
		return nil, fmt.Errorf("encode the menu's paths: %w", err)
	}
	ctx, stamp := h.stampCount(r.Context(), who)
	body, err := h.Engine.Show(ctx, care.Request{Actor: h.Actor(who), Name: menuCountView, Input: input})
	if err != nil {
		return nil, fmt.Errorf("count the menu: %w", err)
	}
	counts := body.(Framed)
	h.menuCounts.Set(who.Actor.ID, keptCount[Framed]{stamp, counts})
	return counts, nil
}
