package counter

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// ClaimOptions are the doctor's statements for the insurer. What a form does not ask keeps its earlier answer.
type ClaimOptions struct {
	Disease    string   `json:"disease,omitempty"`    // the answer to billing.ClaimTerms.CoverField
	Restricted []string `json:"restricted,omitempty"` // the own codes that the form asked about
	Indicated  []string `json:"indicated,omitempty"`  // those of them that meet their restriction

	Preselected string `json:"preselected,omitempty"` // the Disease that the form started with
}

// choseCover tells the doctor's own choice from a proposal that the form sends back.
func (in ClaimOptions) choseCover() bool {
	return in.Disease != "" && in.Preselected != "" && in.Disease != in.Preselected
}

// claimDraft is the visit as the insurer would get it. It names the order only if the terms may be read.
func (b *draft) claimDraft(r protocol.Reader, lines []billing.BillLine) (billing.ClaimDraft, error) {
	claim := billing.ClaimDraft{Person: b.visit.Person, Place: b.place.ID, Doctor: b.visit.By, Lines: lines}
	claim.Code, claim.Note = b.visit.Code, b.note
	if b.statesOwnTerms() {
		claim.Note = b.next.note
	}
	var err error
	claim.Order, err = b.termsOrder(r)
	return claim, err
}

// termsOrder names the order whose terms the checkout asks for; empty if there is none.
func (b *draft) termsOrder(r protocol.Reader) (care.ID, error) {
	if !b.onBill() && !b.statesOwnTerms() {
		return "", nil
	}
	consented, err := care.Consented(r, b.visit.Person, care.ConsentHealth)
	if err != nil || !consented {
		return "", err
	}
	if b.statesOwnTerms() {
		return b.estimateKey(), nil
	}
	order, err := billing.OpenOrder(r, b.sale(r))
	if err != nil {
		return "", err
	}
	return order.ID, nil
}

// confirmTerms stores the statements, also for a bill that is claimed later. An estimate holds only for its own terms.
func (b *draft) confirmTerms(d *care.Deed, in *Slip, tender billing.Tender) error {
	if b.cashier { // is not asked, so the doctor's statements or the proposed ones hold
		in.ClaimOptions = ClaimOptions{}
	} else if in.Disease == "" && len(in.Restricted) == 0 {
		return nil
	}
	claim, err := b.claimDraft(d, nil)
	if err != nil || claim.Order == "" {
		return err
	}
	found, err := billing.CheckClaim(d, d.Roster(), claim)
	if err != nil || !found.Offered {
		return err
	}
	old, err := care.ReadOrNone(d, billing.ClaimTermsKind, claim.Order)
	if err != nil {
		return err
	}
	proposed, err := proposedTerms(d, b.note, claim.Order, found.Matching)
	if err != nil {
		return err
	}
	terms, err := in.ClaimOptions.apply(proposed, found.Covers)
	if err != nil {
		return err
	}
	if in.choseCover() {
		terms.Dropped = false
	}
	followDiagnoses(&terms, &found)
	changed := !terms.Same(&old)
	if !changed && terms.Same(&proposed) && terms.Dropped == old.Dropped {
		return nil
	}
	if changed && in.Insure == "" && tender.Estimate != "" {
		return protocol.Refuse("estimate-stale", "待遇类别或限定支付的确认有变化，请重新试算").OnField("paid")
	}
	terms.Person, terms.By, terms.At = b.visit.Person, d.Actor.ID, d.Now()
	return care.Put(d, billing.ClaimTermsKind, claim.Order, &terms)
}

// proposedTerms are the order's own, or else the visit's latest: a sale after a claim starts a new order. Until the
// doctor has chosen, they name the cover that matches the diagnosis.
func proposedTerms(r protocol.Reader, visit, order care.ID, matching billing.ChronicCover) (billing.ClaimTerms, error) {
	orders := []care.ID{order}
	if visit != "" { // empty for a prescription's own order
		sales, err := billing.SalesOf(r, visit)
		if err != nil {
			return billing.ClaimTerms{}, err
		}
		for i := range slices.Backward(sales) {
			orders = append(orders, sales[i].Order)
		}
	}
	for _, id := range slices.Compact(orders) {
		terms, err := care.ReadOrNone(r, billing.ClaimTermsKind, id)
		if err != nil {
			return terms, err
		}
		if terms.Person != "" {
			return terms, nil
		}
	}
	return billing.ClaimTerms{Cover: matching}, nil
}

