package example

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var observationTask = care.TaskType{
	Reason:    "vaccination-observation",
	Label:     "接种后留观",
	For:       care.Roles(care.Doctor),
	Paths:     []string{chartPath + "{person}"},
	OpenWhile: care.TaskRule{Reads: []protocol.Kind{kindImmunization}, Result: observationResult},
}

// observationResult is empty while the task's reason holds.
func observationResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	dose, _, err := care.Read(r, immunizationKind, t.About.ID)
	if dose.Observed.IsZero() {
		return "", err
	}
	return "observed", nil
}

type observeInput struct {
	Immunization care.ID `json:"immunization"`
}

func observeAction() care.Action {
	return care.Do(care.Action{
		Name:    "example.observe",
		Title:   "留观无异常",
		Roles:   care.Roles(care.Doctor),
		Purpose: care.ForCare,
		Lane:    protocol.Clinical,
	}, observe)
}

// observe closes no task: the engine does, by the type's rule.
func observe(d *care.Deed, in observeInput) error {
	dose, _, err := care.Read(d, immunizationKind, in.Immunization)
	if err != nil {
		return err
	}
	if !dose.Observed.IsZero() {
		return nil
	}
	dose.Observed = d.Now()
	return care.Put(d, immunizationKind, in.Immunization, &dose)
}
