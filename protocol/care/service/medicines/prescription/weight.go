package prescription

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bodyweight"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// weightConfirmation goes with a form's Terms, and is not stored.
type weightConfirmation struct {
	WeightConfirmed protocol.Decimal `json:"weightConfirmed,omitempty" form:"kg"` // see care.NeedsConfirmation
}

// checkWeight does not ask again about the weight that a draft was saved with.
func (c weightConfirmation) checkWeight(d *care.Deed, person care.ID, typed, saved protocol.Decimal) error {
	if typed == saved {
		return nil
	}
	return bodyweight.Check(d, person, bodyweight.Typed{Kg: typed, Confirmed: c.WeightConfirmed})
}

// checkWeightAt is checkWeight for the order of a visit. draft is the prescription that it replaces, if any.
func (o *Order) checkWeightAt(d *care.Deed, note, draft care.ID) error {
	if o.Weight == "" {
		return nil
	}
	visit, err := draftFrom(d, note)
	if err != nil {
		return forms.UnlessRefusal(err) // the parts that use the weight report it
	}
	var saved chart.Prescription
	if draft = cmp.Or(draft, o.Herbal.Prescription); draft != "" {
		if saved, _, err = rx.Find(d, draft); err != nil {
			return err
		}
	}
	return o.checkWeight(d, visit.Person, o.Weight, saved.Weight)
}

// addWeightDoubt shows, while the order is typed, what saving will ask about its weight.
func (p *orderPreview) addWeightDoubt(now time.Time, typed protocol.Decimal, c *chart.Course) {
	kg, given := typed.Float()
	if !given {
		return
	}
	if doubt := bodyweight.Doubt(kg, now, c.Birth, c.Facts.Weight); doubt != nil {
		p.Alerts = append(p.Alerts, rx.Said{Kind: screen.Warn, Code: doubt.Code, Words: doubt.Words, Args: doubt.Args})
	}
}
