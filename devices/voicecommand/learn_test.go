package voicecommand_test

import (
	"encoding/binary"
	"flag"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"xiangyi/devices/voicecommand"
)

var learn = flag.Bool("learn", false, "write vectors of the phrases that are new at the end of phrases.txt into model.bin")

// odd voices are no people's, and strangers measure.
var odd = []string{"Demonic", "croak", "whisper", "whisperf", "UniRobot", "AnxiousAndy", "anikaRobot", "fast", "max", "Alicia"}

// A phrase that came after the model was taught is known by how it sounds in many mouths, as one that a station teaches.
func TestEveryPhraseHasItsVector(t *testing.T) {
	text, err := os.ReadFile("training/other.txt")
	if err != nil {
		t.Fatal(err)
	}
	others := 0
	for line := range strings.Lines(string(text)) {
		if strings.TrimSpace(line) != "" && !strings.HasPrefix(line, "#") {
			others++
		}
	}
	phrases := voicecommand.Phrases()
	fresh := phrases[min(voicecommand.Vectors()-others, len(phrases)):]
	if !*learn {
		if voicecommand.Vectors() != len(phrases)+others {
			t.Errorf("%d vectors for %d phrases and %d other sentences; the end of phrases.txt is learned with -run EveryPhrase -learn, all else by training/train.py",
				voicecommand.Vectors(), len(phrases), others)
		}
		return
	}
	model, err := os.ReadFile("model.bin")
	if err != nil {
		t.Fatal(err)
	}
	var learned []byte
	for _, p := range fresh {
		for _, x := range average(t, p) {
			learned = binary.LittleEndian.AppendUint16(learned, uint16((math.Float32bits(x)+0x8000)>>16))
		}
	}
	end := len(model) - others*voicecommand.Size*2
	if err := os.WriteFile("model.bin", slices.Concat(model[:end], learned, model[end:]), 0o644); err != nil {
		t.Fatal(err)
	}
}

// late lengthens the vector of a phrase that the model was not taught: in other mouths it stays less alike. With 1.2 it is
// understood as often as the others, and nothing else is taken for it.
const late = 1.2

// average is how a phrase sounds in every voice that is no stranger's, in any room.
func average(t *testing.T, p voicecommand.Phrase) voicecommand.Vector {
	t.Helper()
	list, err := exec.Command("espeak-ng", "--voices=variant").Output()
	if err != nil {
		t.Fatal(err)
	}
	r, sum := rand.New(rand.NewPCG(5, 6)), make(voicecommand.Vector, voicecommand.Size)
	for line := range strings.Lines(string(list)) {
		_, name, is := strings.Cut(line, "!v/")
		if name = strings.TrimSpace(name); !is || slices.Contains(strangers, name) || slices.Contains(odd, name) || strings.Contains(name, " ") {
			continue
		}
		v, err := voicecommand.Hear(rooms[r.IntN(len(rooms))].in(r, spoken(t, p.Lang, name, p.Words, 110+r.IntN(120))))
		if err != nil {
			continue // this voice swallowed it
		}
		for i, x := range v {
			sum[i] += x
		}
	}
	var length float64
	for _, x := range sum {
		length += float64(x) * float64(x)
	}
	for i := range sum {
		sum[i] *= late / float32(math.Sqrt(length))
	}
	return sum
}
