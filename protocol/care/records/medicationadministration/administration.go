// Package medicationadministration has the record of a dose that staff gave (FHIR MedicationAdministration). The
// prescription service writes it.
package medicationadministration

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

func (a *Administration) BelongsTo(care.ID) care.Owner {
	return care.Owner{Site: a.Site, Author: a.By}
}

// DoseOmitted is the outcome of a dose that was not given.
const DoseOmitted = "omitted"

// DoseKind declares doses.
var (
	DoseKind = care.Declare[Administration](KindDose, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Doctor})
	DosesByPerson = DoseKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)
