package followup

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Kinds of records. Each has the index "person".
const (
	KindEnrolment protocol.Kind = "chronic-enrolment"
	KindVisit     protocol.Kind = "chronic-visit"
	KindCall      protocol.Kind = "chronic-call"
)

// The conditions that have a register.
const (
	Hypertension = "hypertension"
	Diabetes     = "diabetes"
)

// Classes of a visit (此次随访分类). Unassessed is not on the official form: the deciding measurement is missing.
const (
	Controlled   = "controlled"
	Uncontrolled = "uncontrolled"
	SideEffect   = "side-effect"
	Complication = "complication"
	Unassessed   = "unassessed"
)

// Enrolment puts a resident on one register. ID: person + "." + condition. Dates are yyyy-mm-dd.
type Enrolment struct {
	Person    care.ID       `json:"person"`
	Condition string        `json:"condition"`
	Since     string        `json:"since"`
	Diagnosed string        `json:"diagnosed,omitempty"` // may be a year or month
	Risks     []string      `json:"risks,omitempty"`     // stroke, heart, kidney
	Ended     string        `json:"ended,omitempty"`
	EndReason string        `json:"endReason,omitempty"` // moved, transferred, refused, error
	Voided    string        `json:"voided,omitempty"`    // why it was entered in error
	By        care.ID       `json:"by"`
	At        time.Time     `json:"at"`
	Rest      protocol.Rest `json:",unknown"`
}

// Habits are the lifestyle rows of the form, as found or as the goal for the next visit.
type Habits struct {
	Cigarettes protocol.Decimal `json:"cigarettes,omitzero"` // a day
	Alcohol    protocol.Decimal `json:"alcohol,omitzero"`    // 两 of spirits a day
	Exercise   protocol.Decimal `json:"exercise,omitzero"`   // times a week
	Minutes    protocol.Decimal `json:"minutes,omitzero"`    // each time
	Staple     protocol.Decimal `json:"staple,omitzero"`     // g a day
	Salt       string           `json:"salt,omitempty"`      // light, medium, heavy
}

// Measurements are taken at one visit and never carried forward. Empty means not measured.
type Measurements struct {
	Systolic      protocol.Decimal `json:"systolic,omitzero" form:"pair=diastolic"` // mmHg
	Diastolic     protocol.Decimal `json:"diastolic,omitzero"`
	Pulse         protocol.Decimal `json:"pulse,omitzero"`
	Temperature   protocol.Decimal `json:"temperature,omitzero"` // ℃
	Weight        protocol.Decimal `json:"weight,omitzero" form:"kg"`
	Glucose       protocol.Decimal `json:"glucose,omitzero"`       // mmol/L, fasting
	RandomGlucose protocol.Decimal `json:"randomGlucose,omitzero"` // mmol/L, not known to be fasting
	OffScale      string           `json:"offScale,omitempty"`     // the glucometer showed HI or LO
	HbA1c         protocol.Decimal `json:"hba1c,omitzero"`         // %
}

// Findings are what the doctor enters. Empty means not asked. Label gives the Chinese of a code.
type Findings struct {
	Person care.ID `json:"person"`
	Date   string  `json:"date" form:"day"` // yyyy-mm-dd
	Mode   string  `json:"mode"`            // clinic, home, phone
	Measurements
	Height         protocol.Decimal `json:"height,omitzero"` // cm
	Symptoms       []string         `json:"symptoms,omitempty"`
	OtherSymptoms  string           `json:"otherSymptoms,omitempty"`
	DangerSigns    []string         `json:"dangerSigns,omitempty"`
	FootPulse      string           `json:"footPulse,omitempty"`
	OtherSigns     string           `json:"otherSigns,omitempty"`
	Habits         Habits           `json:"habits,omitzero"`
	Goals          Habits           `json:"goals,omitzero"`
	GoalWeight     protocol.Decimal `json:"goalWeight,omitzero" form:"kg"`
	Mood           string           `json:"mood,omitempty"`       // 心理调整: good, fair, poor
	Compliance     string           `json:"compliance,omitempty"` // 遵医行为: good, fair, poor
	Tests          string           `json:"tests,omitempty"`
	Examined       string           `json:"examined,omitempty" form:"day"` // date of the yearly examination
	Adherence      string           `json:"adherence,omitempty"`           // regular, intermittent, none
	Hypoglycaemia  string           `json:"hypoglycaemia,omitempty"`       // none, occasional, frequent
	SideEffect     string           `json:"sideEffect,omitempty"`          // no, yes
	Complication   string           `json:"complication,omitempty"`        // new or worse: no, yes
	Details        string           `json:"details,omitempty"`             // of the side effect or complication
	ReferralReason string           `json:"referralReason,omitempty"`
	ReferralPlace  string           `json:"referralPlace,omitempty"`
}

// Drug is one line of 用药情况, as the doctor wrote it.
type Drug struct {
	Name      string `json:"name"`
	Dose      string `json:"dose"`      // each time, with its unit
	Frequency string `json:"frequency"` // 每日1次
}

// Outcome is the assessment of one condition at a visit.
type Outcome struct {
	Condition string `json:"condition"`
	Class     string `json:"class"`
	Control   string `json:"control"`   // of the measurement alone: Controlled, Uncontrolled or Unassessed
	Target    string `json:"target"`    // <140/90 mmHg
	Next      string `json:"nextVisit"` // yyyy-mm-dd
}

// Visit is one follow-up for all of a resident's registers. Its only later change is being voided.
type Visit struct {
	Findings
	Drugs    []Drug           `json:"drugs,omitempty"`
	BMI      protocol.Decimal `json:"bmi,omitzero"`
	GoalBMI  protocol.Decimal `json:"goalBmi,omitzero"`
	Outcomes []Outcome        `json:"outcomes"`
	Refer    []string         `json:"refer,omitempty"` // why referral is indicated, zh-CN; includes ReferralReason
	Urgent   bool             `json:"urgent,omitzero"`
	Rules    string           `json:"rules"`            // version of the thresholds
	Voided   string           `json:"voided,omitempty"` // entered in error, and why
	Site     protocol.Site    `json:"site"`
	By       care.ID          `json:"by"`
	At       time.Time        `json:"at"` // when it was entered
	Rest     protocol.Rest    `json:",unknown"`
}

// A visit's classification follows from all of it, so it does not merge by field.
var (
	VisitKind = care.Declare[Visit](KindVisit, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Doctor})
	VisitsByPerson = VisitKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "date"})
	AllVisits      = VisitKind.Index(protocol.Index{Name: "all", Time: "date"})
)

// Outcome returns nil if the visit did not cover the condition.
func (v *Visit) Outcome(condition string) *Outcome {
	for i := range v.Outcomes {
		if v.Outcomes[i].Condition == condition {
			return &v.Outcomes[i]
		}
	}
	return nil
}

// Call is the result of telephoning an overdue resident. It is not a visit.
type Call struct {
	Person care.ID       `json:"person"`
	Result string        `json:"result"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	CallKind = care.Declare[Call](KindCall, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Doctor})
	CallsByPerson = CallKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	AllCalls      = CallKind.Index(protocol.Index{Name: "all", Time: "at"})
)
