package web

import (
	"errors"
	"io"
	"net/http"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/sound"
	"xiangyi/protocol/host/dictation"
)

// dictated is the body of web/dictated: a transcript to confirm, or why there is none.
type dictated struct{ Transcript, Problem string }

// SpokenLanguage is the ISO 639-1 code of the language that a request's pages are shown in.
func SpokenLanguage(r *http.Request) string {
	_, lang := lookOf(r)
	code, _, _ := strings.Cut(string(lang), "-")
	return code
}

// mayDictate excludes visitors on the phone channel, which faces the Internet: inference is expensive.
func (h *Host) mayDictate(who Session) bool {
	return h.Dictation != nil && (h.Channel == care.Kiosk || !who.IsVisitor())
}

// dictate answers a WAV recording with its read-back. The text is stored only if its form is submitted later.
func (h *Host) dictate(w http.ResponseWriter, r *http.Request) {
	status, body := h.transcribe(w, r)
	if r.Context().Err() != nil {
		w.WriteHeader(http.StatusServiceUnavailable)
		return // cancelled: keep no read-back for somebody who has left
	}
	if status == http.StatusTooManyRequests {
		w.Header().Set("Retry-After", "5")
	}
	h.part(w, r, status, "web/dictated", body)
}

func (h *Host) transcribe(w http.ResponseWriter, r *http.Request) (int, dictated) {
	who := h.Sessions.Of(r)
	if !h.mayDictate(who) {
		return http.StatusForbidden, dictated{Problem: "请先登录，再用语音输入。"}
	}
	caller := string(who.Actor.ID)
	if h.Channel == care.Kiosk {
		caller = string(h.Terminal)
	}
	text, err := "", dictation.ErrBusy
	if h.Dictation.Allow(caller, h.Now()) {
		var wav []byte
		if wav, err = io.ReadAll(http.MaxBytesReader(w, r.Body, LongestRecording)); err == nil {
			text, err = h.Dictation.Transcribe(r.Context(), wav, SpokenLanguage(r))
		}
	}
	_, oversize := errors.AsType[*http.MaxBytesError](err)
	switch {
	case err == nil:
		return http.StatusOK, dictated{Transcript: text}
	case errors.Is(err, dictation.ErrBusy):
		return http.StatusTooManyRequests, dictated{Problem: "语音输入正忙，请过几秒再说。"}
	case oversize, errors.Is(err, dictation.ErrLong):
		return http.StatusRequestEntityTooLarge, dictated{Problem: "一次最多说 30 秒，请分几次说。"}
	case errors.Is(err, dictation.ErrSilent):
		return http.StatusUnprocessableEntity, dictated{Problem: "没有听到您说话，请靠近一点再说。"}
	case errors.Is(err, sound.ErrFormat):
		return http.StatusBadRequest, dictated{Problem: "麦克风的声音读不出来"}
	case r.Context().Err() == nil:
		h.Log.Warn("dictation failed", "err", err)
	}
	return http.StatusServiceUnavailable, dictated{Problem: "语音输入现在不能用，请打字，或者请村医帮忙。"}
}
