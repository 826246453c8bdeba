package rx

import (
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/internal/merge"
)

// CounterRoles may hand medicine out.
var CounterRoles = []care.Role{care.Doctor, care.Pharmacist}

// TakingID names a hand-out's line, on the medication list and in its sale.
func TakingID(handout care.ID, line int) care.ID { return handout + "." + care.ID(strconv.Itoa(line)) }

// KindOffline is the kind of OfflineIssue. ID: the prescription's.
const KindOffline protocol.Kind = "drug-offline"

// OfflineIssue marks a prescription as dispensed before review. Only the prescribing station, or the move of a
// visit, writes it. A review
// grants the Right to that same station, which then neither uses it nor passes it on: so it is dispensed once even if
// the county reviewed it without knowing.
type OfflineIssue struct {
	Handout  care.ID       `json:"handout"`
	Revision string        `json:"revision"` // that was dispensed
	Back     time.Time     `json:"back,omitzero"`
	Moved    bool          `json:"moved,omitzero"` // the hand-out came with a moved visit, so it precedes the signature too
	Rest     protocol.Rest `json:",unknown"`
}

var OfflineKind = care.Declare[OfflineIssue](KindOffline, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Merge: merge.Decoded(mergeIssues), Decider: care.Pharmacist})

// IssuedOffline reports whether a hand-out before review was made, and not taken back.
func IssuedOffline(o *OfflineIssue) bool { return o.Handout != "" && o.Back.IsZero() }

// Unreviewed reports whether it was dispensed offline and no pharmacist has decided yet.
func Unreviewed(c *Case) bool {
	return IssuedOffline(&c.Offline) && c.Review.State != medicationrequest.Good && c.Review.State != medicationrequest.Returned && !DispensedUnsigned(c)
}

// DispensedUnsigned reports whether a moved visit's prescription waits for its author, although the patient has the medicine.
func DispensedUnsigned(c *Case) bool {
	return c.Offline.Moved && IssuedOffline(&c.Offline) && c.Review.State == ""
}

// ActReturnSale is the action that returns goods and fees.
const ActReturnSale protocol.ActionName = "prescription.return-sale"
