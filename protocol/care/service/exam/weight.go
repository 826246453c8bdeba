package exam

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

const loincBodyWeight = "29463-7"

// weightFact is chart.FactReader: the latest trustworthy weight.
func weightFact(r protocol.Reader, person care.ID, f *chart.PatientFacts) error {
	q := protocol.Query{Kind: KindObservation, Index: "code", Match: []string{string(person), loincBodyWeight}, Latest: true}
	for found, err := range care.Each[Observation](r, q) {
		if err != nil {
			return err
		}
		o := &found.Value
		if v := o.value(loincBodyWeight); o.Counts() && v != nil && v.Quality == OK {
			kg, _ := v.Value.Float()
			f.Weight = chart.Measurement{Value: kg, Source: care.FactSource{Ref: found.Ref, At: o.ObservedAt}}
			return nil
		}
	}
	return nil
}
