package scripted

import (
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/line"
	"xiangyi/cmd/sandbox/peer/monitor"
	"xiangyi/cmd/sandbox/stand"
)

// Station is a village station with its devices and uplink.
type Station struct {
	*Script
	county.Station
	Doctor string // login

	screen *User
}

// Screen is the kiosk's browser, whoever is signed in.
func (s *Station) Screen() *User {
	if s.screen == nil {
		s.screen = s.Visitor(s.Kiosk)
	}
	return s.screen
}

// StationStatus is what scripts read of a station's /status.
type StationStatus struct {
	Records  uint64
	Lanes    []struct{ Tail, Held uint64 }
	Position uint64 // of the county's ledger, up to which it heard
	Digest   string
	Waiting  int
	Line     bool
	Alarm    string
	Parked   int
}

// Status asks the station.
func (s *Station) Status() StationStatus { return Must(status[StationStatus](s.Ctx, s.Ops)) }

// SetLine shapes the uplink.
func (s *Station) SetLine(to line.Settings) { s.Tell(s.Line.Admin, "/line", to) }

// Cut takes the uplink down, and waits until the station has noticed.
func (s *Station) Cut() {
	s.SetLine(line.Settings{Down: true})
	s.Eventually(func() { Expect("the uplink is up", s.Status().Line, false) })
}

// Restore brings the uplink back, and waits until nothing is left to send.
func (s *Station) Restore() {
	s.SetLine(line.Settings{})
	s.CaughtUp()
}

// CaughtUp waits until the county holds everything that the station wrote.
func (s *Station) CaughtUp() {
	s.Eventually(func() {
		status := s.Status()
		Expect("the uplink is up", status.Line, true)
		Expect("Changes that wait", status.Waiting, 0)
	})
}

// What Measure has the cuff send, in mmHg.
const (
	Systolic  = "136"
	Diastolic = "84"
)

// StartMeasuring presses 开始测量 at the kiosk, and returns the address of the page that waits for the result.
func (s *Station) StartMeasuring() string {
	return s.Screen().Press("/exam/measure/pressure", "exam.start", nil).URL.Path
}

// Measure has the cuff send a blood pressure.
func (s *Station) Measure() {
	s.Tell(s.Tools[0].Admin, "/measure", stand.Measurement{Readings: []stand.Reading{
		{Code: monitor.Systolic, Value: Systolic, Unit: "mm[Hg]"},
		{Code: monitor.Diastolic, Value: Diastolic, Unit: "mm[Hg]"},
		{Code: monitor.HeartRate, Value: "71", Unit: "/min"},
	}})
}
