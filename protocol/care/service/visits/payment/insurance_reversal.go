package payment

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

// kindProblemStatus is the record service's kind of marks on a note's diagnoses.
const kindProblemStatus protocol.Kind = "problem-status"

// settledClaims lists a settlement for finance staff while the insurer holds an ID number or a diagnosis that is no
// longer the chart's. They decide whether to reverse it.
var settledClaims = care.Derivation{
	Kind:     KindDifference,
	Source:   KindClaim,
	By:       "number",
	Inputs:   []protocol.Kind{chart.KindVisitNote, kindProblemStatus},
	Appended: []protocol.Kind{kindProblemStatus},
	Action: care.Action{
		Name: "payment.reconcile-claim", Title: "核对医保结算的参保人和诊断", Purpose: care.ForPayment, Lane: protocol.Administrative,
	},
	Reconcile: reconcileClaim,
}

func reconcileClaim(d *care.Deed, number care.ID) error {
	claim, err := care.ReadOrNone(d, ClaimKind, number)
	if err != nil {
		return err
	}
	if claim.Settled.IsZero() {
		return nil
	}
	former, err := claim.SentAs.Mistaken(d, claim.Person)
	if err != nil {
		return err
	}
	if err := claim.list(d, WrongInsured, former != nil); err != nil {
		return err
	}
	corrected, err := claim.diagnosisCorrected(d)
	if err != nil {
		return err
	}
	return claim.list(d, wrongDiagnosis, corrected)
}

// diagnosisCorrected reports whether the note's codes, or those marked as in error, have changed since they were sent.
func (c *Claim) diagnosisCorrected(d *care.Deed) (bool, error) {
	if c.Note == "" {
		return false, nil
	}
	note, _, err := care.Read(d, chart.VisitNoteKind, c.Note)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	history, err := d.History(chart.VisitNoteKind.Ref(c.Note))
	if err != nil {
		return false, fmt.Errorf("read a claim's note: %w", err)
	}
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev.String() == c.Revision })
	if at < 0 { // erased
		return false, nil
	}
	sent, err := history[at].Value.Text("code")
	if err != nil {
		return false, err
	}
	inError, err := chart.CodesInError(d, d.Roster(), c.Note)
	return sent != note.Code || !slices.Equal(c.Omitted, inError), err
}

// list keeps a difference open for as long as a wrong settlement stands.
func (c *Claim) list(d *care.Deed, t DifferenceType, wrong bool) error {
	if !wrong || c.Stage == ClaimCancelled {
		return clearDifference(d, t, c.Number)
	}
	p, err := find(d, billing.PaymentKind, c.Number)
	if err != nil {
		return err
	}
	return Difference{Type: t, Method: NationalInsurance, Number: c.Number, Order: p.Order, Ours: p.Received()}.open(d)
}

// reverseSettlement refunds a settlement as a return would, but leaves the bill owed.
func (b Books) reverseSettlement(d *care.Deed, f *Difference) error {
	v, err := b.Invoice(d, f.Order)
	if err != nil {
		return err
	}
	if v.Settlement == nil || v.Settlement.Number != f.Number {
		return nil // it has a refund already
	}
	if err := cancelSettlement(d, v); err != nil {
		return err
	}
	return settle(d, v)
}

// cancelSettlement refunds the settlement that stands to the insurer.
func cancelSettlement(d *care.Deed, v *billing.Invoice) error {
	if err := flagUploads(d, v); err != nil {
		return err
	}
	v.Surplus[v.Settlement.Number] = v.Held(v.Settlement)
	if err := refundSurplus(d, v); err != nil {
		return err
	}
	v.Balance(d.Now())
	return nil
}

// flagUploads lists the settlement that stands if the platform may hold a sale under it. The county never sends a sale
// twice, so finance staff have it corrected there.
func flagUploads(d *care.Deed, v *billing.Invoice) error {
	for _, sale := range v.Sales {
		u, err := care.ReadOrNone(d, UploadKind, UploadRef(d, sale).ID)
		if err != nil {
			return err
		}
		if u.Payment == v.Settlement.Number {
			return Difference{Type: UploadOutdated, Method: NationalInsurance, Number: u.Payment, Order: v.ID}.open(d)
		}
	}
	return nil
}

// unclaimed reports whether the bill of a reversed settlement is still to be claimed again or paid.
func unclaimed(v *billing.Invoice, p *billing.Payment) bool {
	return p == v.LastClaim() && p.Fen == v.Owed && v.Payable() && !v.Insured
}

// followUpReversals keeps a task open at the counter until such a bill is claimed again or paid.
func followUpReversals(d *care.Deed, v *billing.Invoice) error {
	for i := range v.Payments {
		p := &v.Payments[i]
		reversed := slices.ContainsFunc(v.Refunds, func(r billing.Refund) bool { return r.Payment == p.Number })
		if !p.Direct || !reversed {
			continue
		}
		if !unclaimed(v, p) {
			continue
		}
		task := claimTask(v, p)
		task.Words = "有一笔医保结算因参保人或诊断有误被撤销，请核对证件号和诊断后重新结算，或向居民收款"
		if err := task.Open(d, reversalTaskPrefix+p.Number, v.Scopes()...); err != nil {
			return err
		}
	}
	return nil
}
