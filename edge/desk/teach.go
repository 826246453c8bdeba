package desk

import (
	"errors"
	"io"
	"net/http"

	"xiangyi/devices/voicecommand"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/speech"
	"xiangyi/protocol/codec/sound"
	"xiangyi/protocol/host/web"
)

// teach makes a phrase of a recording. The recording itself is kept nowhere.
func (d *Desk) teach(w http.ResponseWriter, r *http.Request) {
	b, err := io.ReadAll(http.MaxBytesReader(w, r.Body, web.LongestRecording))
	if err != nil {
		http.Error(w, "recording too long", http.StatusRequestEntityTooLarge)
		return
	}
	answer := web.Heard{Title: "记住了", Text: "换个人、换个说法再录几遍，会听得更准。"}
	if err := d.learn(r, b); err != nil {
		refusal, refused := protocol.AsRefusal(err)
		if !refused {
			d.Log.Error("a phrase cannot be learned", "err", err)
			refusal = protocol.Refuse("trouble", "这一步没有办成，请再录一遍")
		}
		d.Tire(r)
		lang := d.Lang(r)
		answer = web.Heard{Title: "没有记住", Text: d.Words.Text(lang, refusal.Words, refusal.Args...)}
	}
	d.Part(w, r, "web/heard", answer)
}

func (d *Desk) learn(r *http.Request, recording []byte) error {
	if d.Sessions.Of(r).IsVisitor() { // to listen is work, which nobody does for a stranger
		return protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	said, err := sound.ReadWAV(recording)
	if err != nil {
		return protocol.Refuse("bad-sound", "麦克风的声音读不出来")
	}
	v, err := voicecommand.Hear(said)
	switch {
	case errors.Is(err, voicecommand.ErrLong):
		return protocol.Refuse("too-long", "这句话太长，请短一点")
	case err != nil:
		return protocol.Refuse("silent", "没有听到声音")
	}
	q := r.URL.Query()
	input, err := protocol.Encode(speech.Teaching{Command: q.Get("command"), Words: q.Get("words"), Sound: v.Bytes()})
	if err != nil {
		return err
	}
	_, err = d.Do(r.Context(), care.Request{Actor: d.Actor(d.Sessions.Of(r)), Name: speech.Teach, Input: input})
	return err
}
