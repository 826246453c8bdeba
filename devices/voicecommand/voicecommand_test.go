package voicecommand_test

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"xiangyi/devices/voicecommand"
	"xiangyi/protocol/codec/sound"
)

var (
	all    = flag.Bool("all", false, "say every phrase in every room, and print the table of DESIGN.md")
	sounds = flag.String("sounds", "", "a folder of recordings to measure with")
)

// strangers are voices that the model was not taught with.
var strangers = []string{"f3", "klatt3", "m4", "grandpa", "linda", "Andy", "victor", "steph2", "pablo", "benjamin"}

var voiceOf = map[string]string{"cmn": "cmn-latn-pinyin", "yue": "yue", "en": "en"}

// spoken is a phrase in a voice, with the room's quiet around it.
func spoken(t *testing.T, lang, variant, text string, pace int) sound.Sound {
	t.Helper()
	path, err := exec.LookPath("espeak-ng")
	if err != nil {
		if os.Getenv("REQUIRE_BROWSER") == "1" {
			t.Fatal(err)
		}
		t.Skip(err)
	}
	cmd := exec.Command(path, "-v", voiceOf[lang]+"+"+variant, "-s", strconv.Itoa(pace), "--stdin", "--stdout")
	cmd.Stdin = strings.NewReader(text)
	var out bytes.Buffer
	cmd.Stdout = &out
	if err := cmd.Run(); err != nil {
		t.Fatal(err)
	}
	s, err := sound.ReadWAV(out.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	quiet := make([]int16, s.Rate/2)
	s.Samples = append(append(append([]int16{}, quiet...), s.Samples...), quiet...)
	return s
}

// others are what people say beside commands.
var others = []string{"今天天气很好", "你吃饭了没有", "我的孩子在广州上班", "这个要多少钱", "等一下我先打个电话", "昨天晚上没有睡好", "请你让一让", "我来拿一点感冒药", "他家里种了很多荔枝",
	"下个星期再说吧", "你叫什么名字", "电视机坏了", "路上小心", "这张椅子可以坐吗", "谢谢你啊", "明天几点钟开门"}

// tally counts what the kiosk would do: act, or ask with two buttons.
type tally struct{ right, offered, asked, wrong, n int }

func (c *tally) count(g []voicecommand.Guess, want voicecommand.Command) {
	c.n++
	switch {
	case g[0].Chance >= voicecommand.Sure && g[0].Command == want:
		c.right++
	case g[0].Chance >= voicecommand.Sure:
		c.wrong++
	case g[0].Command == want || g[1].Command == want:
		c.offered++
	default:
		c.asked++
	}
}

func (c tally) String() string {
	part := func(n int) float64 { return 100 * float64(n) / float64(max(c.n, 1)) }
	return fmt.Sprintf("%4d said: %3.0f%% done, %3.0f%% offered, %3.0f%% asked again, %4.1f%% wrong", c.n, part(c.right), part(c.offered), part(c.asked), part(c.wrong))
}

// rooms are where people speak.
var rooms = []struct {
	name string
	in   func(*rand.Rand, sound.Sound) sound.Sound
}{
	{"quiet", func(_ *rand.Rand, s sound.Sound) sound.Sound { return s }},
	{"fan", func(r *rand.Rand, s sound.Sound) sound.Sound { return noisy(r, s, 10) }},
	{"hall", hall},
	{"telephone", func(r *rand.Rand, s sound.Sound) sound.Sound { return noisy(r, s, 25).At(8000) }},
}

// noisy adds a hum and a hiss that are so many decibels below the voice.
func noisy(r *rand.Rand, s sound.Sound, below float64) sound.Sound {
	var power, hum float64
	for _, v := range s.Samples {
		power += 2 * float64(v) * float64(v) / float64(len(s.Samples)) // half of it is quiet
	}
	level := math.Sqrt(power) * math.Pow(10, -below/20)
	out := sound.Sound{Rate: s.Rate, Samples: make([]int16, len(s.Samples))}
	for i, v := range s.Samples {
		hum = 0.9*hum + r.NormFloat64()
		out.Samples[i] = int16(max(-32768, min(32767, float64(v)/2+level/2*(0.4*hum+0.4*r.NormFloat64()))))
	}
	return out
}

// hall has an echo that dies away within half a second.
//
//go:norace
func hall(r *rand.Rand, s sound.Sound) sound.Sound {
	out := sound.Sound{Rate: s.Rate, Samples: make([]int16, len(s.Samples))}
	type wall struct {
		late int
		much float64
	}
	var walls []wall
	for range 150 {
		after := 0.004 + 0.4*r.Float64()
		walls = append(walls, wall{int(after * float64(s.Rate)), 0.25 * r.NormFloat64() * math.Pow(10, -3*after/0.45)})
	}
	for i := range s.Samples {
		sum := float64(s.Samples[i])
		for _, w := range walls {
			if i >= w.late {
				sum += w.much * float64(s.Samples[i-w.late])
			}
		}
		out.Samples[i] = int16(max(-32768, min(32767, sum/2)))
	}
	return out
}

func TestStrangersAreUnderstood(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	sum, talk := &tally{}, &tally{}
	for n, room := range rooms {
		heard := map[string]*tally{"cmn": {}, "yue": {}, "en": {}}
		for i, p := range voicecommand.Phrases() {
			if !*all && i%20 != 5*n {
				continue
			}
			said := room.in(r, spoken(t, p.Lang, strangers[(3*i+n)%len(strangers)], p.Words, 120+r.IntN(90)))
			v, err := voicecommand.Hear(said)
			if err != nil {
				t.Errorf("%s, %s: %v", room.name, p.Words, err)
				continue
			}
			guess := v.Guess(nil)
			heard[p.Lang].count(guess, p.Command)
			sum.count(guess, p.Command)
		}
		for i, words := range others {
			if !*all && i%8 != n {
				continue
			}
			if v, err := voicecommand.Hear(room.in(r, spoken(t, "cmn", strangers[(i+n)%len(strangers)], words, 120+r.IntN(90)))); err == nil {
				talk.count(v.Guess(nil), "")
			}
		}
		for _, lang := range []string{"cmn", "yue", "en"} {
			t.Logf("%-9s %s  %s", room.name, lang, heard[lang])
		}
	}
	t.Logf("other talk     %s", talk)
	if sum.right*10 < sum.n*6 || sum.wrong*20 > sum.n || talk.wrong*8 > talk.n {
		t.Errorf("commands: %s; other talk: %s", sum, talk)
	}
}

// TestRecordings measures with people's own voices: -sounds names a folder with a
// folder of WAV files for each command, and one named "none" for other talk.
func TestRecordings(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(*sounds, "*", "*.wav"))
	if err != nil || *sounds != "" && len(files) == 0 {
		t.Fatalf("no recordings in %s: %v", *sounds, err)
	}
	heard := map[bool]*tally{true: {}, false: {}}
	for _, f := range files {
		b, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		said, err := sound.ReadWAV(b)
		if err != nil {
			t.Fatalf("%s: %v", f, err)
		}
		want := voicecommand.Command(filepath.Base(filepath.Dir(f)))
		if v, err := voicecommand.Hear(said); err == nil {
			heard[want != "none"].count(v.Guess(nil), want)
		}
	}
	t.Logf("commands %s", heard[true])
	t.Logf("others   %s", heard[false])
}

