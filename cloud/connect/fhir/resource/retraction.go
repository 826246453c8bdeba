package resource

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// retractableTypes have entered-in-error among their statuses, and come from records that can be withdrawn.
var retractableTypes = []string{
	"Encounter", "Composition", "Condition", "MedicationRequest", "ServiceRequest", "DiagnosticReport", "QuestionnaireResponse",
}

// withRetractions makes a record's retraction the last of its companions, so that it gives a new version.
func withRetractions(all []Source) []Source {
	for i := range all {
		if s := &all[i]; slices.Contains(retractableTypes, s.Type) {
			prefix := care.RetractionRef(protocol.Ref{Kind: s.Kind}).ID
			s.Companions = append(slices.Clip(s.Companions), Companion{care.KindRetraction, string(prefix)})
		}
	}
	return all
}

func (v *view) markRetracted(s *Source, body Object) Object {
	if !slices.Contains(retractableTypes, s.Type) || len(v.Revs) <= len(s.Companions) || v.Revs[len(s.Companions)] == "" {
		return body
	}
	mark := Object{"status", "entered-in-error"}
	if s.Type == "Condition" {
		mark = Object{"verificationStatus", enteredInError}
	}
	for i := 0; i < len(body); i += 2 {
		if name := body[i]; name != mark[0] && name != "clinicalStatus" && name != "statusReason" {
			mark = append(mark, name, body[i+1])
		}
	}
	return mark
}
