package exam

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
)

const loincBodyWeight = "29463-7"

// weightFact is chart.FactReader: the latest trustworthy weight.
func weightFact(r protocol.Reader, person care.ID, f *chart.PatientFacts) error {
	q := protocol.Query{Kind: observation.KindObservation, Index: "code", Match: []string{string(person), loincBodyWeight}, Latest: true}
	for found, err := range care.Each[observation.Observation](r, q) {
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
