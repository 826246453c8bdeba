package equipment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// SetupPath is the desk's page for testing and adding a device. The station serves it, since that needs its ports.
const SetupPath = "/equipment/setup"

// Configure is the action that a station runs before it adds or removes a device. It decides who may, and is the audit
// entry. The device itself comes on record with its first Report.
const Configure protocol.ActionName = "equipment.configure"

func configure() care.Action {
	return care.Do(care.Action{
		Name:    Configure,
		Title:   "添加或移除设备",
		Roles:   menders,
		Purpose: care.ForOperations,
		Lane:    protocol.Administrative,
		Place:   care.AtStation,
	}, func(*care.Deed, struct{}) error { return nil })
}

// SetupPage is the body of the template equipment/setup.
type SetupPage struct {
	Fields []screen.Field
	Ports  []string // that have something plugged in
	Added  screen.Table
	Test   *TestResult
	Saved  bool
}

// TestResult is what a device answered.
type TestResult struct {
	Notice screen.Notice
	Heard  screen.Summary
}
