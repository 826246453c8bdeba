// Package usealert tells the prescription service of the alerts against medicines in use, so that a visit opens with them
// and one danger has one task.
package usealert

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// Alert is a serious finding against one prescribed medicine in use. A dispute has an empty Finding.
type Alert struct {
	chart.Finding
	Prescription care.ID
	Medicine     care.ID
	Open         bool // its task is; otherwise a doctor has accepted it
}

// Shown is an alert for one viewer. It has neither finding nor orders if the viewer may not see all that it rests on.
type Shown struct {
	chart.Finding
	Orders   []*summary.Statement
	Accepted bool // a doctor continues the medicines despite it
}

// Standing lists the alerts against a person's medicines in use. s has the medicines that the viewer may see.
type Standing struct {
	care.Contribution // nil; it only marks the type

	List func(l *care.Look, person care.ID, s *summary.Summary) ([]Shown, error)
}

// TellTask names the task of telling the patient of a stop.
func TellTask(stop care.ID) care.ID { return "stop-untold-" + stop }

// AfterStop opens that task for a stop that another service has stored in the patient's absence.
type AfterStop struct {
	care.Contribution // nil; it only marks the type

	Tell func(d *care.Deed, person, stop care.ID) error
}

// Handled lists a person's alerts that have an open task on the medication list, or that a doctor has accepted.
type Handled struct {
	care.Contribution // nil; it only marks the type

	List func(r protocol.Reader, person care.ID) ([]Alert, error)
}

// AtCounter accepts the open alerts against what the actor has just handed out of a prescription, with their reason.
type AtCounter struct {
	care.Contribution // nil; it only marks the type

	Accept func(d *care.Deed, person, prescription care.ID, why string) error
}
