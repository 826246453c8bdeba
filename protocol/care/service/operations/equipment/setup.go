package equipment

import "xiangyi/protocol/care/screen"

// SetupPath is the desk's page for testing and adding a device. The station serves it, since that needs its ports.
const SetupPath = "/equipment/setup"

// SetupPage is the body of the template equipment/setup.
type SetupPage struct {
	Fields []screen.Field
	MQTT   []screen.Field // only for an MQTT instrument
	Ports  []string       // that have something plugged in
	Added  screen.Table
	Test   *TestResult
	Saved  bool

	MQTTChosen bool
}

// TestResult is what a device answered.
type TestResult struct {
	Notice screen.Notice
	Heard  screen.Summary
}
