package vitalsigns

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
)

const loincBodyWeight = "29463-7"

// weightFact is chart.FactReader: the latest trustworthy weight.
func weightFact(r protocol.Reader, person care.ID, f *chart.PatientFacts) error {
	q := observation.ObservationsByCode.Where(string(person), loincBodyWeight).NewestFirst()
	for found, err := range care.Each(r, observation.ObservationKind, q) {
		if err != nil {
			return err
		}
		o := &found.Value
		if v := o.Value(loincBodyWeight); o.Counts() && v != nil && v.Quality == observation.OK {
			kg, _ := v.Value.Float()
			f.Weight = chart.Measurement{Value: kg, Source: care.FactSource{Ref: found.Ref, At: o.ObservedAt}}
			return nil
		}
	}
	return nil
}
