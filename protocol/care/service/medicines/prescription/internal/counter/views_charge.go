package counter

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// ViewCharge is the checkout without a hand-out: a cashier's of a whole visit, or a pharmacist's of its fees.
const ViewCharge protocol.ActionName = "prescription.charge"

// feesOnly names no prescription, so that a draft for it has only the visit's fees.
const feesOnly care.ID = "fees"

const notChargeableWords = "处方还不能收费：要等签名、审核或皮试，或请医生查看"

// unmasked is a Session that reads protected records too, for their amounts.
type unmasked struct {
	care.RequestScope
	roster []care.Service
}

func (u unmasked) Roster() []care.Service { return u.roster }

// pricingSession lets a cashier, who can open no protected record, charge for one.
func pricingSession(l *care.Look) Session {
	if l.Actor.Role == care.Cashier {
		return unmasked{l.Unmasked(), l.Roster()}
	}
	return l
}

func chargeView(k *safety.Checker) care.View {
	v := care.View{
		Name: ViewCharge, Place: care.AtStation, Roles: care.Roles(care.Cashier, care.Pharmacist),
		Purpose: care.ForPayment, Personal: true, Reads: 4, Unseen: true,
	}
	return care.Show(v, func(l *care.Look, in forms.FromNote) (out CounterPage, _ error) {
		only := feesOnly
		if l.Actor.Role == care.Cashier {
			only = ""
		}
		b, err := visitDraft(l, k, l.Actor, in.Note, only)
		if err != nil {
			return out, err
		}
		withdrawn, err := care.Retracted(care.Unmasked(l), chart.VisitNoteKind.Ref(in.Note))
		if err != nil {
			return out, err
		}
		if withdrawn && len(b.visit.Account.Sales) == 0 { // a sale may still need its refund
			return out, protocol.Refuse("entered-in-error", "这条记录录入有误，已经作废").Offer("/")
		}
		l.Saw(b.visit.Person, 1)
		if out.Checkout, err = b.form(l, ActCheckout, paths.Charge(in.Note)); err != nil {
			return out, err
		}
		out.Checkout.conceal()
		refundFollows := b.credit > 0 && out.Checkout.Overpaid > 0
		if !out.Checkout.Further && !refundFollows {
			out.Checkout.Next = "/"
		}
		if b.next != nil {
			if out.Revised, err = b.next.noteNotice(l); err != nil {
				return out, err
			}
		}
		out.Sheet.Doctor = care.StaffLabel(l, b.visit.By)
		out.Patient, err = reception.Identify(l, b.visit.Person)
		return out, err
	})
}

// conceal removes the medicines' names, and whatever a refusal or the insurer may say of a diagnosis.
func (p *Checkout) conceal() {
	for i, l := range p.Medicines {
		p.Medicines[i] = CheckoutLine{BillLine: billing.BillLine{Name: "药品"}, Short: l.Short, Daily: l.Daily}
	}
	p.NeedsReview = nil
	if p.Waiting != nil {
		p.Waiting = protocol.Refuse("not-ready", notChargeableWords)
	}
	if p.Estimate != nil {
		p.Estimate.Detail, p.Estimate.Lines, p.Estimate.Order = "", nil, nil
	}
	// Diagnosis codes follow the problem that they explain.
	p.Claim = billing.ClaimFindings{
		Offered:   p.Claim.Offered,
		Problems:  p.Claim.Problems[:min(len(p.Claim.Problems), 1)],
		Protected: p.Claim.Protected,
	}
	if p.Remarks = nil; slices.ContainsFunc(p.Terms.Restricted, func(o screen.Option) bool { return !o.Checked }) {
		p.Remarks = []billing.ClaimRemark{{Words: "限定支付，医生未确认符合条件"}}
	}
	p.Terms = TermsForm{outdated: p.Terms.outdated}
}

// Embed returns the page with the checkout as its body.
func (p CounterPage) Embed(page screen.Page) screen.Page {
	page.Body = p.Checkout
	return page
}

// EmbedTreatment is the page for the template "prescription/treatment-section".
func (p CounterPage) EmbedTreatment(page screen.Page) screen.Page {
	page.Body = p.Doses
	return page
}
