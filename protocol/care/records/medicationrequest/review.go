// Package medicationrequest has the records that follow a chart.Prescription (FHIR MedicationRequest): its review, and
// the patient's choice of pharmacy. The prescription service writes them.
package medicationrequest

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// KindReview is the kind of Review. ID: the prescription's.
const KindReview protocol.Kind = "drug-review"

// Review records a prescription's signatures and the pharmacist's decision.
type Review struct {
	Person   care.ID       `json:"person"`
	By       care.ID       `json:"by"`       // who prescribed
	Site     protocol.Site `json:"site"`     // and where
	Revision string        `json:"revision"` // that was signed: another one nobody has signed
	State    State         `json:"state"`
	Signed   time.Time     `json:"signed,omitzero"`
	Again    time.Time     `json:"again,omitzero"` // the second signature
	Reviewer care.ID       `json:"reviewer,omitempty"`
	At       time.Time     `json:"at"` // since when it stands so
	Until    time.Time     `json:"until"`
	Why      string        `json:"why,omitempty"`    // it was last returned; approval clears it
	Code     string        `json:"code,omitempty"`   // on paper
	Alerts   []string      `json:"alerts,omitempty"` // the serious findings that the pharmacist accepted

	// Provisional lists the findings that the prescriber saw, if the station did not have the patient's history.
	Provisional []string `json:"provisional,omitempty"`

	// ChartDigest identifies the patient's summary and prescriptions at the approval, so that a change can be seen cheaply.
	ChartDigest string `json:"chartDigest,omitempty"`

	// Quoted is whether the check quoted a possible reaction from an unprotected note when the prescriber signed.
	Quoted bool `json:"quoted,omitzero"`

	// Crossed is set for good once sites have written apart. Readers then go by SettleReview.
	Crossed bool `json:"crossed,omitzero"`

	Rest protocol.Rest `json:",unknown"`
}

func (r *Review) BelongsTo(id care.ID) care.Owner {
	return care.Owner{Site: r.Site, Author: r.By, With: chart.SameID(chart.KindPrescription, id)}
}

// State is the stage that a prescription has reached. Actions decide by it; what people are told comes from StatusOf.
type State string

// The states. The last three are derived from other records and the clock, and never stored.
const (
	Draft    State = "draft"    // its writer has yet to sign it
	Second   State = "second"   // signed, and over a limit: it needs the writer's second signature
	Sent     State = "sent"     // a pharmacist has yet to look
	Returned State = "returned" // with a reason
	Good     State = "good"     // reviewed: it counts

	Stopped State = "stopped" // its writer took it back
	Void    State = "void"    // its last day is over
	Handed  State = "handed"  // dispensed, at least in part
)

// ReviewKind declares reviews. The prescription service adds the rule that merges their history.
var (
	ReviewKind = care.Declare[Review](KindReview, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Pharmacist})
	ReviewsByPerson   = ReviewKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	ReviewsByState    = ReviewKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	ReviewsByBy       = ReviewKind.Index(protocol.Index{Name: "by", Fields: []string{"by", "state"}, Time: "at"})
	AllReviews        = ReviewKind.Index(protocol.Index{Name: "all", Time: "at"})
	ReviewsByReviewer = ReviewKind.Index(protocol.Index{Name: "reviewer", Fields: []string{"reviewer"}, Time: "at"})
)
