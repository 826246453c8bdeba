package call

import (
	"io"
	"net/http"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/recording"
	"xiangyi/protocol/host/web"
)

// playback serves one stream as a WebM file, with ranges. Every request is authorised and audited.
func playback(h *web.Host) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		file, err := openRecording(h, r)
		if refusal, refused := protocol.AsRefusal(err); refused {
			h.Tire(r)
			http.Error(w, string(refusal.Code), http.StatusForbidden)
			return
		}
		if err != nil {
			h.Log.Warn("a recording cannot be played", "err", err)
			http.Error(w, "recording unavailable", http.StatusServiceUnavailable)
			return
		}
		w.Header().Set("Content-Type", "video/webm")
		http.ServeContent(w, r, "", time.Time{}, file)
	}
}

func openRecording(h *web.Host, r *http.Request) (io.ReadSeeker, error) {
	input, err := protocol.Encode(consult.ByCall{Call: care.ID(r.PathValue("call"))})
	if err != nil {
		return nil, err
	}
	q := care.Request{Actor: h.Actor(h.Sessions.Of(r)), Name: consult.ShowRecording, Input: input}
	body, err := h.Engine.Show(r.Context(), q)
	if err != nil {
		return nil, err
	}
	for _, stream := range body.(consult.CallRecording).Streams {
		if strconv.Itoa(stream.Number) == r.PathValue("stream") {
			return recording.File(h.Blobs, stream.Segments)
		}
	}
	return nil, protocol.Refuse("not-opened", "")
}
