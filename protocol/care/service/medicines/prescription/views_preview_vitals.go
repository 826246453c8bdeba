package prescription

import (
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// typedVitals are those of an unsaved note. They are text, so that a mistyped one does not hide the other alerts.
type typedVitals struct {
	Systolic  string `json:"systolic,omitempty"`
	Diastolic string `json:"diastolic,omitempty"`
	Pulse     string `json:"pulse,omitempty"`
	Breath    string `json:"breath,omitempty"`
	Oxygen    string `json:"oxygen,omitempty"`
	Sugar     string `json:"sugar,omitempty"`
}

// addTo makes them the latest, as saving will.
func (v typedVitals) addTo(f *chart.PatientFacts) {
	if f.Vitals == nil {
		f.Vitals = map[clinical.Vital]chart.VitalSign{}
	}
	add := func(sign clinical.Vital, text, unit string) {
		if q, ok := clinical.ParseQuantity(text, unit); ok {
			f.Vitals[sign] = chart.VitalSign{Quantity: q}
		}
	}
	add(clinical.VitalSystolic, v.Systolic, "mmHg")
	add(clinical.VitalDiastolic, v.Diastolic, "mmHg")
	add(clinical.VitalPulse, v.Pulse, "/min")
	add(clinical.VitalRespiration, v.Breath, "/min")
	add(clinical.VitalOxygen, v.Oxygen, "%")
	add(clinical.VitalGlucose, v.Sugar, "mmol/L")
}
