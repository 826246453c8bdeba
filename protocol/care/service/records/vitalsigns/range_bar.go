package vitalsigns

import (
	"strconv"

	"xiangyi/protocol/care/screen/rangebar"
)

// Bar places the figure in its range. It is nil unless the figure and both limits are numbers.
func (f Figure) Bar() *rangebar.Bar {
	var numbers [3]float64
	for i, text := range []string{f.Figure, f.Low, f.High} {
		n, err := strconv.ParseFloat(text, 64)
		if err != nil {
			return nil
		}
		numbers[i] = n
	}
	return rangebar.New(numbers[0], numbers[1], numbers[2], f.Mark)
}
