package observation

import "math/big"

// What is a thing that people come to have measured; one or several codes.
type What string

// The things, in the order in which they are offered.
const (
	Pressure    What = "pressure"
	Pulse       What = "pulse"
	Temperature What = "temperature"
	Oxygen      What = "oxygen"
	Breath      What = "breath"
	Sugar       What = "sugar"
	Weight      What = "weight"
	Height      What = "height"
)

// Codes lists the codes that are drawn for a thing, the leading one first.
func (w What) Codes() []string {
	switch w {
	case Pressure:
		return []string{CodeSystolic, CodeDiastolic}
	case Pulse:
		return []string{CodePulse}
	case Temperature:
		return []string{CodeBody, "8331-1", "8328-7", "8333-7", "8332-9"}
	case Oxygen:
		return []string{CodeOxygen}
	case Breath:
		return []string{CodeBreath}
	case Sugar:
		return []string{CodeSugar}
	case Weight:
		return []string{"29463-7"}
	case Height:
		return []string{"8302-2"}
	}
	return nil
}

// Known reports whether the service has rules for the thing.
func (w What) Known() bool { return w.Codes() != nil }

// Name is the thing in zh-CN.
func (w What) Name() string {
	if w == Pressure {
		return "血压"
	}
	if c := w.Codes(); c != nil {
		return Measures[c[0]].Name
	}
	return ""
}

// Icon is the thing's sign on a tile.
func (w What) Icon() string {
	switch w {
	case Pressure:
		return "heart-pulse"
	case Temperature:
		return "thermometer"
	case Oxygen, Sugar:
		return "droplet"
	case Breath:
		return "wind"
	case Weight, Height:
		return "weight"
	}
	return "activity"
}

// RecordedOnly reports whether a thing has no limits.
func (w What) RecordedOnly() bool { return w == Weight || w == Height }

// Measure is what the service knows of one code.
type Measure struct {
	What  What
	Name  string // zh-CN
	Unit  string // UCUM, in which values are kept
	Shown string // the unit as people read it
	Round int    // digits after the point of converted values and averages
	// Outside of these a value is probably a fault; see extremes.
	// Source: display ranges of OMRON HBP-9030 and OpenICE, widened.
	Least, Most string
	Units       map[string]Conversion
}

// Measures describes each quantity by its LOINC code.
var Measures = map[string]Measure{
	CodeSystolic:  {Pressure, "收缩压（高压）", "mm[Hg]", "mmHg", 0, "40", "300", pressureUnits},
	CodeDiastolic: {Pressure, "舒张压（低压）", "mm[Hg]", "mmHg", 0, "20", "220", pressureUnits},
	CodeMean:      {Pressure, "平均压", "mm[Hg]", "mmHg", 0, "25", "260", pressureUnits},
	CodePulse:     {Pulse, "脉搏", "/min", "次/分", 0, "20", "300", rateUnits},
	CodeBreath:    {Breath, "呼吸", "/min", "次/分", 0, "3", "80", rateUnits},
	CodeBody:      {Temperature, "体温", "Cel", "℃", 1, "25", "45", temperatureUnits},
	"8331-1":      {Temperature, "口腔温度", "Cel", "℃", 1, "25", "45", temperatureUnits},
	"8328-7":      {Temperature, "腋下温度", "Cel", "℃", 1, "25", "45", temperatureUnits},
	"8333-7":      {Temperature, "耳温", "Cel", "℃", 1, "25", "45", temperatureUnits},
	"8332-9":      {Temperature, "肛温", "Cel", "℃", 1, "25", "45", temperatureUnits},
	CodeOxygen:    {Oxygen, "血氧", "%", "%", 0, "35", "100", percentUnits},
	CodeSugar:     {Sugar, "血糖", "mmol/L", "mmol/L", 1, "0.5", "35", sugarUnits},
	"29463-7":     {Weight, "体重", "kg", "kg", 1, "1", "300", weightUnits},
	"8302-2":      {Height, "身高", "cm", "cm", 0, "40", "230", heightUnits},
}

// Conversion turns a value in a foreign unit into the kept one: (v + Add) × Times.
// The factors are exact fractions, so that every site computes the same digits.
type Conversion struct{ Add, Times *big.Rat }

func (c Conversion) Apply(n Number) *big.Rat {
	out := n.Rational()
	return out.Mul(out.Add(out, c.Add), c.Times)
}

const (
	CodeSystolic  = "8480-6"
	CodeDiastolic = "8462-4"
	CodeMean      = "8478-0"
	CodePulse     = "8867-4"
	CodeBreath    = "9279-1"
	CodeBody      = "8310-5"
	CodeOxygen    = "2708-6"
	CodeSugar     = "14743-9"
)

// Conversions by UCUM code; clinical.ParseUnit knows the other spellings.
var (
	pressureUnits    = map[string]Conversion{"mm[Hg]": Same, "kPa": as("7.50062")}
	rateUnits        = map[string]Conversion{"/min": Same, "{breath}/min": Same}
	temperatureUnits = map[string]Conversion{"Cel": Same, "[degF]": fahrenheit}
	percentUnits     = map[string]Conversion{"%": Same}
	sugarUnits       = map[string]Conversion{"mmol/L": Same, "mg/dL": as("10000/180156")}
	weightUnits      = map[string]Conversion{"kg": Same, "g": as("0.001"), "500.g": as("0.5"), "[lb_av]": as("0.45359237")}
	heightUnits      = map[string]Conversion{"cm": Same, "m": as("100"), "mm": as("0.1"), "[in_i]": as("2.54")}
	fahrenheit       = Conversion{rational("-32"), big.NewRat(5, 9)}
)

// as is a conversion that multiplies by a decimal fraction.
func as(times string) Conversion { return Conversion{new(big.Rat), rational(times)} }

// Same converts a value that is in the stored unit already.
var Same = as("1")
