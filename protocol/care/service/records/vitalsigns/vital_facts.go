package vitalsigns

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/clinical"
)

// vitalFacts is chart.FactReader: the latest vital signs.
func vitalFacts(r protocol.Reader, person care.ID, f *chart.PatientFacts) error {
	values, err := latestValues(r, person, r.Now().Add(-chart.VitalsValidity))
	f.Vitals = map[clinical.Vital]chart.VitalSign{}
	for sign, v := range values {
		f.Vitals[sign] = chart.VitalSign{Quantity: v.Quantity, Source: care.FactSource{Ref: observation.ObservationKind.Ref(v.observation), At: v.at}}
	}
	return err
}
