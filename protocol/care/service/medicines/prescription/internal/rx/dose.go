package rx

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationadministration"
)

// The outcomes of a dose.
const (
	DoseGiven       = "given"
	DoseInterrupted = "interrupted"
)

// DoseOutcomes are the choices of Administration.Outcome.
var DoseOutcomes = []care.Coded{
	{Code: DoseGiven, Label: "已给药"}, {Code: DoseInterrupted, Label: "中途停止"}, {Code: medicationadministration.DoseOmitted, Label: "未给药"},
}

// DosesOf lists a prescription's doses that were recorded since a time. It leaves out the withdrawn ones itself, since
// the engine does not hide them from chores and the system's housekeeping.
func DosesOf(r protocol.Reader, person, prescription care.ID, from time.Time) ([]care.Found[medicationadministration.Administration], error) {
	q := medicationadministration.DosesByPerson.For(person).Since(from)
	all, err := care.All(r, medicationadministration.DoseKind, q)
	if err != nil {
		return nil, err
	}
	var out []care.Found[medicationadministration.Administration]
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
