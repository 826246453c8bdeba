package billing

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// CauseSuperseded closes an attempt to pay that another attempt, or another total, has replaced.
const CauseSuperseded = "superseded"

// LastClaim is the newest payment through the national insurance interface that is paid or authorised, or nil.
func (v *Invoice) LastClaim() *Payment {
	for i := range slices.Backward(v.Payments) {
		if p := &v.Payments[i]; p.Direct && (p.Standing || p.State == PaymentPaid) {
			return p
		}
	}
	return nil
}

// Claimable reports whether the national insurance interface can settle the order as it stands.
func (v *Invoice) Claimable() bool {
	elsewhere := slices.ContainsFunc(v.Payments, func(p Payment) bool {
		return p.Method == PayTerminal && v.Held(&p) > 0
	})
	return v.Visit != "" && v.Owed > 0 && v.Waived() == 0 && !v.Insured && !elsewhere &&
		!v.Closed && !v.Disputed && !v.Expired
}

// AwaitsInsurance reports that the county is going to settle the order by itself: the resident has authorised that,
// or a return has voided their settlement. Until then Due is not what the resident will owe.
func (v *Invoice) AwaitsInsurance() bool {
	last := v.LastClaim()
	switch {
	case last == nil || !v.Claimable():
		return false
	case last.State == PaymentPaid:
		return v.Owed < last.Fen
	}
	return last.Open() || last.Cause == CauseSuperseded
}

// The decisions about a claim.
const (
	ClaimConfirmed = "confirm"
	ClaimSelfPay   = "self-pay"
)

// lastAttempt is the newest payment through the national insurance interface, or nil.
func (v *Invoice) lastAttempt() *Payment {
	for i := range slices.Backward(v.Payments) {
		if v.Payments[i].Direct {
			return &v.Payments[i]
		}
	}
	return nil
}

// readDecision lets a station go by a decision that the county has not heard of.
func (v *Invoice) readDecision(r protocol.Reader) error {
	last := v.lastAttempt()
	if last == nil || last.State == PaymentPaid {
		return nil
	}
	given, err := care.ReadOrNone(r, PayInstructionKind, last.Number)
	v.decisions = map[care.ID]string{last.Number: given.Code}
	return err
}

// claimState is empty unless the order has a claim that is still to be made or answered.
func (v *Invoice) claimState() MoneyState {
	last := cmp.Or(v.lastAttempt(), &Payment{})
	decision := v.decisions[last.Number]
	settledBefore := slices.ContainsFunc(v.Payments, func(p Payment) bool { return p.Direct && p.State == PaymentPaid })
	switch {
	case !v.Claimable() || decision == ClaimSelfPay:
		return ""
	case v.AwaitsInsurance() && settledBefore:
		return MoneyResettling
	case v.AwaitsInsurance(), decision == ClaimConfirmed && last.Open():
		return MoneyAwaiting
	case v.Due == 0 || !v.ForInsurer && !last.Standing:
		return ""
	case last.State == PaymentPaid && last.Fen == v.Owed: // finance staff reversed it
		return ""
	case last.Standing || last.Detail != "":
		return MoneyRefused
	}
	return MoneyUnconfirmed
}

// Split divides an insured bill, in an estimate and on the receipt.
func (p *Payment) Split() []screen.SummaryRow {
	rows := []screen.SummaryRow{{Key: "医保统筹（元）", Value: p.Fund.Yuan()}, {Key: "医保个人账户（元）", Value: p.Personal.Yuan()}}
	if p.Borne > 0 {
		rows = append(rows, screen.SummaryRow{Key: "医疗机构承担（元）", Value: p.Borne.Yuan()})
	}
	rows = append(rows, screen.SummaryRow{Key: "自付（元）", Value: p.OwnShare().Yuan()})
	if p.Unmapped > 0 {
		rows = append(rows, screen.SummaryRow{Key: "其中未对码自费（元）", Value: p.Unmapped.Yuan()})
	}
	return rows
}

// ClaimDraft is a visit as far as it is written.
type ClaimDraft struct {
	Person, Place, Doctor care.ID

	Code  string // ICD-10
	Lines []BillLine
	Order care.ID // asks for the findings about terms, which are health data
	Note  care.ID // that Code is from, if the findings about terms should skip its diagnoses in error

	Written string // the note's EverCoded; CheckClaim sets it
}

// ClaimFindings is what a site can tell about a claim without asking the insurer.
type ClaimFindings struct {
	Offered  bool       // the county uses the national insurance interface; if not, there are no findings
	Problems []string   // zh-CN; each would make the claim fail
	SelfPaid []BillLine // without a national code

	Protected bool // the principal diagnosis, or that of one of Covers, is specially protected, and would be sent

	// For a draft with an Order, from the insurer's earlier answers.
	Covers     []ChronicCover // the person's
	Matching   ChronicCover   // the one of Covers that is for the principal diagnosis, if any
	Restricted []BillLine     // whose indication the doctor can confirm
	Unfounded  []ChronicCover // those of Covers whose diagnoses were marked in error or corrected away
}

// ClaimCheck is the Contribution of the service that knows the national codes.
type ClaimCheck func(r protocol.Reader, draft ClaimDraft) (ClaimFindings, error)

func (ClaimCheck) IsContribution() {}

// CheckClaim finds what would make a claim fail.
func CheckClaim(r protocol.Reader, roster []care.Service, draft ClaimDraft) (ClaimFindings, error) {
	checks := care.Contributions[ClaimCheck](roster)
	if len(checks) == 0 {
		return ClaimFindings{}, nil
	}
	if draft.Order != "" && draft.Note != "" {
		// For staff who may not read the note, the county checks the cover when it claims.
		if err := draft.readNote(care.Unmasked(r), roster); err != nil && !care.IsRefusal(err) {
			return ClaimFindings{}, err
		}
	}
	return checks[0](r, draft)
}

func (d *ClaimDraft) readNote(r protocol.Reader, roster []care.Service) error {
	claimed, err := chart.ClaimedCodes(r, roster, d.Note, d.Code)
	if err != nil {
		return err
	}
	d.Code = claimed
	d.Written, err = chart.EverCoded(r, d.Note)
	return err
}
