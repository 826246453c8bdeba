package vitalsigns

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
)

// SharedAlarmScene is for the browser test, whose driver imports this package: an offline station that holds three
// critical temperatures, the last one late. tasks checks the number of open tasks and returns them.
func SharedAlarmScene(t *testing.T) (
	w *caretest.World, station *caretest.Site, services []care.Service, tasks func(want int) []care.Found[care.Task],
) {
	s := newScene(t)
	s.station.Cut()
	s.holdLater(warmthOf("26.4"))
	s.holdLater(warmthOf("31.4"))
	s.Advance(time.Hour)
	s.start(uncle, observation.Temperature)
	late := s.message(warmthOf("34.2"))
	late.DeviceTime, late.OffsetMS = s.Now().Add(-25*time.Minute), new(int64)
	s.send(late)
	return s.World, s.station, []care.Service{village(), Service()}, s.heldTasks
}

// ListScene is an offline station, at which measure takes a blood pressure.
func ListScene(t *testing.T) (_ *caretest.World, _ *caretest.Site, _ []care.Service, measure func(protocol.Decimal)) {
	s := newScene(t)
	s.station.Cut()
	measure = func(systolic protocol.Decimal) {
		s.start(grandma, observation.Pressure)
		s.measure(pressure(systolic, "80", "70")...)
	}
	return s.World, s.station, []care.Service{village(), Service()}, measure
}

// Assign is the required part of assignForm.
type Assign struct {
	Reading care.ID `json:"reading"`
	Person  care.ID `json:"person"`
}

// Discard is discardForm without critical readings.
type Discard struct {
	Reading care.ID `json:"reading"`
	Reason  string  `json:"reason"`
	Others  bool    `json:"others,omitempty"` // those of the same instrument too: somebody left it running
}
