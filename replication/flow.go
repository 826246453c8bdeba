package replication

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/frame"
)

// flow decides how much of a connection is under way: which frames, how large
// the next may be, and whether there is room for it. It does no input or output
// and reads no clock.
//
// The line's rate is what was delivered while a frame was under way, the largest
// of the last ten seconds; its round trip the shortest of thirty. Under way is what
// a round trip holds and two frames more, so that a long line never runs dry and
// something urgent waits behind little.
type flow struct {
	flights   []*flight
	bytes     int // under way
	delivered int // ever
	rates     []sample
	trips     []sample
	credit    int       // granted by the county; 0: nothing said
	until     time.Time // nothing is sent before
	told      bool      // by the county; else it is our own patience, which any answer ends
	fails     int       // in a row
	sent      map[line]mark
	squeeze   float64   // how much smaller Changes became in the newest frame
	broke     time.Time // when a frame was last not answered
	cut       time.Time // when the line was last cut with something on it
	heard     time.Time // when an answer came last
	drained   time.Time // when little was under way
}

// flight is a frame under way.
type flight struct {
	line        line
	first, last protocol.Seq
	bytes       int
	at          time.Time
	delivered   int // when it left
	round       int // of its line: an answer to an older one says nothing new
}

// mark is how far a line was sent, in which round.
type mark struct {
	seq   protocol.Seq
	round int
}

type sample struct {
	at time.Time
	v  float64
}

const (
	minFrame   = 2 << 10
	maxFrame   = 64 << 10
	firstFrame = 4 << 10
	share      = 300 * time.Millisecond // of the line, in one frame
	memory     = 10 * time.Second       // of rates; of round trips three times as long
)

// begin forgets what was under way, not what was learnt of the line.
func (f *flow) begin() { f.flights, f.bytes, f.sent = nil, 0, nil }

// rate in bytes a second, 0 while unknown.
func (f *flow) rate() float64 {
	most := 0.0
	for _, s := range f.rates {
		most = max(most, s.v)
	}
	return most
}

const (
	leastPatience   = time.Second
	unknownPatience = 10 * time.Second
)

// slowest is the longest that an answer of late took; 0: there was none.
func (f *flow) slowest() time.Duration {
	most := 0.0
	for _, s := range f.trips {
		most = max(most, s.v)
	}
	return time.Duration(most * float64(time.Second))
}

func (f *flow) trip() time.Duration {
	least := 0.0
	for i, s := range f.trips {
		if i == 0 || s.v < least {
			least = s.v
		}
	}
	return time.Duration(least * float64(time.Second))
}

// frame is how many bytes the next one should have.
func (f *flow) frame() int {
	if f.rate() == 0 {
		return firstFrame
	}
	return min(max(int(f.rate()*share.Seconds()), minFrame), maxFrame)
}

// budget is how many bytes of Changes make the next frame, before they are packed. Nothing
// overtakes what is urgent: where much of it waits, larger frames have fewer bytes in all, if
// the line stands for as long as one takes.
func (f *flow) budget(urgent bool, now time.Time) int {
	const mostBytes, asks = protocol.MaxFrameBytes / 2, 2 << 10
	if f.fails > 0 {
		return asks
	}
	bytes := f.frame()
	if urgent && now.Sub(f.cut) > memory {
		bytes = min(3*bytes, maxFrame)
	}
	return min(int(float64(bytes)*min(max(f.squeeze, 4), 24)), mostBytes)
}

// thin reports whether bytes are worth more than the time to save them.
func (f *flow) thin() bool { return f.rate() < 1<<19 }

// packed learns how much smaller Changes became.
func (f *flow) packed(changes []protocol.Change, bytes int) {
	size := 0
	for i := range changes {
		size += frame.Size(&changes[i])
	}
	f.squeeze = float64(size) / float64(bytes)
}

// room reports whether another frame may leave. An urgent one may when the
// window is full of others, once.
func (f *flow) room(now time.Time, urgent bool) bool {
	if now.Before(f.until) || f.asking() || f.overdue(now) > 0 {
		return false
	}
	if !urgent && now.Sub(f.drained) > 2*memory {
		// A queue on the line lengthens every round trip, and would make room for
		// itself: let it run out now and then, and see the way alone.
		if f.bytes > f.frame() {
			return false
		}
		f.drained = now
	}
	// The first answers say little of the rate: the window is never smaller than it began.
	window := max(2*f.frame()+int(f.rate()*f.trip().Seconds()), 2*firstFrame)
	if now.Sub(f.broke) < memory { // on a line that breaks often, what is under way is lost often
		window -= f.frame()
	}
	if f.credit > 0 {
		window = min(window, f.credit)
	}
	if urgent {
		window += f.frame()
	}
	return len(f.flights) == 0 || f.bytes < window
}

