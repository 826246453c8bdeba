package vitalsigns

import (
	"math/big"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/observation"
)

// keptDigits is how exactly a converted value is kept; it is rounded to the
// measure's own digits only where it is shown.
const keptDigits = 4

// plain rewrites a number with an exponent or binary floating-point noise (41.29999923706055) to keptDigits places.
func plain(d protocol.Decimal) protocol.Decimal {
	_, fraction, _ := strings.Cut(string(d), ".")
	if len(fraction) <= keptDigits && !strings.ContainsAny(string(d), "eE") {
		return d
	}
	x, err := strconv.ParseFloat(string(d), 64)
	exact := new(big.Rat).SetFloat64(x)
	if err != nil || exact == nil {
		return d
	}
	return decimal(exact, keptDigits)
}

// limit reads a constant of the tables.
func limit(s string) observation.Number {
	n, ok := observation.Read(protocol.Decimal(s))
	if !ok {
		panic("exam: constant " + s)
	}
	return n
}

// decimal writes a fraction with at most digits after the point.
func decimal(v *big.Rat, digits int) protocol.Decimal {
	s := v.FloatString(digits)
	if strings.Contains(s, ".") {
		s = strings.TrimRight(strings.TrimRight(s, "0"), ".")
	}
	if s == "-0" {
		s = "0"
	}
	return protocol.Decimal(s)
}
