package vitalsigns

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/clinical"
)

// latestValue is a vital sign's newest usable value, and the observation that has it.
type latestValue struct {
	clinical.Quantity
	observation care.ID
	at          time.Time
	critical    bool // of the whole observation
}

func latestValues(r protocol.Reader, person care.ID, since time.Time) (map[clinical.Vital]latestValue, error) {
	found, err := care.All(r, observation.ObservationKind, observation.ObservationsByPerson.For(person).Since(since).NewestFirst())
	out := map[clinical.Vital]latestValue{}
	for i := range found {
		o := &found[i].Value
		for _, v := range o.Values {
			sign := vitalOf(v.Code)
			if _, newer := out[sign]; !newer && sign != "" && o.Counts() && v.Kept() {
				out[sign] = latestValue{v.Quantity(), found[i].Ref.ID, o.ObservedAt, o.Flag.Alarming()}
			}
		}
	}
	return out, err
}

// latestVitals implements chart.LatestVitals.
func latestVitals(r protocol.Reader, person care.ID, since time.Time) (map[clinical.Vital]clinical.Quantity, error) {
	values, err := latestValues(r, person, since)
	out := map[clinical.Vital]clinical.Quantity{}
	for sign, v := range values {
		out[sign] = v.Quantity
	}
	return out, err
}

// handledVitals implements screening.HandledVitals.
func handledVitals(r protocol.Reader, person care.ID, since time.Time) (map[clinical.Vital]bool, error) {
	values, err := latestValues(r, person, since)
	if err != nil {
		return nil, err
	}
	out := map[clinical.Vital]bool{}
	for sign, v := range values {
		if !v.critical {
			continue
		}
		if out[sign], err = handled(r, v.observation); err != nil {
			return nil, err
		}
	}
	return out, nil
}
