package voicecommand

import "math"

// size of the vector of an utterance.
const size = 64

// Vector is how an utterance sounds, of length one: alike for the same words in
// different mouths. Words cannot be made of it again, nor a voice.
type Vector []float32

// head reads the net's vectors one after another and remembers what matters: a
// gated recurrent unit.
type head struct {
	mean, spread []float32
	memory       int
	in, back     []float32 // [reset, update, new][memory][...]
	inBias       []float32
	backBias     []float32
	out, outBias []float32
}

func (h *head) read(r *reader, in int) {
	h.memory = 96
	h.mean, h.spread = r.take(in), r.take(in)
	h.in, h.back = r.take(3*h.memory*in), r.take(3*h.memory*h.memory)
	h.inBias, h.backBias = r.take(3*h.memory), r.take(3*h.memory)
	h.out, h.outBias = r.take(size*h.memory), r.take(size)
}

func (h *head) vector(seen [][]float32) Vector {
	memory := make([]float32, h.memory)
	normal := make([]float32, len(h.mean))
	for _, x := range seen {
		for i := range normal {
			normal[i] = (x[i] - h.mean[i]) / h.spread[i]
		}
		in, back := times(h.in, normal, h.inBias), times(h.back, memory, h.backBias)
		for i := range memory {
			reset, update := gate(in[i]+back[i]), gate(in[h.memory+i]+back[h.memory+i])
			fresh := float32(math.Tanh(float64(in[2*h.memory+i] + reset*back[2*h.memory+i])))
			memory[i] = (1-update)*fresh + update*memory[i]
		}
	}
	return unit(times(h.out, memory, h.outBias))
}

func gate(x float32) float32 { return float32(1 / (1 + math.Exp(-float64(x)))) }

// times multiplies a matrix, row by row, with x and adds bias.
func times(matrix, x, bias []float32) []float32 {
	out := make([]float32, len(bias))
	for i := range out {
		out[i] = bias[i] + dot(matrix[i*len(x):], x)
	}
	return out
}

func dot(a, b []float32) float32 {
	var sum float32
	for i, x := range b {
		sum += x * a[i]
	}
	return sum
}

func unit(v []float32) Vector {
	length := float32(math.Sqrt(float64(dot(v, v))))
	for i := range v {
		v[i] /= max(length, 1e-9)
	}
	return v
}

// Bytes is the vector as a record keeps it.
func (v Vector) Bytes() []byte {
	out := make([]byte, len(v))
	for i, x := range v {
		out[i] = byte(int8(math.Round(float64(x) * 127)))
	}
	return out
}

// VectorOf reads what Bytes wrote. Anything else sounds like nothing at all.
func VectorOf(b []byte) Vector {
	v := make(Vector, size)
	if len(b) != size {
		return v
	}
	for i := range v {
		v[i] = float32(int8(b[i]))
	}
	return unit(v)
}
