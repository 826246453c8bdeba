package administration

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/prescription/internal/rx"
	"xiangyi/protocol/care/service/prescription/internal/safety"
)

// choiceReaction is stored as an interrupted dose with Administration.Reaction.
const choiceReaction = "reaction"

// doseChoices are the values of DoseEntry.Outcome. Whoever stops a dose has to say whether they suspect a reaction.
var doseChoices = []care.Coded{
	{Code: rx.DoseGiven, Label: "已给药"},
	{Code: choiceReaction, Label: "中途停止：疑似过敏或不良反应"},
	{Code: rx.DoseInterrupted, Label: "中途停止：其他原因"},
	{Code: rx.DoseOmitted, Label: "未给药"},
}

// stopForReaction does what a positive skin test does. Nobody can tell which medicine of a bag was the cause, so all
// but the solvent count.
func (g *Regimen) stopForReaction(d *care.Deed, c *rx.Case, dose protocol.Ref) error {
	b, err := rx.CaseBalance(d, c)
	if err != nil {
		return err
	}
	for i := range c.Lines {
		l := &c.Lines[i]
		if !g.Has(l.Medicine) {
			continue
		}
		use, err := chart.MedicineUse(d, &chart.MedicationStatement{Dosage: l.Dosage, Name: l.Name})
		if err != nil {
			return err
		}
		if use.Solvent() { // a stop would warn against every later bag
			continue
		}
		if err := chart.NotTaken(d, rx.TakingID(b.FirstID, i), rx.PlanReaction); err != nil {
			return err
		}
		if err := stateAllergy(d, c.Person, l.Name, dose); err != nil {
			return err
		}
		if err := stopOtherOrders(d, c, l.Medicine); err != nil {
			return err
		}
	}
	return returnToPrescriber(d, c, dose, "给药中疑似过敏或不良反应，已停药，请查看患者")
}

// stateAllergy names the dose as its source, so that withdrawing the dose asks about the allergy.
func stateAllergy(d *care.Deed, person care.ID, medicine string, dose protocol.Ref) error {
	for _, s := range prose.Allergies(medicine + "过敏") {
		s.Person, s.Source, s.Status, s.Detail = person, dose, summary.Active, "给药时出现反应"
		if _, err := chart.RecordStatement(d, s); err != nil {
			return err
		}
	}
	return nil
}

// stopOtherOrders ends the medicine's other supplies, and cancels the prescriptions of it that have yet to go out.
func stopOtherOrders(d *care.Deed, c *rx.Case, medicine care.ID) error {
	takes, err := chart.Takes(d, c.Person)
	if err != nil {
		return err
	}
	takes = slices.DeleteFunc(takes, func(t care.Found[chart.MedicationStatement]) bool { return t.Value.Medicine != medicine })
	for i := range takes {
		if err := chart.NotTaken(d, takes[i].Ref.ID, rx.PlanReaction); err != nil {
			return err
		}
	}
	pending, err := safety.PendingCases(d, c)
	if err != nil {
		return err
	}
	for i := range pending {
		other := &pending[i]
		if !safety.AwaitsHandout(other) || rx.LineIndex(&other.Prescription, medicine) < 0 {
			continue
		}
		if err := rx.Cancel(d, other, rx.PlanReaction); err != nil {
			return err
		}
	}
	return nil
}
