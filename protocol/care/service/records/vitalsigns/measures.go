package vitalsigns

import (
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/clinical"
)

// LOINC codes that the rules name.
const (
	codePanel    = "85353-1" // several vital signs at once
	codePressure = "85354-9"
	codeOximetry = "59408-5"
)

// extremes widen the plausible ranges on their dangerous sides. A value in the margin is questionable but alarms.
// Beyond lie the error codes of instruments (0, 999), which go to the doctor for review.
var extremes = map[clinical.Vital][2]string{
	clinical.VitalSystolic:    {"10", "400"},
	clinical.VitalDiastolic:   {"20", "300"},
	clinical.VitalPulse:       {"5", "400"},
	clinical.VitalRespiration: {"1", "200"},
	clinical.VitalTemperature: {"13", "47"},
	clinical.VitalOxygen:      {"5", "100"},
	clinical.VitalGlucose:     {"0.05", "150"},
}

// aliases are codes of the same quantity under another name: of sugar there is one for
// each kind of unit, and one that does not say whose vessel it was.
var aliases = map[string]string{
	codeOximetry: observation.CodeOxygen, "41653-7": observation.CodeSugar, "2339-0": observation.CodeSugar,
	"15074-8": observation.CodeSugar, "2345-7": observation.CodeSugar, "14749-6": observation.CodeSugar, "8889-8": observation.CodePulse,
}

// Whats lists the things that people can come for, in the order of the menu.
func Whats() []observation.What {
	return []observation.What{observation.Pressure, observation.Temperature, observation.Oxygen, observation.Pulse, observation.Breath, observation.Sugar, observation.Weight, observation.Height}
}
