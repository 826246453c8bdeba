package status

// Code names a state.
type Code uint8

// States of a visit as a whole.
const (
	Unknown  Code = iota // a stored state that this program cannot interpret
	Finished             // nothing is owed either way or left to do
	NoteUnsigned
	Uncharged
	EstimateOpen
	SkinTestDue
	TreatmentDue
	ResultAwaited
	ResultReady
	PositiveUnread
	DoseStopped
	FeeToReturn // of a treatment that was not performed
	CollectedAway
	RemainderInReview

	// States of a prescription before its hand-out.

	Unsigned
	SecondSignature
	InReview
	ReviewUnsent // the county has not confirmed the prescription
	Rejected
	Approved
	ApprovedUntested
	Changed // a medicine was stopped or adjusted after the signature
	Alerted // a serious alert has arisen since the review
	Cancelled
	Expired

	// States of a prescription after its first hand-out.

	Dispensed
	PartlyDispensed // later days of a course are still to be drawn
	RemainderDue
	PartlyReturned
	AllReturned
	DispensedUnsigned // it came with a moved visit
	DispensedUnreviewed
	DispensedRejected
	DispensedApproved
	DispensedCancelled

	// A resident's steps with an approved prescription.

	ChoosePlace
	PayBeforeShipping
	PayBeforePickup
	AwaitParcel
	AwaitPlace
	CollectAndPayFees

	// States of a course of injections.

	TestPending
	TestPositive
	TestLapsed
	NotDispensed
	Running
	DosesRecorded
	DosesMissing
	SupplyUsed
	Discontinued
	GoodsToReturn // it was stopped with doses in hand

	codeCount
)

// Actor is who takes a step.
type Actor uint8

// The actors.
const (
	Nobody    Actor = iota
	Author          // of the note
	Clinician       // any doctor of the station
	Counter         // a doctor or pharmacist of the station
	Reviewer
	Patient
	Payer // the insurer or a payment provider
)

// priority orders what can be open on a visit, the most pressing last.
type priority uint8

const (
	closed priority = iota
	ended           // badly, and nothing can be done about it here
	waiting
	toPerform // a treatment is paid for first
	toCharge
	toReview // the fee is taken with the medicines
	toSettle
	toCorrect // the bill, before anything more is collected on it
	toSignNote
	toRead // a result
	toDispense
	toTreat
	toWrite
)
