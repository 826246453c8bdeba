package rx

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen/workqueue"
	"xiangyi/protocol/internal/merge"
)

// KindStop is the kind of Stop. ID: the prescription's. It is apart from the review, so that the two cannot conflict.
const KindStop protocol.Kind = "drug-stop"

// Stop is a prescription's cancellation.
type Stop struct {
	Person care.ID       `json:"person"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Why    string        `json:"why"`
	Moved  bool          `json:"moved,omitzero"` // its hand-outs and doses were another patient's, and are now on her chart
	Rest   protocol.Rest `json:",unknown"`
}

var StopKind = care.Declare[Stop](KindStop, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Subject: "person", Merge: merge.Earliest("at"), Decider: care.Doctor})

// Case is a prescription with all that is known of it here.
type Case struct {
	chart.Prescription
	ID     care.ID
	Rec    protocol.Record
	Review medicationrequest.Review
	Stop   Stop
	State  medicationrequest.State

	Offline OfflineIssue
}

// Read reads a prescription with its review, cancellation and state.
func Read(r protocol.Reader, id care.ID) (c Case, err error) {
	c.ID = id
	if c.Prescription, c.Rec, err = Find(r, id); err != nil {
		return c, err
	}
	if c.Lines, err = withUnits(r, c.Lines); err != nil {
		return c, err
	}
	return c, LoadState(r, &c)
}

// LoadState reads a prescription's review, cancellation and right, and derives its State.
func LoadState(r protocol.Reader, c *Case) (err error) {
	if c.Stop, err = care.ReadOrNone(r, StopKind, c.ID); err != nil {
		return err
	}
	if c.Offline, err = care.ReadOrNone(r, OfflineKind, c.ID); err != nil {
		return err
	}
	if err := loadReview(r, c); err != nil {
		return err
	}
	if c.Stop.Moved { // its right stays used, since another site may hold that
		c.State = medicationrequest.Stopped
		return nil
	}
	if IssuedOffline(&c.Offline) {
		c.State = medicationrequest.Handed
		return nil
	}
	c.State = c.Review.State
	switch {
	case !c.Stop.At.IsZero():
		c.State = medicationrequest.Stopped
	case c.State == "", c.Rec.Conflicted(), c.State != medicationrequest.Returned && c.Review.Revision != c.Rec.Head().String():
		c.State = medicationrequest.Draft // the signatures are of another revision
	}
	if c.Review.Code != "" {
		right, err := KnownRight(r, c)
		if err != nil {
			return err
		}
		if right.Used == "yes" {
			c.State = medicationrequest.Handed
			return nil
		}
	}
	if c.State != medicationrequest.Draft && c.State != medicationrequest.Returned && c.State != medicationrequest.Stopped && care.Reached(r, c.Until()) {
		c.State = medicationrequest.Void
	}
	return nil
}

// WriteReview moves the review to a state.
func WriteReview(d *care.Deed, c *Case, state medicationrequest.State) error {
	c.Review.State, c.Review.At, c.State = state, d.Now(), state
	_, err := care.Write(d, medicationrequest.ReviewKind, protocol.Draft{Ref: medicationrequest.ReviewKind.Ref(c.ID), Subject: c.Person}, &c.Review)
	return err
}

// NotPrescriber refuses what only the prescriber may do.
func NotPrescriber() *protocol.Refusal {
	return protocol.Refuse("not-prescriber", "处方只能由开它的医生签名和修改")
}

// WhyUnchangeable says why a prescription cannot be changed or signed any more.
func WhyUnchangeable(c *Case) error {
	switch c.State {
	case medicationrequest.Stopped:
		return protocol.Refuse("stopped", "这张处方已经作废")
	case medicationrequest.Void:
		return protocol.Refuse("void", "这张处方已过有效期，请另开一张")
	case medicationrequest.Handed:
		return protocol.Refuse("handed", "药已经发出，不能再改或作废。要停药，请直接联系本人")
	case medicationrequest.Sent, medicationrequest.Second:
		return protocol.Refuse("signed", "这张处方已经签过名")
	}
	return protocol.Refuse("reviewed", "这张处方已经审核通过，要改请先作废，再另开一张")
}

// Cancel is the one way to stop a prescription. The refund, the hospital's cancellation and the doctor's task, if it
// comes too late, follow from the Stop.
func Cancel(d *care.Deed, c *Case, why string) error {
	if !c.Stop.At.IsZero() {
		return nil
	}
	c.Stop = Stop{Person: c.Person, By: d.Actor.ID, At: d.Now(), Why: why}
	_, err := care.Write(d, StopKind, protocol.Draft{Ref: StopKind.Ref(c.ID), Subject: c.Person}, &c.Stop)
	return err
}

// NeedValidSignatures refuses a prescription that the signature page calls invalid. r must be the Look or Deed
// itself: a bare store has no signature service.
func NeedValidSignatures(r protocol.Reader, c *Case) error {
	host, ok := r.(interface{ Roster() []care.Service })
	if !ok {
		return nil
	}
	if signers := care.Contributions[workqueue.Signer](host.Roster()); len(signers) > 0 {
		return signers[0].NeedValid(care.Unmasked(r), chart.PrescriptionKind.Ref(c.ID), c.Review.Revision)
	}
	return nil
}
