package kiosk

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"xiangyi/devices/voicecommand"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/codec/sound"
	"xiangyi/protocol/host/dictation"
	"xiangyi/protocol/host/web"
)

// commandTimeout is how long a command waits for the transcription server before the built-in model answers.
const commandTimeout = 10 * time.Second

// recognition is what a recording may mean.
type recognition struct {
	transcript string
	commands   []voicecommand.Command // most likely first
	sure       bool                   // the first command runs unless the resident stops it
	taught     bool                   // the first command is a phrase that this station recorded
	urgent     bool                   // the transcript names a danger sign
}

// recogniseCommand prefers the transcription server. Where its transcript is no command, the built-in model's guesses are
// only offered, except for a call for help and a taught phrase, whose dialect the server may not know.
func (k *Kiosk) recogniseCommand(r *http.Request, wav []byte) (recognition, error) {
	taught := k.taught()
	builtin, err := classify(wav, taught)
	out := recognition{transcript: k.transcribe(r, wav)}
	if out.transcript == "" {
		return builtin, err
	}
	out.commands, out.sure = matchCommands(out.transcript, k.commandPhrases(taught))
	switch {
	case out.sure:
	case builtin.sure && builtin.commands[0] == "doctor":
		return builtin, nil
	case screening.RedFlag(out.transcript) != "":
		out.commands, out.urgent = []voicecommand.Command{"doctor"}, true
	case builtin.sure && builtin.taught:
		return builtin, nil
	default:
		for _, c := range builtin.commands {
			if !slices.Contains(out.commands, c) {
				out.commands = append(out.commands, c)
			}
		}
	}
	return out, nil
}

// transcribe returns "" if there is no server, or it gives no text in time.
func (k *Kiosk) transcribe(r *http.Request, wav []byte) string {
	server := k.Transcriber
	if server == nil || !server.Allow(string(k.Web.Terminal), k.Web.Now()) {
		return ""
	}
	ctx, cancel := context.WithTimeout(r.Context(), commandTimeout)
	defer cancel()
	text, err := server.Transcribe(ctx, wav, web.SpokenLanguage(r))
	if err != nil && !errors.Is(err, dictation.ErrSilent) {
		k.Log.Warn("transcription failed; using the built-in command model", "err", err)
	}
	return text
}

// classify runs the built-in model.
func classify(wav []byte, taught []voicecommand.Taught) (out recognition, err error) {
	recording, err := sound.ReadWAV(wav)
	if err != nil {
		return out, err
	}
	v, err := voicecommand.Hear(recording)
	if err != nil {
		return out, err
	}
	guesses := v.Guess(taught)
	out.sure = guesses[0].Chance >= voicecommand.Sure
	out.taught = slices.ContainsFunc(taught, func(t voicecommand.Taught) bool { return t.Phrase == guesses[0].Phrase })
	for _, g := range guesses[:2] {
		if g.Chance >= voicecommand.Possible {
			out.commands = append(out.commands, g.Command)
		}
	}
	return out, nil
}

// commandPhrases adds the station's phrases and the labels of all menu entries to the built-in phrases. An entry
// without a built-in command uses its path as one.
func (k *Kiosk) commandPhrases(taught []voicecommand.Taught) []voicecommand.Phrase {
	all := voicecommand.Phrases()
	for _, t := range taught {
		all = append(all, t.Phrase)
	}
	for _, s := range k.Web.Roster {
		for _, p := range s.Pages {
			if p.Entry == nil || !p.Channels.Has(care.Kiosk) {
				continue
			}
			command := voicecommand.Command(p.Path)
			for name, path := range opened {
				if path == p.Path {
					command = name
				}
			}
			all = append(all, voicecommand.Phrase{Command: command, Words: p.Entry.Label},
				voicecommand.Phrase{Command: command, Words: k.Web.Words.Text("en", p.Entry.Label)})
		}
	}
	return all
}
