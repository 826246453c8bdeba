package web

import (
	"net/http"

	"xiangyi/protocol/care"
)

// Limits of open live streams. Each visible page counts as one, also inside a browser's shared stream.
const (
	streamsPerPerson = 32

	stationStreamsPerAddress = 32 // of visitors
	stationStreams           = 512
	countyStreamsPerAddress  = 128 // a hospital's waiting-room boards share one address
	countyStreams            = 8192
)

// admitStream counts a live stream until release is called, or answers 429. Visitors together get half of the
// channel's streams, so that they cannot lock out those who signed in.
func (h *Host) admitStream(w http.ResponseWriter, r *http.Request, who Session) (release func(), ok bool) {
	var perAddress, all int64 = countyStreamsPerAddress, countyStreams
	if h.Channel == care.Kiosk || h.Channel == care.Desk {
		perAddress, all = stationStreamsPerAddress, stationStreams
	}
	shares := sharesOf(r, who, streamsPerPerson, 0, all)
	if who.IsVisitor() {
		from, _ := whose(r)
		shares = append(shares, share{"address " + from.String(), perAddress}, share{"visitors", all / 2})
	}
	if !h.usages.streams.take(1, shares) {
		w.Header().Set("Retry-After", "30")
		http.Error(w, "打开的页面太多，请关掉一些再刷新。 / Too many pages are open. Close some and reload.", http.StatusTooManyRequests)
		return nil, false
	}
	return func() { h.usages.streams.release(1, shares) }, true
}
