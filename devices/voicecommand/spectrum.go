package voicecommand

import (
	"math"
	"math/bits"
	"math/cmplx"
)

const (
	// Rate is the samples a second that everything here is made for.
	Rate = 16000

	frame  = 512 // samples under one look
	window = 400 // of them that count
	hop    = 160
	bands  = 32
	range_ = 8 // bels between the loudest and the quietest that is told apart
)

// fade weighs the samples of a frame: 25 ms in its middle.
var fade = func() (w [frame]float64) {
	for i := range window {
		w[(frame-window)/2+i] = 0.5 - 0.5*math.Cos(2*math.Pi*float64(i)/window)
	}
	return w
}()

// spectrum gives the loudness of 32 bands, in bels, every 10 ms.
func (m *model) spectrum(sound []float32) [][bands]float32 {
	if len(sound) < frame {
		return nil
	}
	out := make([][bands]float32, (len(sound)-frame)/hop+1)
	loudest := float32(math.Inf(-1))
	var turn [frame]complex128
	for t := range out {
		for i, s := range sound[t*hop : t*hop+frame] {
			turn[i] = complex(float64(s)*fade[i], 0)
		}
		transform(&turn)
		for b := range bands {
			var power float64
			for _, e := range m.ears[b] {
				power += float64(e.weight) * real(turn[e.bin]*cmplx.Conj(turn[e.bin]))
			}
			out[t][b] = float32(math.Log10(max(power, 1e-10)))
			loudest = max(loudest, out[t][b])
		}
	}
	for t := range out {
		for b := range bands {
			out[t][b] = max(out[t][b], loudest-range_) + 2 // the net was taught with this shift
		}
	}
	return out
}

// twiddle are the roots of one.
var twiddle = func() (w [frame / 2]complex128) {
	for i := range w {
		w[i] = cmplx.Rect(1, -2*math.Pi*float64(i)/frame)
	}
	return w
}()

// transform is the fast Fourier transform in place.
func transform(x *[frame]complex128) {
	for i := range x {
		if j := int(bits.Reverse16(uint16(i)) >> 7); j > i {
			x[i], x[j] = x[j], x[i]
		}
	}
	for size := 2; size <= frame; size *= 2 {
		for start := 0; start < frame; start += size {
			for k := range size / 2 {
				a, b := x[start+k], x[start+k+size/2]*twiddle[k*frame/size]
				x[start+k], x[start+k+size/2] = a+b, a-b
			}
		}
	}
}