func TestNoiseIsNoCommand(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	noise := sound.Sound{Rate: voicecommand.Rate, Samples: make([]int16, 2*voicecommand.Rate)}
	if _, err := voicecommand.Hear(noise); !errors.Is(err, voicecommand.ErrSilent) {
		t.Errorf("silence: %v", err)
	}
	for i := range noise.Samples {
		noise.Samples[i] = int16(3000 * r.NormFloat64())
	}
	if v, err := voicecommand.Hear(noise); err == nil && v.Guess(nil)[0].Chance >= voicecommand.Sure {
		t.Errorf("noise is taken for %v", v.Guess(nil)[0])
	}
	long := sound.Sound{Rate: voicecommand.Rate, Samples: make([]int16, 10*voicecommand.Rate)}
	for i := range long.Samples {
		if i/3000%2 == 0 { // as syllables come and go
			long.Samples[i] = int16(3000 * r.NormFloat64())
		}
	}
	if _, err := voicecommand.Hear(long); !errors.Is(err, voicecommand.ErrLong) {
		t.Errorf("ten seconds of talk: %v", err)
	}
}

func TestAStationTeachesItsOwnWords(t *testing.T) {
	say := func(voice string, pace int) voicecommand.Vector {
		v, err := voicecommand.Hear(spoken(t, "yue", voice, "阿婆嚟睇症", pace))
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	before := say("klatt3", 150).Guess(nil)[0]
	own := []voicecommand.Taught{{Phrase: voicecommand.Phrase{Command: "booking", Words: "阿婆嚟睇症"}, Vector: voicecommand.VectorOf(say("f3", 150).Bytes())},
		{Phrase: voicecommand.Phrase{Command: "booking", Words: "阿婆嚟睇症"}, Vector: voicecommand.VectorOf(say("m4", 170).Bytes())}}
	after := say("klatt3", 150).Guess(own)[0]
	if before.Chance >= voicecommand.Sure || after.Command != "booking" || after.Chance < voicecommand.Sure {
		t.Errorf("before it was taught: %v; after: %v", before, after)
	}
}
