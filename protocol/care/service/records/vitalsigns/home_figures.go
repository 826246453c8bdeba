package vitalsigns

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/observation"
)

// measuredToday is a figure on the staff home page.
var measuredToday = parts.HomeFigureOf("今日测量", "heart-pulse", "/exam", countReadingsToday)

// countReadingsToday leaves out voided readings, and opens none.
func countReadingsToday(l *care.Look, limit int) (int, error) {
	voided, err := care.IDs(l, care.QueryToday(l, observation.ObservationsByVoided))
	if errors.Is(err, protocol.ErrNoIndex) { // an upgrade is still building it
		err = nil
	}
	if err != nil {
		return 0, err
	}
	q := care.QueryToday(l, observation.AllObservations)
	if l.Actor.Role == care.Doctor {
		q = care.QueryToday(l, observation.ObservationsBySite.Where(string(l.Site())))
	}
	q.Shut = true
	n := 0
	for rec, err := range care.Every(l, q) {
		if err != nil {
			return 0, err
		}
		if !slices.Contains(voided, rec.Ref.ID) {
			n++
		}
		if n == limit {
			break
		}
	}
	return n, nil
}
