package voicecommand

import (
	"bufio"
	"bytes"
	_ "embed"
	"encoding/binary"
	"math"
	"strings"
	"sync"
)

// The model: 16-bit numbers in the order in which read takes them. DESIGN.md
// says where they come from.
//
//go:embed model.bin
var modelBytes []byte

//go:embed phrases.txt
var phraseText string

// entry is the share of one tone in a band.
type entry struct {
	bin    int
	weight float32
}

// model is everything that was learned. It is never written to after it was read.
type model struct {
	ears         [bands][]entry
	firstWeights []float32
	firstBias    []float32
	layers       []layer
	head         head
	phrases      []Phrase
	known        []Vector // of each phrase, then of what people also say and means no command
}

// Phrase is one way to say a command.
type Phrase struct {
	Command Command
	Lang    string // cmn, yue, en
	Words   string
}

// Command is what a phrase asks for: "booking", "louder".
type Command string

// trained gives the model that ships.
var trained = sync.OnceValue(func() *model {
	m, r := &model{phrases: readPhrases(phraseText)}, reader(modelBytes)
	for b := range bands {
		for bin, w := range r.take(frame/2 + 1) {
			if w != 0 {
				m.ears[b] = append(m.ears[b], entry{bin, w})
			}
		}
	}
	m.firstWeights, m.firstBias = r.take(24*9), r.take(24)
	in := 24
	for block, out := range []int{24, 48, 72, 96, 96} {
		steps := 4
		if block == 0 {
			steps = 2
		}
		for i := range steps {
			l := layer{inTime: i%2 == 1, in: in, out: out, weights: r.take(out * 3 * in), bias: r.take(out)}
			if i == steps-1 {
				l.pool = [2]int{2 - block%2, 2}
			}
			m.layers, in = append(m.layers, l), out
		}
	}
	m.layers = append(m.layers, layer{inTime: true, in: in, out: in, weights: r.take(in * 3 * in), last: true})
	m.head.read(&r, in)
	for len(r) > 0 {
		m.known = append(m.known, Vector(r.take(size)))
	}
	return m
})

// reader takes numbers off the front: the upper half of a 32-bit float each.
type reader []byte

func (r *reader) take(n int) []float32 {
	out := make([]float32, n)
	for i := range out {
		out[i] = math.Float32frombits(uint32(binary.LittleEndian.Uint16((*r)[2*i:])) << 16)
	}
	*r = (*r)[2*n:]
	return out
}

func readPhrases(text string) []Phrase {
	var out []Phrase
	for s := bufio.NewScanner(bytes.NewReader([]byte(text))); s.Scan(); {
		if f := strings.Split(s.Text(), "\t"); len(f) >= 3 {
			out = append(out, Phrase{Command(f[0]), f[1], f[2]})
		}
	}
	return out
}
