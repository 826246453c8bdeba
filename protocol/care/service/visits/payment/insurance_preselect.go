package payment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// CoverOf is the cover under which a payment claims an order: the one in the order's terms, or else the one that the
// checkout would preselect from the patient's known covers.
func CoverOf(r protocol.Reader, roster []care.Service, v *billing.Invoice, claim *billing.Payment) (billing.ChronicCover, error) {
	terms, err := care.ReadOrNone(r, billing.ClaimTermsKind, v.ID)
	if err != nil {
		return billing.ChronicCover{}, err
	}
	holds, err := coverHolds(r, roster, v, &terms)
	if err != nil {
		return billing.ChronicCover{}, err
	}
	if holds {
		return terms.Cover, nil
	}
	return proposedCover(r, roster, v, claim, &terms, &billing.ClaimAnswer{})
}

// claimedCover is the chronic cover that an order's page names. The county checks that of a claim which is still to be
// made against the diagnoses, so the page does too.
func claimedCover(l *care.Look, v *billing.Invoice, claim *billing.Payment) (billing.ChronicCover, error) {
	terms, err := care.ReadOrNone(l, billing.ClaimTermsKind, v.ID)
	if err != nil {
		return billing.ChronicCover{}, err
	}
	if waits := claim.Standing && claim.Open(); waits && terms.Person != "" {
		return CoverOf(l, l.Roster(), v, claim)
	}
	return terms.Cover, nil
}

// preselectCover stores the matching cover for an order that has none that holds, and reports whether that is a change.
func (b Books) preselectCover(d *care.Deed, claim *billing.Payment, answer *billing.ClaimAnswer) (chosen bool, _ error) {
	atCheckout := claim.EstimateOf != "" && care.OrderSource(claim.Order).Kind == billing.KindBill // it asks the doctor
	if atCheckout || !claim.Open() {
		return false, nil
	}
	terms, err := care.ReadOrNone(d, billing.ClaimTermsKind, claim.Order)
	if err != nil {
		return false, err
	}
	v, err := b.Invoice(d, claim.Order, claim.Number)
	if err != nil {
		return false, err
	}
	holds, err := coverHolds(d, d.Roster(), v, &terms)
	if err != nil {
		return false, err
	}
	if holds {
		return false, nil
	}
	cover, err := proposedCover(d, d.Roster(), v, claim, &terms, answer)
	if err != nil {
		return false, err
	}
	if cover.Code == terms.Cover.Code {
		return false, nil
	}
	terms.Dropped = terms.Cover.Code != ""
	terms.Person, terms.Cover, terms.By, terms.At = v.Person, cover, d.Actor.ID, d.Now()
	return true, put(d, billing.ClaimTermsKind, v.ID, v.Person, &terms, v.Scopes(claim.Site)...)
}

// proposedCover is matchingCover for a claim of the station that saw the patient, or of the patient's own. Nobody can
// tell whether a chronic cover holds at another institution.
func proposedCover(
	r protocol.Reader, roster []care.Service, v *billing.Invoice,
	claim *billing.Payment, terms *billing.ClaimTerms, answer *billing.ClaimAnswer,
) (billing.ChronicCover, error) {
	var general billing.ChronicCover
	keepsShares := claim.Standing && sharesShown(v) && !terms.Dropped // a dropped cover returns with its diagnosis
	if v.Visit == "" || keepsShares {
		return general, nil
	}
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, v.Visit)
	if err != nil {
		return general, err
	}
	site, err := claimingSite(r, v)
	if err != nil {
		return general, err
	}
	if claim.EstimateOf != "" { // the counter that asks is about to sell
		site = claim.Site
	}
	person, err := care.ReadOrNone(r, care.ResidentKind, v.Person)
	if err != nil {
		return general, err
	}
	atStation := site != "" && site != protocol.County
	if !atStation || site != note.Site && site != person.Home {
		return general, nil
	}
	codes, err := chart.ClaimedCodes(r, roster, v.Visit, note.Code)
	if err != nil {
		return general, err
	}
	if !answer.Queried.IsZero() {
		return matchingCover(answer.Covers, codes), nil
	}
	covers, err := knownCovers(r, v.Person)
	return matchingCover(covers, codes), err
}

