package observation

import (
	"math"

	"xiangyi/protocol"
	"xiangyi/protocol/clinical"
)

// Value is one measured quantity of an Observation.
type Value struct {
	Code    string           `json:"code"`             // LOINC; what the instrument said where it is unknown
	Also    []string         `json:"also,omitempty"`   // further LOINC codes of the same thing
	Value   protocol.Decimal `json:"value,omitempty"`  // in Unit, with the digits that came; empty when there is none
	Unit    string           `json:"unit,omitempty"`   // UCUM
	Raw     *Raw             `json:"raw,omitempty"`    // as it came, when Value and Unit say it otherwise
	Absent  string           `json:"absent,omitempty"` // why there is no value: "not-valid", "sensor-off", ...
	Quality Quality          `json:"quality"`
	Doubt   string           `json:"doubt,omitempty"` // why Quality is not ok: "implausible", "unknown-unit", ...
	Flag    Flag             `json:"flag,omitempty"`
	Range   *Range           `json:"range,omitempty"` // by which Flag was set
	Rest    protocol.Rest    `json:",unknown"`

	Comparator clinical.Comparator `json:"comparator,omitempty"` // without a Value: the instrument showed HI or LO
	Text       string              `json:"text,omitempty"`       // what came in place of a number
}

// Figure is the value as people read it: the digits that came, or, where it was
// converted, the measure's own. Without a value it is "".
func (v *Value) Figure() string {
	switch {
	case v.Text != "":
		return v.Text
	case v.OffScale() && v.Above():
		return "HI"
	case v.OffScale():
		return "LO"
	}
	return string(v.Comparator) + v.digits()
}

// Shown is the unit as people read it, a zh-CN key.
func (v *Value) Shown() string {
	if m, known := Measures[v.Code]; known && v.Value != "" {
		return m.Shown
	}
	if v.Raw != nil {
		return v.Raw.Unit
	}
	return ""
}

// Name is the quantity in zh-CN, or the code that the instrument sent.
func (v *Value) Name() string {
	if m, known := Measures[v.Code]; known {
		return m.Name
	}
	return v.Code
}

func (v *Value) Above() bool {
	return v.Comparator == clinical.GreaterThan || v.Comparator == clinical.AtLeast
}

func (v *Value) digits() string {
	m, known := Measures[v.Code]
	if v.Value == "" && v.Raw != nil {
		return string(v.Raw.Value)
	}
	if x, ok := Read(v.Value); known && ok && v.converted() {
		return Fixed(x.Rational(), m.Round)
	}
	return string(v.Value)
}

// OffScale reports whether the instrument showed HI or LO in place of a number.
func (v *Value) OffScale() bool { return v.Comparator != "" && v.Value == "" && v.Raw == nil }

// converted reports whether the kept value is not the one that came.
func (v *Value) converted() bool { return v.Raw != nil && v.Raw.Value != v.Value }

// Quantity is a kept value as the limits take it. HI and LO lie beyond every limit on their side.
func (v *Value) Quantity() clinical.Quantity {
	q := clinical.Quantity{Comparator: v.Comparator, Unit: clinical.Unit(Measures[v.Code].Unit)}
	q.Value, _ = v.Value.Float()
	if v.OffScale() && v.Above() {
		q.Value = math.MaxFloat64
	}
	return q
}

// AddDoubt lowers the quality; it never raises it, and the first reason of the
// lowest quality stays.
func (v *Value) AddDoubt(q Quality, why string) {
	if v.Quality == "" || q.Rank() > v.Quality.Rank() {
		v.Quality, v.Doubt = q, why
	}
}

// Kept reports whether a value is a vital sign: known and in a known unit.
func (v *Value) Kept() bool { return (v.Value != "" || v.OffScale()) && v.Quality.counts() }

// Flag compares a value with what is usual (HL7 table 0078).
type Flag string

// The flags. An empty Flag means not assessed.
const (
	Normal   Flag = "N"
	Low      Flag = "L"
	High     Flag = "H"
	VeryLow  Flag = "LL" // someone must look now
	VeryHigh Flag = "HH" // someone must look now
)

// Alarming reports whether someone must look now.
func (f Flag) Alarming() bool { return f == VeryLow || f == VeryHigh }

func (f Flag) Rank() int {
	switch f {
	case Normal:
		return 1
	case Low, High:
		return 2
	case VeryLow, VeryHigh:
		return 3
	}
	return 0
}

// Severity puts "not assessed" between normal and abnormal.
func (f Flag) Severity() int { return clinical.Assessment(f).Severity() }

// Quality is how far a value can be believed.
type Quality string

// The qualities, best first.
const (
	OK           Quality = "ok"
	Questionable Quality = "questionable" // shown with a mark, not averaged
	Invalid      Quality = "invalid"      // kept, shown in the list only
	Demo         Quality = "demo"         // the instrument was showing itself off
)

func (q Quality) Rank() int {
	switch q {
	case OK:
		return 0
	case Questionable:
		return 1
	case Invalid:
		return 2
	}
	return 3
}

// counts reports whether a value may be judged and drawn.
func (q Quality) counts() bool { return q == OK || q == Questionable }

// Range is what is usual, both ends included.
type Range struct {
	Low  protocol.Decimal `json:"low,omitempty"`
	High protocol.Decimal `json:"high,omitempty"`
}

// Raw is a value as an instrument sent it.
type Raw struct {
	Value protocol.Decimal `json:"value"`
	Unit  string           `json:"unit,omitempty"`
}
