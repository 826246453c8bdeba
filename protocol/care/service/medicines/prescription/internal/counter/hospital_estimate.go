package counter

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// estimateKey names the draft's billing.EstimateRequest, if it can have one. Away from the visit's station there is no bill,
// so the prescription's own order is estimated, for a patient at the counter who has paid nothing yet.
func (b *draft) estimateKey() care.ID {
	p := b.next
	if b.note != "" || p == nil {
		return b.note
	}
	if p.note == "" || !p.paysAtCounter() {
		return ""
	}
	return care.OrderID(chart.PrescriptionKind.Ref(p.right.Prescription))
}

func (p *pickup) paysAtCounter() bool { return p.paid == 0 && p.choice.Shipment == "" }

// statesOwnTerms reports whether a station dispenses on the prescription's own order and has the prescriber's note. It
// is then asked for the cover, as on a visit's bill. A pharmacy in the portal is not.
func (b *draft) statesOwnTerms() bool {
	return b.note == "" && b.visit.By != "" && b.estimateKey() != ""
}

func (b *draft) askOwnEstimate(d *care.Deed, sale *billing.Sale) error {
	if b.note != "" || b.estimateKey() == "" {
		return protocol.Refuse("no-estimate", "这笔药费请发药后在缴费记录里办医保结算")
	}
	sale.Visit, sale.Order = b.next.note, b.estimateKey()
	return billing.AskEstimateOf(d, sale, b.proposalSum())
}

// addOwnEstimate offers the estimate only if it can be asked for. A station without the note leaves the claim to the
// county. Any other claim is made on the order's page.
func (p *Checkout) addOwnEstimate(l *care.Look, b *draft, in *quote.Input) error {
	if b.note != "" || b.next == nil || !b.next.paysAtCounter() || p.Free {
		return nil
	}
	p.inCounty = l.Site() == protocol.County
	if !p.inCounty && !b.statesOwnTerms() {
		found, err := billing.CheckClaim(l, l.Roster(), billing.ClaimDraft{})
		p.countyClaims = found.Offered
		return err
	}
	if b.estimateKey() == "" {
		return nil
	}
	visit, err := care.ReadOrNone(care.Unmasked(l), chart.VisitNoteKind, b.next.note)
	if err != nil {
		return forms.UnlessRefusal(err)
	}
	claim := billing.ClaimDraft{Person: b.next.choice.Person, Place: b.place.ID, Doctor: visit.By}
	claim.Code, claim.Note = visit.Code, b.next.note
	for i := range p.Medicines {
		claim.Lines = append(claim.Lines, p.Medicines[i].BillLine)
	}
	if claim.Order, err = b.termsOrder(l); err != nil {
		return err
	}
	if p.Claim, err = billing.CheckClaim(l, l.Roster(), claim); err != nil {
		return forms.UnlessRefusal(err)
	}
	order, err := OwnOrder(l, p.Prescription)
	if err != nil {
		return err
	}
	if p.ownEstimate = p.Claim.Offered && len(p.Claim.Problems) == 0 && order.Claimable(); !p.ownEstimate {
		return nil
	}
	if err := p.addEstimate(l, b, in); err != nil {
		return err
	}
	if claim.Order == "" {
		return p.addRemarks(l)
	}
	return p.addTerms(l, b.note, claim)
}
