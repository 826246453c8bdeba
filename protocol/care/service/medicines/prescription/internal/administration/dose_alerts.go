package administration

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

const doseAlertWords = "这组药有新的用药警示。仍要给药或补记给药，请写明核实情况"

// DoseAlerts lists what speaks against a group's next dose and was not known at the review. A course can be in hand
// for days after the checkout's own check.
func DoseAlerts(r protocol.Reader, k *safety.Checker, c *rx.Case, g *Regimen) ([]rx.Said, error) {
	out, err := g.supplyAlerts(r, c)
	if err != nil {
		return nil, err
	}
	if k.Judge == nil {
		return out, nil
	}
	found, err := k.Findings(r, c)
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		ofGroup := slices.ContainsFunc(f.Lines, func(i int) bool { return g.Has(c.Lines[i].Medicine) })
		// A refusal only asks for a reason here, since a dose that was already given must be recorded.
		needsReason := f.Grade == chart.GradeBlocked || safety.NeedsVerifying(c, f, found)
		if !ofGroup || !needsReason {
			continue
		}
		s, err := safety.AlertOf(r, c, &f, true)
		if err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	return out, nil
}

// supplyAlerts names the recalled products and stopped batches that are in hand.
func (g *Regimen) supplyAlerts(r protocol.Reader, c *rx.Case) (out []rx.Said, _ error) {
	b, err := rx.CaseBalance(r, c)
	if err != nil {
		return nil, err
	}
	for i := range b.Lines {
		l := &b.Lines[i]
		if !g.Has(l.Medicine) {
			continue
		}
		if w := l.Entry.Withdrawn; w != nil && w.Recall {
			out = append(out, rx.Said{Kind: screen.Bad, Words: "%s：药品已召回", Args: []any{l.Name}})
		}
		place, err := care.StoredPlace(r, b.First.Place, b.First.Site)
		if err != nil {
			return nil, err
		}
		shelf, err := stock.Pharmacy{ID: place, Site: b.First.Site}.Shelf(r, l.Medicine)
		if err != nil {
			return nil, err
		}
		for batch := range strings.SplitSeq(l.Batches, stock.BatchSeparator) {
			if shelf.Stopped(batch) {
				no := stock.BatchStopped(l.Name, batch)
				out = append(out, rx.Said{Kind: screen.Bad, Words: no.Words, Args: no.Args})
			}
		}
	}
	return out, nil
}

// verifyDose asks for a reason of its own, since the remark usually holds the injection site.
func verifyDose(r protocol.Reader, k *safety.Checker, c *rx.Case, g *Regimen, reason string) error {
	alerts, err := DoseAlerts(r, k, c, g)
	if err != nil {
		return err
	}
	if len(alerts) > 0 && strings.TrimSpace(reason) == "" {
		return protocol.Refuse("alert-new", doseAlertWords).OnField("verified")
	}
	return nil
}

// addAlerts shows the alerts above a form that offers to give a dose.
func (o *TreatmentOrder) addAlerts(r protocol.Reader, k *safety.Checker, c *rx.Case, g *Regimen) (err error) {
	i := slices.IndexFunc(o.Forms, func(f TreatmentForm) bool { return f.Choices.Options[0].Value == rx.DoseGiven })
	if i < 0 {
		return nil
	}
	if o.Alerts, err = DoseAlerts(r, k, c, g); err != nil {
		return err
	}
	if f := &o.Forms[i]; len(o.Alerts) > 0 {
		f.Fields = append(f.Fields, screen.Field{
			Name: "verified", Label: "核实情况", Hint: doseAlertWords, MaxLength: safety.MaxVerified, Apart: f.Choices.Apart,
		})
	}
	return nil
}
