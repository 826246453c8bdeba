package parts

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
)

// CareStage is a stage of a hospital visit. It selects the route and preparation note of a CareStep.
type CareStage string

// The stages.
const (
	StageBooking    CareStage = "booking"
	StageClinic     CareStage = "clinic"
	StageCashier    CareStage = "cashier"
	StageLaboratory CareStage = "laboratory"
	StageImaging    CareStage = "imaging"
	StagePharmacy   CareStage = "pharmacy"
	StageReports    CareStage = "reports"
)

// CareStep is a to-do that belongs to a hospital visit. It is on the to-do list until it is done, and ticked off on the
// care path from then on.
type CareStep struct {
	care.ToDo
	Stage      CareStage
	Done       bool
	At         time.Time    // of the visit, prescription or report
	About      protocol.Ref // the record; its Billing, if any, gives the payment step
	Org        care.ID      // where; may be unknown
	Department care.ID
	Address    string // it comes to the person's home, so there is no Org to go to
	Note       string // zh-CN: preparation for this step, beside the stage's general note
	Turn       string `json:",omitempty"` // the number by which the clinic calls the person
}

// CareSteps lists a person's steps since a time, without those that were cancelled or have expired.
type CareSteps func(r protocol.Reader, person care.ID, since time.Time) ([]CareStep, error)

// TargetFedGlucose is the key of ControlTargets for glucose after a meal. clinical.VitalGlucose is the fasting one.
const TargetFedGlucose clinical.Vital = "glucose-fed"

// ControlTargets gives the values below which a person with hypertension or diabetes is controlled at a time, in the
// units of clinical.AssessVital. Glucose is fasting. A vital sign without a target is absent.
type ControlTargets func(l *care.Look, person care.ID, at time.Time) (map[clinical.Vital]float64, error)

// BookingHold lets another service stop ordinary booking for a person with a red flag. That service alerts a clinician.
type BookingHold struct {
	Set   func(d *care.Deed, person care.ID, flag string) error
	Clear func(d *care.Deed, person care.ID, set time.Time, finding string) error // only the hold that was set at that time
}

func (CareSteps) IsContribution()      {}
func (ControlTargets) IsContribution() {}
func (BookingHold) IsContribution()    {}
