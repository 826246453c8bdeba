package vitalsigns

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/clinical"
)

// Reading is one value as an instrument sent it.
type Reading struct {
	Code    string              `json:"code"` // LOINC
	Value   protocol.Decimal    `json:"value,omitempty"`
	Unit    string              `json:"unit,omitempty"`
	Absent  string              `json:"absent,omitempty"`  // why there is no value
	Quality observation.Quality `json:"quality,omitempty"` // what the instrument thinks of it; empty is ok

	Comparator clinical.Comparator `json:"comparator,omitempty"` // without a Value: the instrument showed HI or LO
	Text       string              `json:"text,omitempty"`       // what came in place of a number
}

// valueOf turns a reading into a kept value: known code, known unit, plausible.
// What fails is kept as it came and says why.
func valueOf(r Reading) observation.Value {
	v := observation.Value{Code: r.Code, Quality: observation.OK, Comparator: r.Comparator, Text: r.Text}
	if code, ok := aliases[r.Code]; ok {
		v.Code = code
	}
	if v.Code == observation.CodeOxygen {
		v.Also = []string{codeOximetry}
	}
	switch {
	case r.Value != "":
		convertValue(&v, r)
	case r.Text != "":
		v.AddDoubt(observation.Invalid, "not-a-number")
	case r.Comparator != "" && vitalOf(v.Code) == "":
		v.AddDoubt(observation.Invalid, "off-scale")
	case r.Comparator == "":
		v.Absent = cmp.Or(r.Absent, "not-measured")
		v.AddDoubt(observation.Invalid, "absent")
		return v
	}
	if r.Comparator != "" {
		v.AddDoubt(observation.Questionable, "off-scale")
	}
	if r.Quality != "" && r.Quality != observation.OK {
		v.AddDoubt(claimed(r.Quality), "instrument")
	}
	return v
}

// convertValue brings a number into the unit in which its code is kept.
func convertValue(v *observation.Value, r Reading) {
	v.Raw = &observation.Raw{Value: r.Value, Unit: r.Unit}
	m, known := observation.Measures[v.Code]
	unit, _ := clinical.ParseUnit(r.Unit)
	conv, fits := m.Units[string(unit)]
	digits := plain(r.Value)
	x, isNumber := observation.Read(digits)
	switch {
	case !isNumber:
		v.AddDoubt(observation.Invalid, "not-a-number")
	case !known:
		v.AddDoubt(observation.Questionable, "unknown-code")
	case !fits:
		v.AddDoubt(observation.Questionable, "unknown-unit")
	default:
		v.Unit, v.Value = m.Unit, digits
		if conv != observation.Same {
			v.Value = decimal(conv.Apply(x), keptDigits)
		} else if r.Unit == m.Unit && digits == r.Value {
			v.Raw = nil
		}
		if checkPlausible(v, m); v.Quality == observation.Invalid && digits != r.Value {
			v.Unit, v.Value = "", "" // only the original is worth showing
		}
	}
}

func checkPlausible(v *observation.Value, m observation.Measure) {
	x, ok := observation.Read(v.Value)
	outer, has := extremes[vitalOf(v.Code)]
	switch {
	case ok && x >= limit(m.Least) && x <= limit(m.Most):
	case ok && has && x >= limit(outer[0]) && x <= limit(outer[1]):
		v.AddDoubt(observation.Questionable, "extreme")
	default:
		v.AddDoubt(observation.Invalid, "implausible")
	}
}

// claimed reads an instrument's own word for the quality.
func claimed(q observation.Quality) observation.Quality {
	if q == observation.Invalid || q == observation.Demo {
		return q
	}
	return observation.Questionable // "calibrating", and whatever else is not ok
}

// cross compares values of one spot check with each other.
func cross(values []observation.Value) {
	find := func(code string) *observation.Value {
		i := slices.IndexFunc(values, func(v observation.Value) bool { return v.Code == code && v.Kept() && !v.OffScale() })
		if i < 0 {
			return nil
		}
		return &values[i]
	}
	if sys, dia := find(observation.CodeSystolic), find(observation.CodeDiastolic); sys != nil && dia != nil {
		crossPressure(sys, dia, find(observation.CodeMean))
	}
	var pulses []*observation.Value
	for i := range values {
		if values[i].Code == observation.CodePulse && values[i].Kept() {
			pulses = append(pulses, &values[i])
		}
	}
	if len(pulses) > 1 && apart(pulses[0], pulses[1]) > 30*observation.Whole {
		for _, p := range pulses {
			p.AddDoubt(observation.Questionable, "pulses-differ")
		}
	}
}

// crossPressure: diastolic at or above systolic cannot be; less than 10 apart
// is hardly ever right, but may be somebody in danger.
func crossPressure(sys, dia, mean *observation.Value) {
	s, _ := observation.Read(sys.Value)
	d, _ := observation.Read(dia.Value)
	switch {
	case d >= s:
		q := observation.Invalid
		if clinical.AssessVital(clinical.VitalSystolic, dia.Quantity(), clinical.Patient{}).Assessment == clinical.CriticalHigh {
			q = observation.Questionable // critical whichever way round they belong
		}
		sys.AddDoubt(q, "diastolic-above-systolic")
		dia.AddDoubt(q, "diastolic-above-systolic")
	case s-d < 10*observation.Whole:
		sys.AddDoubt(observation.Questionable, "pulse-pressure")
		dia.AddDoubt(observation.Questionable, "pulse-pressure")
	}
	if mean == nil {
		return
	}
	if m, _ := observation.Read(mean.Value); m <= d || m >= s {
		mean.AddDoubt(observation.Questionable, "mean-outside")
	}
}

// apart is by how much two values differ.
func apart(a, b *observation.Value) observation.Number {
	x, _ := observation.Read(a.Value)
	y, _ := observation.Read(b.Value)
	return max(x-y, y-x)
}

// codeOf names the whole: a blood pressure, the only value, or several.
func codeOf(values []observation.Value) string {
	codes := map[string]bool{}
	for _, v := range values {
		codes[v.Code] = true
	}
	switch {
	case codes[observation.CodeSystolic] || codes[observation.CodeDiastolic]:
		return codePressure
	case len(codes) == 1:
		return values[0].Code
	}
	return codePanel
}