// coverHolds reports whether an order has terms whose cover still counts. It does not once a doctor has taken back
// each diagnosis that the cover is for. Nor does the general cover that replaced such a one, since she may undo that.
func coverHolds(r protocol.Reader, roster []care.Service, v *billing.Invoice, terms *billing.ClaimTerms) (bool, error) {
	if terms.Cover.Code == "" || v.Visit == "" {
		return terms.Person != "" && !terms.Dropped, nil
	}
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, v.Visit)
	if err != nil {
		return false, err
	}
	claimed, err := chart.ClaimedCodes(r, roster, v.Visit, note.Code)
	if err != nil {
		return false, err
	}
	written, err := chart.EverCoded(r, v.Visit)
	return !unfounded(terms.Cover, written, claimed), err
}

// unfounded reports a cover that is for a code that a note has had, but for none that is claimed.
func unfounded(cover billing.ChronicCover, written, claimed string) bool {
	return isForAny(cover, written) && !isForAny(cover, claimed)
}

func isForAny(cover billing.ChronicCover, diagnoses string) bool {
	codes, _ := clinical.ParseICD10(diagnoses)
	return slices.ContainsFunc(codes, func(code string) bool {
		return matchingCover([]billing.ChronicCover{cover}, code).Code != ""
	})
}

// sharesShown reports that the payer has seen the insurer's shares, which an authorised claim must then keep.
func sharesShown(v *billing.Invoice) bool {
	return slices.ContainsFunc(slices.Concat(v.Estimates, v.Payments), func(p billing.Payment) bool {
		return p.Cause == billing.CauseEstimated || p.Direct && p.State == billing.PaymentPaid
	})
}

// claimingSite is where an order was sold or, if it is paid beforehand, where it will be collected. It may be "".
func claimingSite(r protocol.Reader, v *billing.Invoice) (protocol.Site, error) {
	if v.SoldAt != "" || !v.Payee.Valid() {
		return v.SoldAt, nil
	}
	place, err := care.ReadOrNone(r, care.OrganisationKind, v.Payee)
	return place.Site, err
}

// BridgeNeedsCovers reports whether the county should ask for the payer's covers before a claim through the bridge. It
// asks once for a payment, and only if the diagnosis has a chronic cover.
func (b Books) BridgeNeedsCovers(r protocol.Reader, roster []care.Service, p *billing.Payment) (bool, error) {
	for _, decided := range []protocol.Ref{billing.ClaimTermsKind.Ref(p.Order), billing.ClaimAnswerKind.Ref(p.Number)} {
		found, err := care.Exists(r, decided)
		if err != nil {
			return false, err
		}
		if found {
			return false, nil
		}
	}
	v, err := b.Invoice(r, p.Order)
	if err != nil {
		return false, err
	}
	if v.Visit == "" {
		return false, nil
	}
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, v.Visit)
	if err != nil {
		return false, err
	}
	codes, err := chart.ClaimedCodes(r, roster, v.Visit, note.Code)
	return len(coverNames(codes)) > 0, err
}

// ListedCovers is the input of ActCovers.
type ListedCovers struct {
	Number care.ID             `json:"number"` // of the payment
	Answer billing.ClaimAnswer `json:"answer"`
}

func recordCovers(d *care.Deed, in ListedCovers) error {
	p, err := find(d, billing.PaymentKind, in.Number)
	if err != nil {
		return err
	}
	return recordAnswer(d, &p, ClaimStep{Claim: Claim{SentAs: in.Answer.SentAs}, Answer: &in.Answer})
}
