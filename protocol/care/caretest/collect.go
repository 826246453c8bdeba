package caretest

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Collect decodes the matches up to the query's Limit, and does not say whether there are more.
func Collect[T any](r protocol.Reader, q protocol.Query) ([]care.Found[T], error) {
	var out []care.Found[T]
	for rec, err := range r.Scan(q) {
		if err != nil {
			return nil, fmt.Errorf("scan %s by %s: %w", q.Kind, q.Index, err)
		}
		f := care.Found[T]{Record: rec}
		if err := rec.Head().Decode(&f.Value); err != nil {
			return nil, err
		}
		out = append(out, f)
	}
	return out, nil
}

// Watched gives the classes that services have rows for, of a span of time. A class that nobody gives does not exist here.
func Watched(r protocol.Reader, roster []care.Service, from, to time.Time) (out []care.Account, err error) {
	for _, source := range care.Contributions[care.RegulatorData](roster) {
		some, err := source(r, from, to)
		if err != nil {
			return nil, err
		}
		for _, a := range some {
			a.Sum(true)
			out = append(out, a)
		}
	}
	return out, nil
}
