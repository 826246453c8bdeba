package signature

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/attestation"
)

//go:embed fields.txt
var fieldTable string

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{Service: "signature", Access: accessTable, Fields: fieldTable, Exceptions: accessExceptions})
}

var accessExceptions = []care.Exception{
	// A note is written without consent, and reaches the hospital only once it is signed. Both ask everybody but its author
	// for consent themselves.
	{
		Name:   "author",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		Kinds:  []protocol.Kind{chart.KindVisitNote, attestation.KindSignature, care.KindResident},
		For:    []protocol.ActionName{Sign, "signature.record"},
	},
	// An urgent referral is signed under emergency access, which its Signing.May checks. The signature sends it, and
	// stores its new allergies.
	{
		Name:   "emergency",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		Kinds:  []protocol.Kind{"referral", "transfer", care.KindStatement},
		For:    []protocol.ActionName{Sign},
	},
}
