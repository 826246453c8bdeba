// Package prescriptiontest gives other packages' tests what the prescription service keeps internal.
package prescriptiontest

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// Read reads a prescription with its state.
func Read(r protocol.Reader, id care.ID) (rx.Case, error) { return rx.Read(r, id) }

// PickupNumber is the four digits that a person says at the counter.
func PickupNumber(code string) string { return rx.PickupNumber(code) }
