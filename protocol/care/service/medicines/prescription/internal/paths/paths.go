package paths

import (
	"xiangyi/protocol/care"
)

// Treatment is the page of a prescription's skin tests and doses.
func Treatment(id care.ID) string { return "/prescription/treatment/" + string(id) }

// Checkout is the checkout of one prescription.
func Checkout(id care.ID) string { return "/prescription/checkout/" + string(id) }

// Sale is the page on which a sale is returned.
func Sale(id care.ID) string { return "/prescription/sale/" + string(id) }

// Resident is a prescription's page for its patient.
func Resident(id care.ID) string { return "/prescription/read/" + string(id) }

// Sheet is a prescription's page for staff.
func Sheet(id care.ID) string { return "/prescription/sheet/" + string(id) }

// Orders is the desk's page on which the orders of a visit are performed.
func Orders(note care.ID) string { return "/prescription/orders/" + string(note) }

// ForViewer is the prescription's page that an actor can open.
func ForViewer(who care.Actor, id care.ID) string {
	if who.Role == care.Resident {
		return "/prescription/read/" + string(id)
	}
	return "/prescription/sheet/" + string(id)
}

// Charge is the desk's page on which a visit is paid for, without a hand-out.
func Charge(note care.ID) string { return "/prescription/charge/" + string(note) }
