package consultation

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindEligibility is the kind of Eligibility. ID: the case. The prescription service reads it.
const KindEligibility protocol.Kind = "consult-eligibility"

// EligibilityKind declares the decisions on a revisit.
var EligibilityKind = care.Declare[Eligibility](KindEligibility, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Decider: care.Supervisor})

// Eligibility is the doctor's decision whether a case is a revisit. Its basis is an event in the timeline.
type Eligibility struct {
	Conditions []string      `json:"conditions,omitempty"` // ICD-10 categories; none: not eligible
	Entries    []care.ID     `json:"entries,omitempty"`    // the documents relied on
	By         care.ID       `json:"by"`
	At         time.Time     `json:"at"`
	Rest       protocol.Rest `json:",unknown"`
}

// Allows is false after a hand-over: the new doctor decides for themself.
func (e *Eligibility) Allows(c *Case) bool { return len(e.Conditions) > 0 && e.By == c.Doctor }
