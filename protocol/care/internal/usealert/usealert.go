// Package usealert tells the prescription service which alerts the medication list has taken on, so that one danger has
// one task.
package usealert

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// Alert is a serious finding against one prescribed medicine in use.
type Alert struct {
	chart.Finding
	Prescription care.ID
	Medicine     care.ID
}

// Handled lists a person's alerts that have an open task on the medication list, or that a doctor has accepted.
type Handled struct {
	care.Contribution // nil; it only marks the type

	List func(r protocol.Reader, person care.ID) ([]Alert, error)
}
