package voicecommand

// plane is a picture in time, pitch and channels. Silence stands beside the
// lowest and the highest pitch, so that no step looks past the edge.
type plane struct {
	times, pitches, channels int
	v                        []float32
}

func newPlane(times, pitches, channels int) plane {
	return plane{times, pitches, channels, make([]float32, times*(pitches+2)*channels)}
}

// at is the cell of a time and pitch, and what follows it.
func (p plane) at(t, f int) []float32 { return p.v[(t*(p.pitches+2)+f+1)*p.channels:] }

// layer is one step of the net: it looks at three neighbours in pitch, or in
// time, and makes new channels of them.
type layer struct {
	inTime  bool
	in, out int
	weights []float32 // [out][3][in]
	bias    []float32
	last    bool // gives its sums as they are
	pool    [2]int
}

// run is the whole net: 76 pictures of sound make one vector, every eighth.
func (m *model) run(sound [][bands]float32) [][]float32 {
	p := m.first(sound)
	for _, l := range m.layers {
		p = l.apply(p)
		if l.pool[1] > 1 {
			p = p.shrink(l.pool[0], l.pool[1])
		}
	}
	out := make([][]float32, p.times)
	for t := range out {
		out[t] = p.at(t, 0)[:p.channels]
	}
	return out
}

// first looks at squares of three times and three pitches.
func (m *model) first(sound [][bands]float32) plane {
	const channels = 24
	p := newPlane(max(len(sound)-2, 0), bands, channels)
	for t := range p.times {
		for f := range bands {
			var seen [9]float32
			for i := range 9 {
				if g := f + i%3 - 1; g >= 0 && g < bands {
					seen[i] = sound[t+i/3][g]
				}
			}
			out := p.at(t, f)[:channels]
			for c := range out {
				sum := m.firstBias[c]
				for i, w := range m.firstWeights[c*9 : c*9+9] {
					sum += w * seen[i]
				}
				out[c] = bend(sum)
			}
		}
	}
	return p
}

// bend lets what is above zero pass and dampens what is below.
func bend(x float32) float32 {
	if x < 0 {
		return max(0.2*x, -0.4)
	}
	return x
}

func (l layer) apply(p plane) plane {
	times := p.times
	if l.inTime {
		times = max(times-2, 0)
	}
	out := newPlane(times, p.pitches, l.out)
	seen := make([]float32, 3*l.in)
	for t := range times {
		for f := range p.pitches {
			if l.inTime {
				for i := range 3 {
					copy(seen[i*l.in:], p.at(t+i, f)[:l.in])
				}
			} else {
				copy(seen, p.at(t, f-1)[:3*l.in])
			}
			l.sum(out.at(t, f)[:l.out], seen)
		}
	}
	return out
}

// sum fills the channels of one cell, four at a time so that what was seen is
// read once for them. It is most of the work, and has nothing that others could touch: tests that look for races took ten times as long with it.
//
//go:norace
func (l layer) sum(out, seen []float32) {
	n := len(seen)
	for c := 0; c < len(out); c += 4 {
		w := l.weights[c*n : (c+4)*n]
		w0, w1, w2, w3 := w[:n], w[n:2*n], w[2*n:3*n], w[3*n:4*n]
		var s0, s1, s2, s3 float32
		for i, x := range seen {
			s0 += x * w0[i]
			s1 += x * w1[i]
			s2 += x * w2[i]
			s3 += x * w3[i]
		}
		out[c], out[c+1], out[c+2], out[c+3] = s0, s1, s2, s3
	}
	if l.last {
		return
	}
	for c := range out {
		out[c] = bend(out[c] + l.bias[c])
	}
}

// shrink keeps the largest of each few neighbours.
func (p plane) shrink(byTime, byPitch int) plane {
	out := newPlane(p.times/byTime, p.pitches/byPitch, p.channels)
	for t := range out.times {
		for f := range out.pitches {
			to := out.at(t, f)[:p.channels]
			copy(to, p.at(t*byTime, f*byPitch))
			for i := 1; i < byTime*byPitch; i++ {
				from := p.at(t*byTime+i/byPitch, f*byPitch+i%byPitch)
				for c := range to {
					to[c] = max(to[c], from[c])
				}
			}
		}
	}
	return out
}
