package billing

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindPayInstruction holds a resident's decision about a payment until the county acts on it.
const KindPayInstruction protocol.Kind = "pay-instruction"

// PayInstruction carries a resident's word about a payment or mandate to the county, which alone changes those: the
// bank's one-time code, a decision about insurance, or the wish to end a mandate. ID: that of the payment or mandate.
type PayInstruction struct {
	Person care.ID       `json:"person"`
	Code   string        `json:"code,omitempty"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

// PayInstructionKind declares instructions.
var PayInstructionKind = care.Declare[PayInstruction](KindPayInstruction, protocol.ClassPersonal, protocol.RetainClinical,
	care.Kind{Decider: care.Finance})
