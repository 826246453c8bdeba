package administration

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// An offline station can record a dose while the pharmacy that dispensed the course takes those vials back. Both records
// stay, and the county asks a pharmacist to find out which is wrong, or where the dose came from.

const actCheckDoses protocol.ActionName = "prescription.check-doses"

// DoseExcessTask tells the pharmacist that more was given and returned than was handed out.
var DoseExcessTask = care.TaskType{
	Reason:       "dose-excess",
	Label:        "给药与退药核对",
	For:          []care.Role{care.Pharmacist},
	Paths:        []string{paths.Sheet("{id}")},
	Within:       3 * 24 * time.Hour,
	OpensChart:   true,
	ClosedByHand: true,
	OpenWhile:    care.TaskRule{Reads: []protocol.Kind{medicationadministration.KindDose, medicationdispense.KindHandout}, Result: excessCorrected},
}

// excessCorrected ends the task once the wrong record is withdrawn. Only the county has both sites' records.
func excessCorrected(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if r.Site() != protocol.County {
		return "", nil
	}
	c, err := rx.Read(r, t.About.ID)
	if err != nil {
		return "", err
	}
	excess, err := dosesExceedSupply(r, &c)
	if err != nil {
		return "", err
	}
	if excess {
		return "", nil
	}
	return "corrected", nil
}

func checkDoses() care.Action {
	a := forms.ClinicalAction(actCheckDoses, DoseExcessTask.Label, care.System)
	a.Place = care.InCounty
	return care.Do(a, func(d *care.Deed, in forms.Coded) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		excess, err := dosesExceedSupply(d, &c)
		if err != nil {
			return err
		}
		if !excess {
			return nil
		}
		return DoseExcessTask.Open(d, "dose-excess-"+c.ID, care.Task{
			Site:   protocol.County,
			Person: c.Person,
			About:  chart.PrescriptionKind.Ref(c.ID),
			Path:   paths.Sheet(c.ID),
			Words:  "给药记录用掉的药多于发药减去退药的数量。请向给药的医生核实药品来源，并核对库存和退费",
		})
	})
}

func excessDoses() care.Reaction {
	do := func(r protocol.Reader, change protocol.Change) ([]care.Request, error) {
		id, err := SuppliedBy(&change)
		if err != nil {
			return nil, err
		}
		c, err := rx.Read(r, id)
		if _, absent := protocol.AsRefusal(err); absent {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		excess, err := dosesExceedSupply(r, &c)
		if err != nil {
			return nil, err
		}
		if !excess {
			return nil, nil
		}
		in, err := protocol.Encode(forms.Coded{Prescription: id})
		return []care.Request{{Actor: care.Machine("prescription"), Name: actCheckDoses, Input: in}}, err
	}
	return care.Reaction{
		Name:  "prescription-doses",
		Place: care.InCounty,
		On: []protocol.ActionName{
			"prescription.administer", rx.ActReturnSale, "prescription.take-back", "prescription.track",
		},
		Do: do,
	}
}

// SuppliedBy is the prescription of the dose, hand-out or return in a Change; empty if it has none.
func SuppliedBy(c *protocol.Change) (care.ID, error) {
	for _, w := range c.Writes {
		if !slices.Contains([]protocol.Kind{medicationadministration.KindDose, medicationdispense.KindHandout, billing.KindSale}, w.Ref.Kind) {
			continue
		}
		var record care.OfPrescription
		err := w.Decode(&record)
		return record.Prescription, err
	}
	return "", nil
}

// EarliestUse allows for another site's clock.
func EarliestUse(c *rx.Case) time.Time { return c.At.AddDate(0, 0, -1) }

// ReadDoses lists the doses that were recorded on a prescription.
func ReadDoses(r protocol.Reader, c *rx.Case) ([]care.Found[medicationadministration.Administration], error) {
	return rx.DosesOf(r, c.Person, c.ID, EarliestUse(c))
}

// dosesExceedSupply reports whether more of a line was given than is out. It ignores a course that one site both
// dispensed and gave: that site refuses an excess itself, and its doses can reach the county before its hand-outs.
func dosesExceedSupply(r protocol.Reader, c *rx.Case) (bool, error) {
	doses, err := ReadDoses(r, c)
	if err != nil {
		return false, err
	}
	if len(doses) == 0 {
		return false, nil
	}
	q := medicationdispense.HandoutsByPerson.For(c.Person).Since(EarliestUse(c))
	handouts, err := care.All(r, medicationdispense.HandoutKind, q)
	if err != nil {
		return false, err
	}
	twoSites := slices.ContainsFunc(handouts, func(h care.Found[medicationdispense.Handout]) bool {
		elsewhere := func(a care.Found[medicationadministration.Administration]) bool { return a.Value.Site != h.Value.Site }
		return h.Value.Prescription == c.ID && slices.ContainsFunc(doses, elsewhere)
	})
	if !twoSites {
		return false, nil
	}
	b, err := rx.CaseBalance(r, c)
	if err != nil {
		return false, err
	}
	if b.First.Person == "" { // all was taken back, so the balance has read no doses
		b.CountDoses(doses)
	}
	return slices.ContainsFunc(b.Lines, func(l rx.LineBalance) bool {
		return l.Given > 0 && l.ForDoses(l.Given) > l.Handed-l.Returned
	}), nil
}
