package voicecommand

import (
	"cmp"
	"math"
	"slices"

	"xiangyi/protocol/codec/sound"
)

// Taught is a phrase in the voice of somebody of the station.
type Taught struct {
	Phrase
	Vector Vector
}

// Guess is a command that may have been meant. The chances of all commands, and
// of all that is none, make one.
type Guess struct {
	Phrase // the nearest way to say it
	Chance float64
}

// sharp is how much more likely a phrase is that sounds a little nearer; the
// model was taught with it.
const sharp = 16

// What a chance is worth. Both were chosen so that a wrong page opens rarely:
// DESIGN.md has the figures.
const (
	Sure     = 0.80 // from here on it is done
	Possible = 0.12 // from here on it is offered
)

// Hear is how a recording sounds.
func Hear(recording sound.Sound) (Vector, error) {
	spoken, err := speech(recording)
	if err != nil {
		return nil, err
	}
	m := trained()
	return m.head.vector(m.run(m.spectrum(spoken))), nil
}

// Guess lists the commands by their chance, best first. A station's own phrases
// stand beside those that ship.
func (v Vector) Guess(taught []Taught) []Guess {
	m := trained()
	best := map[Command]Guess{}
	nearest := map[Command]float32{}
	var all float64
	weigh := func(p Phrase, known Vector) {
		near := dot(known, v)
		weight := math.Exp(sharp * float64(near))
		all += weight
		if p.Command == "" {
			return
		}
		g, ok := best[p.Command]
		if !ok || near > nearest[p.Command] {
			g.Phrase, nearest[p.Command] = p, near
		}
		g.Chance += weight
		best[p.Command] = g
	}
	for i, known := range m.known {
		var p Phrase
		if i < len(m.phrases) {
			p = m.phrases[i]
		}
		weigh(p, known)
	}
	for _, t := range taught {
		weigh(t.Phrase, t.Vector)
	}
	out := make([]Guess, 0, len(best))
	for _, g := range best {
		g.Chance /= all
		out = append(out, g)
	}
	slices.SortFunc(out, func(a, b Guess) int {
		return cmp.Or(cmp.Compare(b.Chance, a.Chance), cmp.Compare(a.Command, b.Command))
	})
	return out
}

// Phrases are the ways to say commands that ship.
func Phrases() []Phrase { return slices.Clone(trained().phrases) }
