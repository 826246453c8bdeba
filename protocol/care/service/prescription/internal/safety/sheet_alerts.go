package safety

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/prescription/internal/forms"
	"xiangyi/protocol/care/service/prescription/internal/rx"
)

// SheetAlerts has the county repeat the counter's check for another village's station, which has only the sheet. That
// station learns that it must ask the doctor, and not why.
func (k *Checker) SheetAlerts() care.Derivation {
	return care.Derivation{
		Kind:      rx.KindChoice,
		Source:    care.KindResident,
		Inputs:    chart.SummaryKinds(summary.Facts...),
		Action:    forms.ClinicalAction("prescription.recheck-sheet", "异地取药前用药复核"),
		Reconcile: k.recheckSheets,
	}
}

func (k *Checker) recheckSheets(d *care.Deed, person care.ID) error {
	waiting, err := PendingCases(d, (&rx.Case{Prescription: rx.Prescription{Person: person}}))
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
	choice, err := care.ReadOrNone[rx.Choice](d, rx.ChoiceRef(c.ID))
	if err != nil {
		return err
	}
	if elsewhere := choice.Sheet != nil && choice.Site != c.Site; !elsewhere || c.State != rx.Good {
		return nil
	}
	found, err := k.Findings(d, c)
	if err != nil {
		return err
	}
	alerted := slices.ContainsFunc(found, func(f chart.Finding) bool { return NeedsVerifying(c, f) })
	if alerted == choice.Sheet.Recheck {
		return nil
	}
	choice.Sheet.Recheck = alerted
	_, err = care.Write(d, protocol.Draft{Ref: rx.ChoiceRef(c.ID)}, &choice)
	return err
}