// followDiagnoses drops a cover whose diagnosis was taken back, and proposes one again if that is undone. The county
// would do so at the settlement, but by then the patient has paid.
func followDiagnoses(terms *billing.ClaimTerms, found *billing.ClaimFindings) {
	switch {
	case slices.ContainsFunc(found.Unfounded, func(c billing.ChronicCover) bool { return c.Code == terms.Cover.Code }):
		terms.Cover, terms.Dropped = found.Matching, true
	case len(found.Unfounded) > 0: // the form proposed Matching, so sending it back is no choice
		terms.Dropped = terms.Cover.Code == found.Matching.Code
	case terms.Dropped:
		terms.Cover, terms.Dropped = found.Matching, false
	}
}

func (in ClaimOptions) apply(terms billing.ClaimTerms, covers []billing.ChronicCover) (billing.ClaimTerms, error) {
	const maxItems, maxCode = 100, 150
	tooLong := slices.ContainsFunc(in.Restricted, func(code string) bool { return len(code) > maxCode })
	if tooLong || len(in.Restricted) > maxItems {
		return terms, protocol.Refuse("estimate-stale", "费用有变化或试算已过期，请重新试算").OnField("paid")
	}
	if err := terms.ChooseCover(in.Disease, covers); err != nil {
		return terms, err
	}
	var indicated []string
	for _, code := range slices.Concat(terms.Indicated, in.Restricted) {
		if !slices.Contains(in.Restricted, code) || slices.Contains(in.Indicated, code) {
			indicated = append(indicated, code)
		}
	}
	sorting.Sort(indicated)
	terms.Indicated = slices.Compact(indicated)
	return terms, nil
}

// TermsForm asks for ClaimOptions. An ordinary visit has nothing to ask.
type TermsForm struct {
	Cover      *screen.Field
	Restricted []screen.Option

	outdated bool // the estimate was made under another cover than the one that is preselected
}

// Preselected is the option of Cover that the page starts with.
func (f TermsForm) Preselected() string { return cmp.Or(f.Cover.Value, f.Cover.Options[0].Value) }

func termsForm(terms *billing.ClaimTerms, found *billing.ClaimFindings) (f TermsForm) {
	for _, line := range found.Restricted {
		checked := slices.Contains(terms.Indicated, line.Code)
		f.Restricted = append(f.Restricted, screen.Option{Value: line.Code, Label: line.Name, Checked: checked})
	}
	f.Cover = terms.CoverField(found.Covers)
	if len(found.Unfounded) > 0 {
		f.Cover.Hint = "诊断已更正或标为录入有误，不能按它的病种申报"
	}
	return f
}

// addTerms shows the insurer's remarks on the estimate, and asks what only the doctor can say.
func (p *Checkout) addTerms(r Session, visit care.ID, claim billing.ClaimDraft) error {
	if claim.Order == "" {
		return nil
	}
	terms, err := proposedTerms(r, visit, claim.Order, p.Claim.Matching)
	if err != nil {
		return err
	}
	found := p.Claim
	if len(p.Extras) > 0 { // treatments and materials that the estimate was asked with
		claim.Lines = slices.Concat(claim.Lines, p.Extras)
		if found, err = billing.CheckClaim(r, r.Roster(), claim); err != nil {
			return err
		}
	}
	followDiagnoses(&terms, &found)
	p.Terms = termsForm(&terms, &found)
	if p.Estimate == nil {
		return nil
	}
	// A person's covers become known with their first estimate, which is therefore made under general cover.
	sent, err := care.ReadOrNone(r, billing.ClaimTermsKind, claim.Order)
	if err != nil {
		return err
	}
	p.Terms.outdated = p.Estimated() && sent.Cover.Code != terms.Cover.Code
	if p.Terms.outdated && len(found.Unfounded) > 0 {
		return nil // the remarks have amounts under the dropped cover
	}
	if p.Terms.outdated && terms.Cover.Code != "" {
		p.Terms.Cover.Hint = "已按诊断选好备案的病种。这次试算是按普通门诊算的，请点「重新试算」"
	}
	return p.addRemarks(r)
}

func (p *Checkout) addRemarks(r protocol.Reader) error {
	if p.Estimate == nil {
		return nil
	}
	answer, err := care.ReadOrNone(r, billing.ClaimAnswerKind, p.Estimate.ID)
	if err != nil {
		return err
	}
	names := map[string]string{}
	for _, line := range p.Estimate.Lines {
		names[line.Code] = line.Name
	}
	p.Remarks = answer.Remarks(names)
	return nil
}
