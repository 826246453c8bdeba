package observation

import (
	"math/big"
	"strings"

	"xiangyi/protocol"
)

// Number is a value in millionths: exact, since no reading has more than six places.
type Number int64

// Whole is the Number 1.
const Whole Number = 1_000_000

func (n Number) Rational() *big.Rat { return big.NewRat(int64(n), int64(Whole)) }

// Fixed writes a fraction with exactly digits after the point.
func Fixed(v *big.Rat, digits int) string { return v.FloatString(digits) }

// Read reads a plain decimal: sign, up to nine digits, up to six after the
// point. Exponents and longer texts are no instrument's reading, and a number
// of a gigabyte would be.
func Read(d protocol.Decimal) (n Number, ok bool) {
	digits, negative := strings.CutPrefix(string(d), "-")
	before, behind, _ := strings.Cut(digits, ".")
	if len(before) == 0 || len(before) > 9 || len(behind) > 6 {
		return 0, false
	}
	place := Whole
	for _, part := range [...]string{before, behind} {
		for _, c := range []byte(part) {
			if c < '0' || c > '9' {
				return 0, false
			}
			n = 10*n + Number(c-'0')
		}
	}
	for range behind {
		place /= 10
	}
	if negative {
		n = -n
	}
	return n * place, true
}

// rational is for factors between units.
func rational(s string) *big.Rat {
	r, ok := new(big.Rat).SetString(s)
	if !ok {
		panic("exam: constant " + s)
	}
	return r
}
