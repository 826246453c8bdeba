package voicecommand

import (
	"errors"
	"math"
	"slices"

	"xiangyi/protocol/codec/sound"
)

// What a recording may be refused for; each has its own advice.
var (
	ErrSilent = errors.New("ear: nobody spoke")
	ErrLong   = errors.New("ear: this is no short command")
)

// longest is what a command may last; most last a second.
const longest = 4 * Rate

const (
	beat   = Rate / 100 // loudness is looked at every 10 ms
	margin = 35 * beat  // of quiet on both sides, as the net needs it
	pause  = 45         // beats of silence that end an utterance
	loud   = 1500       // to which every voice is brought
)

// speech cuts a recording to what was said, with a margin, at one loudness.
func speech(recording sound.Sound) ([]float32, error) {
	heard := recording.At(Rate).Samples
	power := make([]float64, len(heard)/beat)
	for i := range power {
		for _, s := range heard[i*beat : (i+1)*beat] {
			power[i] += float64(s) * float64(s) / beat
		}
	}
	from, to := utterance(power)
	if to-from < 12 {
		return nil, ErrSilent
	}
	if (to-from)*beat > longest {
		return nil, ErrLong
	}
	var mean float64
	for _, p := range power[from:to] {
		mean += p / float64(to-from)
	}
	gain := float32(loud / math.Sqrt(mean))
	out := make([]float32, (to-from)*beat+2*margin)
	for i := range out {
		if at := from*beat - margin + i; at >= 0 && at < len(heard) {
			out[i] = gain * float32(heard[at])
		}
	}
	return out, nil
}

// utterance finds the loudest stretch without a long pause: from, to in beats.
func utterance(power []float64) (from, to int) {
	if len(power) == 0 {
		return 0, 0
	}
	sorted := slices.Sorted(slices.Values(power))
	floor, top := sorted[len(sorted)/10], sorted[len(sorted)-1-len(sorted)/100]
	// Speech stands well above the room, and above what any microphone hisses.
	least := max(6*floor, top/1500, 40*40)
	if floor > top/30 {
		least = max(2*floor, 40*40) // it was spoken all the time, or the room is loud
	}
	var most, sum float64
	begin, end := -1, -1
	for i, p := range power {
		if p < least {
			continue
		}
		if begin < 0 || i-end > pause {
			begin, sum = i, 0
		}
		end, sum = i+1, sum+p
		if sum > most {
			most, from, to = sum, begin, end
		}
	}
	return max(0, from-2), min(len(power), to+4)
}
