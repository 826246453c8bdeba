package credentials

import (
	"errors"
	"io"
	"os"
	"slices"
	"time"

	"xiangyi/edge/stationapi"
	"xiangyi/protocol/seal"
)

// A station draws another secret of its own once a year, at a start, or when an operator asks for one. Nobody there has to do anything. It lies in the papers
// before the records hear of it, so that the power may go at any moment; they come to rest under it in the background.

const turnTime = 365 * 24 * time.Hour

type laterSecret struct {
	Number uint32    `json:"number"`
	Secret []byte    `json:"secret"`
	Drawn  time.Time `json:"drawn"`
}

// Turn draws the station's next secret when it is time. Call it before Secrets, at a start: what runs has the ones of before. Where it fails, the
// station goes on with those.
func (p *Papers) Turn() {
	h := p.now()
	since := h.Welcome.At
	if len(h.Later) > 0 {
		since = h.Later[len(h.Later)-1].Drawn
	}
	_, err := os.Stat(stationapi.TurnFile(p.Path))
	asked := err == nil
	if h.Welcome.Site == "" || !asked && !p.Now().After(since.Add(turnTime)) {
		return
	}
	if err := p.turn(); err != nil {
		p.Log.Error("this station's own secret stays as it was", "err", err)
		return
	}
	if err := os.Remove(stationapi.TurnFile(p.Path)); asked && err != nil {
		p.Log.Error("this station has another secret of its own, and will draw one more at its next start", "err", err)
	}
}

func (p *Papers) turn() error {
	next := laterSecret{Secret: make([]byte, 32), Drawn: p.Now()}
	if _, err := io.ReadFull(p.Rand, next.Secret); err != nil {
		return err
	}
	return p.change(func(h *held) {
		next.Number = seal.First + 1
		if n := len(h.Later); n > 0 {
			next.Number = h.Later[n-1].Number + 1
		}
		h.Later = append(slices.Clone(h.Later), next)
	})
}

// Keep forgets the secrets between the first, on which more hangs than values, and those that the records need.
func (p *Papers) Keep(needs []uint32) error {
	if len(needs) == 0 {
		return nil
	}
	oldest := slices.Min(needs)
	spent := func(l laterSecret) bool { return l.Number < oldest }
	if !slices.ContainsFunc(p.now().Later, spent) {
		return nil
	}
	return p.change(func(h *held) { h.Later = slices.DeleteFunc(slices.Clone(h.Later), spent) })
}

func (h *held) later() (out []seal.Later, err error) {
	for _, l := range h.Later {
		if len(l.Secret) != 32 {
			return nil, errors.New("papers: a secret is damaged: enrol this station again")
		}
		out = append(out, seal.Later{Number: l.Number, Values: [32]byte(l.Secret)})
	}
	return out, nil
}
