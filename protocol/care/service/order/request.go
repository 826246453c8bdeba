package order

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindRequest is the kind of ServiceRequest records. Its index "person" is ordered by At.
const KindRequest protocol.Kind = "service-request"

// Category is the kind of examination. A hospital has one Schedule for each.
type Category string

// The categories.
const (
	Laboratory Category = "laboratory"
	ECG        Category = "ecg"
	Ultrasound Category = "ultrasound"
	Imaging    Category = "imaging"
	Checkup    Category = "checkup"
)

// Status is the progress of a ServiceRequest.
type Status string

// The statuses.
const (
	Requested  Status = "requested"  // no slot is confirmed yet
	InReview   Status = "review"     // a doctor must countersign before payment
	Unpaid     Status = "unpaid"     // the slot is held until it starts
	Active     Status = "active"     // released to the hospital
	Cancelling Status = "cancelling" // the hospital has not confirmed the cancellation
	Collected  Status = "collected"  // sampled, or the examination began: no refund
	Completed  Status = "completed"  // a final report is matched
	Cancelled  Status = "cancelled"
)

// Test is what is ordered, on the terms that the resident saw.
type Test struct {
	Org         care.ID  `json:"org"`
	Code        string   `json:"code"`
	LOINC       bool     `json:"loinc,omitzero"` // otherwise Code is the hospital's own
	Name        string   `json:"name"`
	Category    Category `json:"category"`
	Items       []string `json:"items,omitempty"` // of a package
	Preparation string   `json:"preparation"`
	Fen         care.Fen `json:"fen"`
	Doctor      care.ID  `json:"doctor"` // responsible for the protocol
	Department  care.ID  `json:"department"`
}

// ServiceRequest is one ordered test or check-up. Any site creates one; only the county changes it.
type ServiceRequest struct {
	ID     care.ID `json:"id"`
	Person care.ID `json:"person"`
	Number string  `json:"number"` // placer order number
	Test
	Start    time.Time     `json:"start"` // of the slot
	By       care.ID       `json:"by"`    // the resident, their proxy, or a doctor
	Site     protocol.Site `json:"site"`
	At       time.Time     `json:"at"`
	Decision care.ID       `json:"decision,omitempty"` // the teleconsultation decision that it follows

	Requester care.ID `json:"requester,omitempty"` // By, if that is a county doctor

	// Of a test that was ordered with others. Its price is then Share, and Fen is zero, because the requisition is
	// paid as a whole.
	Requisition []care.ID `json:"requisition,omitempty"` // the requests of the form, this one included
	Share       care.Fen  `json:"share,omitzero"`

	Advice string `json:"advice,omitempty"` // of the doctor who placed it, on fasting or medicines; it replaces a review

	Status     Status    `json:"status"`
	Concerns   []string  `json:"concerns,omitempty"`   // zh-CN: why it may be unsuitable
	Assessment string    `json:"assessment,omitempty"` // how a doctor resolved the concerns
	Unsigned   bool      `json:"unsigned,omitzero"`    // indexed: it waits for a countersignature
	Signer     care.ID   `json:"signer,omitempty"`
	Signed     time.Time `json:"signed,omitzero"`
	Cause      string    `json:"cause,omitempty"`  // of the cancellation
	Reason     string    `json:"reason,omitempty"` // a doctor's words for it

	Interfaced bool      `json:"interfaced,omitzero"` // it goes to the hospital's system
	Transmit   bool      `json:"transmit,omitzero"`   // set only on the revisions that the connector sends
	Accepted   time.Time `json:"accepted,omitzero"`   // by the hospital
	Filler     string    `json:"filler,omitempty"`    // filler order number
	Collected  time.Time `json:"collected,omitzero"`
	Reports    []care.ID `json:"reports,omitempty"`

	Changed time.Time     `json:"changed"`      // when Status last changed
	Due     time.Time     `json:"due,omitzero"` // of the next timer
	Rest    protocol.Rest `json:",unknown"`
}

// Ref names a ServiceRequest.
func Ref(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindRequest, ID: id} }
