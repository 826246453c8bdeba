package safety

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// SheetAlerts has the county repeat the counter's check for another village's station, which has only the sheet. That
// station learns that it must ask the doctor, and not why. It also gets the note's instruction and corrections.
func (k *Checker) SheetAlerts() care.Derivation {
	inputs := slices.Concat(chart.SummaryKinds(summary.Facts...), []protocol.Kind{chart.KindVisitNote})
	sorting.Sort(inputs)
	return care.Derivation{
		Kind:      chart.KindPharmacyChoice,
		Source:    care.KindResident,
		Inputs:    slices.Compact(inputs),
		Action:    forms.ClinicalAction("prescription.recheck-sheet", "异地取药前用药复核"),
		Reconcile: k.recheckSheets,
	}
}

func (k *Checker) recheckSheets(d *care.Deed, person care.ID) error {
	waiting, err := PendingCases(d, person, "")
	if err != nil {
		return err
	}
	for i := range waiting {
		if err := k.recheckSheet(d, &waiting[i]); err != nil {
			return err
		}
	}
	return nil
}

func (k *Checker) recheckSheet(d *care.Deed, c *rx.Case) error {
	choice, err := care.ReadOrNone(d, medicationrequest.PharmacyChoiceKind, c.ID)
	if err != nil {
		return err
	}
	if elsewhere := choice.Sheet != nil && choice.Site != c.Site; !elsewhere || c.State != medicationrequest.Good {
		return nil
	}
	alerted, err := k.hasUnsettledAlert(d, c)
	if err != nil {
		return err
	}
	revised, err := rx.RevisedBasis(d, c)
	if err != nil {
		return err
	}
	instruction, err := rx.Instruction(d, c)
	if err != nil {
		return err
	}
	sheet := choice.Sheet
	if alerted == sheet.Recheck && revised == sheet.Revised && instruction == sheet.Instruction {
		return nil
	}
	sheet.Recheck, sheet.Revised, sheet.Instruction = alerted, revised, instruction
	return care.Put(d, medicationrequest.PharmacyChoiceKind, c.ID, &choice)
}
