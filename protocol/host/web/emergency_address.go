package web

import (
	"context"
	"net/http"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

// addressWait bounds the one read of an emergency page, which must appear also when the store does not answer.
const addressWait = time.Second

// addressFor is Chrome.Address. Without an address the page says what to tell the dispatcher.
func (h *Host) addressFor(r *http.Request, who Session) func() screen.Address {
	if !h.forResidents() {
		return nil
	}
	return func() screen.Address {
		screens := care.Contributions[screening.DangerScreen](h.Roster)
		if len(screens) == 0 {
			return screen.Address{}
		}
		ctx, cancel := context.WithTimeout(r.Context(), addressWait)
		defer cancel()
		shown, err := h.Engine.Show(ctx, care.Request{Actor: h.Actor(who), Name: screens[0].AddressView})
		if err != nil {
			h.Log.Warn("emergency page without an address", "err", err)
			return screen.Address{}
		}
		address, _ := shown.(screen.Address)
		return address
	}
}
