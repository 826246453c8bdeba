package reception

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// BookedQueue is the contribution of the service that queues booked patients.
type BookedQueue struct {
	care.Contribution // nil; it only marks the type

	// InRoom reports whether a queue has called the patient in. triage has their own words, or is nil.
	InRoom func(l *care.Look, person care.ID) (called bool, triage *screen.Summary, err error)
}
