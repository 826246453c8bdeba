package exam

import (
	"math/big"
	"strconv"
	"strings"

	"xiangyi/protocol"
)

// keptDigits is how exactly a converted value is kept; it is rounded to the
// measure's own digits only where it is shown.
const keptDigits = 4

// number is a value in millionths: exact, since no reading has more than six places.
type number int64

const whole number = 1_000_000

// read reads a plain decimal: sign, up to nine digits, up to six after the
// point. Exponents and longer texts are no instrument's reading, and a number
// of a gigabyte would be.
func read(d protocol.Decimal) (n number, ok bool) {
	digits, negative := strings.CutPrefix(string(d), "-")
	before, behind, _ := strings.Cut(digits, ".")
	if len(before) == 0 || len(before) > 9 || len(behind) > 6 {
		return 0, false
	}
	place := whole
	for _, part := range [...]string{before, behind} {
		for _, c := range []byte(part) {
			if c < '0' || c > '9' {
				return 0, false
			}
			n = 10*n + number(c-'0')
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
func limit(s string) number {
	n, ok := read(protocol.Decimal(s))
	if !ok {
		panic("exam: constant " + s)
	}
	return n
}

func (n number) rational() *big.Rat { return big.NewRat(int64(n), int64(whole)) }

// rational is for factors between units.
func rational(s string) *big.Rat {
	r, ok := new(big.Rat).SetString(s)
	if !ok {
		panic("exam: constant " + s)
	}
	return r
}

func (c conversion) apply(n number) *big.Rat {
	out := n.rational()
	return out.Mul(out.Add(out, c.Add), c.Times)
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

// fixed writes a fraction with exactly digits after the point.
func fixed(v *big.Rat, digits int) string { return v.FloatString(digits) }

// Figure is the value as people read it: the digits that came, or, where it was
// converted, the measure's own. Without a value it is "".
func (v *Value) Figure() string {
	switch {
	case v.Text != "":
		return v.Text
	case v.offScale() && v.above():
		return "HI"
	case v.offScale():
		return "LO"
	}
	return string(v.Comparator) + v.digits()
}

func (v *Value) digits() string {
	m, known := measures[v.Code]
	if v.Value == "" && v.Raw != nil {
		return string(v.Raw.Value)
	}
	if x, ok := read(v.Value); known && ok && v.converted() {
		return fixed(x.rational(), m.Round)
	}
	return string(v.Value)
}

// converted reports whether the kept value is not the one that came.
func (v *Value) converted() bool { return v.Raw != nil && v.Raw.Value != v.Value }

// Shown is the unit as people read it, a zh-CN key.
func (v *Value) Shown() string {
	if m, known := measures[v.Code]; known && v.Value != "" {
		return m.Shown
	}
	if v.Raw != nil {
		return v.Raw.Unit
	}
	return ""
}

// Name is the quantity in zh-CN, or the code that the instrument sent.
func (v *Value) Name() string {
	if m, known := measures[v.Code]; known {
		return m.Name
	}
	return v.Code
}
