package chart

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
)

// decodedMedicines is keyed by the stored value, so it is never stale and the store is read as ever. A visit's page
// looks each of its medicines up dozens of times.
var decodedMedicines = cache.New(2<<20, time.Hour, func(stored string, _ *Medicine) int { return 1024 + 2*len(stored) })

// decodeMedicine gives a copy that the caller may change.
func decodeMedicine(stored protocol.Value) (Medicine, error) {
	key := string(stored)
	m, known := decodedMedicines.Get(key)
	if !known {
		m = new(Medicine)
		if err := protocol.Decode(stored, m); err != nil {
			return Medicine{}, err
		}
		decodedMedicines.Set(key, m)
	}
	own := *m
	own.Ingredients, own.Routes = slices.Clone(m.Ingredients), slices.Clone(m.Routes)
	own.Keys, own.Rest = slices.Clone(m.Keys), slices.Clone(m.Rest)
	if m.Withdrawn != nil {
		own.Withdrawn = new(*m.Withdrawn)
	}
	return own, nil
}
