package exam

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/clinical"
)

// Reading is one value as an instrument sent it.
type Reading struct {
	Code    string           `json:"code"` // LOINC
	Value   protocol.Decimal `json:"value,omitempty"`
	Unit    string           `json:"unit,omitempty"`
	Absent  string           `json:"absent,omitempty"`  // why there is no value
	Quality Quality          `json:"quality,omitempty"` // what the instrument thinks of it; empty is ok

	Comparator clinical.Comparator `json:"comparator,omitempty"` // without a Value: the instrument showed HI or LO
	Text       string              `json:"text,omitempty"`       // what came in place of a number
}

// valueOf turns a reading into a kept value: known code, known unit, plausible.
// What fails is kept as it came and says why.
func valueOf(r Reading) Value {
	v := Value{Code: r.Code, Quality: OK, Comparator: r.Comparator, Text: r.Text}
	if code, ok := aliases[r.Code]; ok {
		v.Code = code
	}
	if v.Code == codeOxygen {
		v.Also = []string{codeOximetry}
	}
	switch {
	case r.Value != "":
		v.convert(r)
	case r.Text != "":
		v.doubt(Invalid, "not-a-number")
	case r.Comparator != "" && vitalOf(v.Code) == "":
		v.doubt(Invalid, "off-scale")
	case r.Comparator == "":
		v.Absent = cmp.Or(r.Absent, "not-measured")
		v.doubt(Invalid, "absent")
		return v
	}
	if r.Comparator != "" {
		v.doubt(Questionable, "off-scale")
	}
	if r.Quality != "" && r.Quality != OK {
		v.doubt(claimed(r.Quality), "instrument")
	}
	return v
}

// convert brings a number into the unit in which its code is kept.
func (v *Value) convert(r Reading) {
	v.Raw = &Raw{r.Value, r.Unit}
	m, known := measures[v.Code]
	unit, _ := clinical.ParseUnit(r.Unit)
	conv, fits := m.units[string(unit)]
	digits := plain(r.Value)
	x, isNumber := read(digits)
	switch {
	case !isNumber:
		v.doubt(Invalid, "not-a-number")
	case !known:
		v.doubt(Questionable, "unknown-code")
	case !fits:
		v.doubt(Questionable, "unknown-unit")
	default:
		v.Unit, v.Value = m.Unit, digits
		if conv != same {
			v.Value = decimal(conv.apply(x), keptDigits)
		} else if r.Unit == m.Unit && digits == r.Value {
			v.Raw = nil
		}
		if v.checkPlausible(m); v.Quality == Invalid && digits != r.Value {
			v.Unit, v.Value = "", "" // only the original is worth showing
		}
	}
}

func (v *Value) checkPlausible(m measure) {
	x, ok := read(v.Value)
	outer, has := extremes[vitalOf(v.Code)]
	switch {
	case ok && x >= limit(m.Least) && x <= limit(m.Most):
	case ok && has && x >= limit(outer[0]) && x <= limit(outer[1]):
		v.doubt(Questionable, "extreme")
	default:
		v.doubt(Invalid, "implausible")
	}
}

// claimed reads an instrument's own word for the quality.
func claimed(q Quality) Quality {
	if q == Invalid || q == Demo {
		return q
	}
	return Questionable // "calibrating", and whatever else is not ok
}

// doubt lowers the quality; it never raises it, and the first reason of the
// lowest quality stays.
func (v *Value) doubt(q Quality, why string) {
	if v.Quality == "" || q.rank() > v.Quality.rank() {
		v.Quality, v.Doubt = q, why
	}
}

// kept reports whether a value is a vital sign: known and in a known unit.
func (v *Value) kept() bool { return (v.Value != "" || v.offScale()) && v.Quality.counts() }

// offScale reports whether the instrument showed HI or LO in place of a number.
func (v *Value) offScale() bool { return v.Comparator != "" && v.Value == "" && v.Raw == nil }

func (v *Value) above() bool {
	return v.Comparator == clinical.GreaterThan || v.Comparator == clinical.AtLeast
}

// cross compares values of one spot check with each other.
func cross(values []Value) {
	find := func(code string) *Value {
		i := slices.IndexFunc(values, func(v Value) bool { return v.Code == code && v.kept() && !v.offScale() })
		if i < 0 {
			return nil
		}
		return &values[i]
	}
	if sys, dia := find(codeSystolic), find(codeDiastolic); sys != nil && dia != nil {
		crossPressure(sys, dia, find(codeMean))
	}
	var pulses []*Value
	for i := range values {
		if values[i].Code == codePulse && values[i].kept() {
			pulses = append(pulses, &values[i])
		}
	}
	if len(pulses) > 1 && apart(pulses[0], pulses[1]) > 30*whole {
		for _, p := range pulses {
			p.doubt(Questionable, "pulses-differ")
		}
	}
}

// crossPressure: diastolic at or above systolic cannot be; less than 10 apart
// is hardly ever right, but may be somebody in danger.
func crossPressure(sys, dia, mean *Value) {
	s, _ := read(sys.Value)
	d, _ := read(dia.Value)
	switch {
	case d >= s:
		q := Invalid
		if clinical.AssessVital(clinical.VitalSystolic, dia.quantity(), clinical.Patient{}).Assessment == clinical.CriticalHigh {
			q = Questionable // critical whichever way round they belong
		}
		sys.doubt(q, "diastolic-above-systolic")
		dia.doubt(q, "diastolic-above-systolic")
	case s-d < 10*whole:
		sys.doubt(Questionable, "pulse-pressure")
		dia.doubt(Questionable, "pulse-pressure")
	}
	if mean == nil {
		return
	}
	if m, _ := read(mean.Value); m <= d || m >= s {
		mean.doubt(Questionable, "mean-outside")
	}
}

// apart is by how much two values differ.
func apart(a, b *Value) number {
	x, _ := read(a.Value)
	y, _ := read(b.Value)
	return max(x-y, y-x)
}

// codeOf names the whole: a blood pressure, the only value, or several.
func codeOf(values []Value) string {
	codes := map[string]bool{}
	for _, v := range values {
		codes[v.Code] = true
	}
	switch {
	case codes[codeSystolic] || codes[codeDiastolic]:
		return codePressure
	case len(codes) == 1:
		return values[0].Code
	}
	return codePanel
}
