// Package projection has the parts of records that are read where the import rules forbid the owner's type: in another
// service, or in a layer below the services. A projection is never written. The roster's tests compare each with the
// type of every kind that it is read from, so that a renamed field fails there.
package projection

import (
	"time"

	"xiangyi/protocol"
)

// Recorded is the time of a record of any kind that has one.
type Recorded struct {
	At time.Time `json:"at"`
}

// Revised is Recorded with the time of the last correction.
type Revised struct {
	Recorded
	Changed time.Time `json:"changed"`
}

// OfNote is a record of any kind that derives from a visit's note.
type OfNote struct {
	Note protocol.ID `json:"note"`
}

// OfPrescription is a dose, a hand-out or a sale.
type OfPrescription struct {
	Prescription protocol.ID `json:"prescription"`
}

// Prescription has its medicines only by name.
type Prescription struct {
	Note  protocol.ID        `json:"note"`
	Site  protocol.Site      `json:"site"`
	At    time.Time          `json:"at"`
	Lines []PrescriptionLine `json:"lines"`
}

// PrescriptionLine is one medicine.
type PrescriptionLine struct {
	Name string `json:"name"`
}

// PrescriptionReview is how far a prescription is signed and reviewed.
type PrescriptionReview struct {
	State string `json:"state"`
}

// PharmacyChoice is where a patient collects a prescription, or its delivery.
type PharmacyChoice struct {
	Place    protocol.ID `json:"place"`
	Shipment protocol.ID `json:"shipment"`
}

// Handout is medicine that was dispensed.
type Handout struct {
	OfPrescription
	Back     time.Time `json:"back"`     // when it was taken back
	Verified string    `json:"verified"` // why it was given despite an alert
}

// Department is a hospital's.
type Department struct {
	Org    protocol.ID `json:"org"`
	Code   string      `json:"code"`
	Name   string      `json:"name"`
	Route  string      `json:"route"`
	Closed bool        `json:"closed"`
}

// Observation is who took a reading, and how.
type Observation struct {
	Method string      `json:"method"`
	By     protocol.ID `json:"by"`
}

// Report is the version of a diagnostic report.
type Report struct {
	Version int64 `json:"version"`
}

// HospitalDocument is the text of a discharge summary or an outpatient record.
type HospitalDocument struct {
	Text string `json:"text"`
}

// Eligibility is a doctor's decision on an online renewal.
type Eligibility struct {
	Conditions []string `json:"conditions"` // ICD-10 categories
}

// TriageAssessment is what a resident asked about.
type TriageAssessment struct {
	Complaint string `json:"complaint"`
}

// PayInstruction is the decision of finance staff on a payment.
type PayInstruction struct {
	Code string `json:"code"`
}

// OneTimeCode is a code that is sent by SMS.
type OneTimeCode struct {
	Code string    `json:"code"`
	At   time.Time `json:"at"`
}

// StaffStatus is what every action checks of a care.StaffMember. It is cheaper to decode.
type StaffStatus struct {
	Roles     []protocol.Role `json:"roles"`
	Suspended bool            `json:"suspended"`
}