// left notes that a frame leaves.
func (f *flow) left(l line, first, last protocol.Seq, bytes int, now time.Time) *flight {
	if f.sent == nil {
		f.sent = map[line]mark{}
	}
	m := f.sent[l]
	f.sent[l] = mark{last, m.round}
	x := &flight{line: l, first: first, last: last, bytes: bytes, at: now, delivered: f.delivered, round: m.round}
	f.flights = append(f.flights, x)
	f.bytes += bytes
	return x
}

// after is behind which Change of a line the next frame begins.
func (f *flow) after(l line, held protocol.Seq) protocol.Seq {
	m := f.sent[l]
	if !slices.ContainsFunc(f.flights, func(x *flight) bool { return x.line == l && x.round == m.round }) {
		return held // all of it was answered; a county that came back from a backup holds less again
	}
	return max(held, m.seq)
}

// again has a line go on behind what the county holds.
func (f *flow) again(l line) {
	m := f.sent[l]
	f.sent[l] = mark{0, m.round + 1}
}

// landed takes a frame out that was answered, and learns from it.
func (f *flow) landed(x *flight, now time.Time) {
	f.out(x)
	f.answers()
	f.heard = now
	f.delivered += x.bytes
	took := max(now.Sub(x.at).Seconds(), 0.001)
	rate := sample{now, float64(f.delivered-x.delivered) / took}
	if quiet := len(f.rates) > 0 && now.Sub(f.rates[len(f.rates)-1].at) > memory; quiet {
		rate.v = max(rate.v, f.rates[len(f.rates)-1].v/2) // a quiet line is not a slow one
	}
	f.rates = remember(f.rates, rate, now, memory)
	f.trips = remember(f.trips, sample{now, took}, now, 3*memory)
}

// answers ends our own patience: there is somebody.
func (f *flow) answers() {
	f.fails = 0
	if !f.told {
		f.until = time.Time{}
	}
}

// failed takes a frame out that was not answered. What of its line left behind
// it will be answered with a gap; all of it goes again, after a pause where the
// county has to be spared.
func (f *flow) failed(x *flight, now time.Time, pause time.Duration) {
	f.out(x)
	if x.round == f.sent[x.line].round {
		f.again(x.line)
	}
	switch {
	case pause == 0: // the line was cut, and what was on it is gone
		f.broke, f.cut, f.drained = now, now, now
		f.answers()
	case f.fails == 0 || !x.at.Before(f.broke): // else it left with others that were not answered, and says nothing new
		f.fails++
		f.broke, f.until, f.told = now, now.Add(pause), false
	}
}

// asking reports whether one frame is under way to see whether somebody answers again. More
// would stand on a line that stands still, and go before all that is said once it moves.
func (f *flow) asking() bool {
	n := len(f.flights)
	return f.fails > 0 && n > 0 && !f.flights[n-1].at.Before(f.broke)
}

// stallGrowth is how many times the silence so far the next frame waits. Any answer or time-out ends the wait.
const stallGrowth = 4

// overdue is how long the next frame waits for others to share it, when an answer is overdue and a frame left
// a moment ago. On a line that was fast and stands still each Change would leave in a frame of its own. The wait grows
// with the silence, so that a stall collects few frames: they cost more bytes than large ones, and go first.
func (f *flow) overdue(now time.Time) time.Duration {
	n, trip := len(f.flights), f.trip()
	if n == 0 || trip == 0 {
		return 0
	}
	due := max(2*trip, 100*time.Millisecond)
	if now.Sub(f.flights[0].at) < due || now.Sub(f.heard) < due {
		return 0
	}
	last := f.flights[n-1].at
	silence := min(last.Sub(f.flights[0].at), last.Sub(f.heard)) // when the last frame left
	return max(0, max(due, stallGrowth*silence)-now.Sub(last))
}

// busy takes a frame out that the county put off.
func (f *flow) busy(x *flight, now time.Time, pause time.Duration) {
	f.failed(x, now, pause)
	f.fails, f.until, f.told = 0, now.Add(pause), true
}

func (f *flow) out(x *flight) {
	for i, y := range f.flights {
		if y == x {
			f.flights = append(f.flights[:i], f.flights[i+1:]...)
			f.bytes -= x.bytes
			return
		}
	}
}

func remember(all []sample, s sample, now time.Time, span time.Duration) []sample {
	kept := all[:0]
	for _, x := range all {
		if now.Sub(x.at) < span {
			kept = append(kept, x)
		}
	}
	return append(kept, s)
}

// patience is how long an answer to a frame that leaves now may take before it
// is asked for again: some times what the slowest of late took, since a repeat costs
// the same bytes again, but no longer, since a county's leader may have died with it. Who
// was not answered waits longer: on a line that stands still a repeat stands behind the first.
func (f *flow) patience() time.Duration {
	t := unknownPatience
	if slowest := f.slowest(); slowest > 0 {
		t = min(max(6*slowest, leastPatience), unknownPatience)
	}
	if r := f.rate(); r > 0 {
		t += time.Duration(4 * float64(f.bytes) / r * float64(time.Second))
	}
	return min(t<<min(f.fails, 4), time.Minute)
}
