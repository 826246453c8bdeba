package prose

import (
	"slices"
	"time"

	"xiangyi/protocol/cache"
)

// Every new note has all of a patient's notes read again, so the slower readers remember what a text says.
var readings = cache.New(2<<20, 20*time.Minute, cache.SizeOf[reading, any])

type reading struct{ reader, text, day string }

// remembered returns a copy of the list. Its elements share their own lists.
func remembered[T any](key reading, read func() []T) []T {
	found, known := readings.Get(key)
	if !known {
		found = read()
		readings.Set(key, found)
	}
	return slices.Clone(found.([]T))
}
