package rx

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindDose is the kind of Administration.
const KindDose protocol.Kind = "drug-dose"

// Administration is one dose of an injection, or of an infusion group (FHIR MedicationAdministration). It is never
// changed; a mistake is withdrawn.
type Administration struct {
	Person       care.ID       `json:"person"`
	Prescription care.ID       `json:"prescription"`
	Medicine     care.ID       `json:"medicine"` // of the group's first line
	Name         string        `json:"name"`     // of all its lines
	Number       int           `json:"number"`   // in the course, from 1
	Outcome      string        `json:"outcome"`
	Started      time.Time     `json:"started"`
	Remark       string        `json:"remark,omitempty"`
	Verified     bool          `json:"verified,omitzero"` // the remark says why it was given despite an alert
	Reaction     bool          `json:"reaction,omitzero"` // it was interrupted for a suspected allergy or adverse reaction
	By           care.ID       `json:"by"`
	Site         protocol.Site `json:"site"`
	At           time.Time     `json:"at"` // recorded
	Rest         protocol.Rest `json:",unknown"`
}

// The outcomes of a dose.
const (
	DoseGiven       = "given"
	DoseInterrupted = "interrupted"
	DoseOmitted     = "omitted"
)

// DoseOutcomes are the choices of Administration.Outcome.
var DoseOutcomes = []care.Coded{
	{Code: DoseGiven, Label: "已给药"}, {Code: DoseInterrupted, Label: "中途停止"}, {Code: DoseOmitted, Label: "未给药"},
}

// DosesOf lists a prescription's doses that were recorded since a time. It leaves out the withdrawn ones itself, since
// the engine does not hide them from chores and the system's housekeeping.
func DosesOf(r protocol.Reader, person, prescription care.ID, from time.Time) ([]care.Found[Administration], error) {
	q := protocol.Query{Kind: KindDose, Index: "person", Match: []string{string(person)}, From: from}
	all, err := care.All[Administration](r, q)
	if err != nil {
		return nil, err
	}
	var out []care.Found[Administration]
	for i := range all {
		if all[i].Value.Prescription != prescription {
			continue
		}
		withdrawn, err := care.Retracted(r, all[i].Ref)
		if err != nil {
			return nil, err
		}
		if !withdrawn {
			out = append(out, all[i])
		}
	}
	return out, nil
}
