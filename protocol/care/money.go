package care

import (
	"fmt"

	"xiangyi/protocol/codec/normal"
)

// Signed is Yuan for an amount that may be negative.
func (f Fen) Signed() string {
	if f < 0 {
		return "-" + (-f).Yuan()
	}
	return f.Yuan()
}

// Fen is an amount of money in hundredths of a yuan.
type Fen int64

// Yuan is the amount as people read it: "12.50".
func (f Fen) Yuan() string { return fmt.Sprintf("%d.%02d", int64(f)/100, int64(f)%100) }

// MaxPrice is just under a million yuan.
const MaxPrice = 999_999_99

// ParseYuan reads an amount. It refuses fractions of a fen, and a comma that may be a decimal point.
func ParseYuan(text string) (Fen, bool) {
	n, err := normal.Fen(text)
	if err != nil || n > MaxPrice {
		return 0, false
	}
	return Fen(n), true
}
