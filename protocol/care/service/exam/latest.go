package exam

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
)

// latestVitals implements chart.LatestVitals.
func latestVitals(r protocol.Reader, person care.ID, since time.Time) (map[clinical.Vital]clinical.Quantity, error) {
	found, err := care.All[Observation](r, protocol.Query{
		Kind: KindObservation, Index: "person", Match: []string{string(person)}, From: since, Latest: true,
	})
	out := map[clinical.Vital]clinical.Quantity{}
	for i := range found {
		for _, v := range found[i].Value.Values {
			sign := vitalOf(v.Code)
			if _, newer := out[sign]; !newer && sign != "" && found[i].Value.Counts() && v.kept() {
				out[sign] = v.quantity()
			}
		}
	}
	return out, err
}
