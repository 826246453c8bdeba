package payment

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// textFilter decides what a viewer of an order reads of the insurer's free text, which may name a diagnosis, a medicine
// or a chronic cover. The order's view reads unmasked (care.View.Unseen), so the engine withholds none of it.
type textFilter struct {
	entitled  bool // to health data: the patient, their doctor, or the county's counter that made the sale
	protected bool // the charge is specially protected
	opened    bool // the viewer is a doctor who has opened the patient's protected records
}

const doctorOnlyWords = "（医保的原文只向接诊医生显示）"

func textFilterFor(l *care.Look, v *billing.Invoice) (f textFilter, err error) {
	switch who := l.Actor; who.Role {
	case care.Resident:
		f.entitled = care.Self(who) == who.ID
	case care.Doctor:
		f.entitled = care.NeedConsent(l, who, v.Person, care.ConsentHealth) == nil
		// The text needs the opening that a protected note of this visit would need.
		note := protocol.Write{Ref: chart.VisitNoteKind.Ref(v.Visit), Subject: v.Person, Class: protocol.ClassSensitive}
		f.opened = care.NeedOpening(l, who, &protocol.Head{Write: note}) == nil
	case care.Pharmacist:
		f.entitled = v.SoldAt == protocol.County
	}
	if f.protected, err = protectedCharge(l, &v.Charge); err != nil {
		return f, fmt.Errorf("check the protection of an order: %w", err)
	}
	return f, nil
}

func (f textFilter) allows(text string) bool {
	if !f.entitled {
		return false
	}
	return f.opened || !f.protected && care.Nameable(text) == text
}

// apply gives the text, or says why it is not shown.
func (f textFilter) apply(text string) string {
	switch {
	case text == "" || f.allows(text):
		return text
	case !f.entitled:
		return doctorOnlyWords
	}
	return care.Withheld
}

// IsPlaceholder reports a text that stands for the insurer's, and so is translated.
func (Insurance) IsPlaceholder(text string) bool {
	return text == doctorOnlyWords || text == care.Withheld
}

// newestClaim is the order's newest payment through the national interface, in any state, or nil.
func newestClaim(v *billing.Invoice) *billing.Payment {
	for i := range slices.Backward(v.Payments) {
		if v.Payments[i].Direct {
			return &v.Payments[i]
		}
	}
	return nil
}

// invalidSplitWords begin the connector's account of shares that do not add up. It holds only amounts.
const invalidSplitWords = "医保答复核对不通过"

// claimRefusal says why the order's newest claim failed, or "". Every cashier reads the county's own reasons.
func claimRefusal(l *care.Look, v *billing.Invoice) (string, error) {
	last := newestClaim(v)
	if last == nil || last.Detail == "" {
		return "", nil
	}
	filter, err := textFilterFor(l, v)
	if err != nil {
		return "", err
	}
	if last.Detail == unmappedDiagnosisWords && filter.allows("") {
		note, err := care.ReadOrNone(l, chart.VisitNoteKind, v.Visit)
		if err != nil {
			return "", err
		}
		codes, _ := clinical.ParseICD10(note.Code)
		unmapped, err := unmappedDiagnoses(l, codes)
		if err != nil {
			return "", err
		}
		return strings.Join(append([]string{last.Detail}, nameableCodes(unmapped)...), "；"), nil
	}
	everyProblem := ClaimHeader{UnmappedDiagnosis: true}.Problems()
	if slices.Contains(everyProblem, last.Detail) || strings.HasPrefix(last.Detail, invalidSplitWords) {
		return last.Detail, nil
	}
	return filter.apply(last.Detail), nil
}

// plainRemarks say for residents what staff read in the insurer's terms.
var plainRemarks = map[string]string{
	"限定支付，按符合条件申报":   "这一项要符合条件才能报，已按符合条件申报",
	"限定支付，医生未确认符合条件": "这一项要符合条件才能报，医生没有确认符合",
	"门诊选点不在本机构":      "您在医保选的门诊不是这里",
	"没有查到门诊选点":       "没有查到您在医保选的门诊",
}

// remarkedClaim is the settlement that stands, or else the newest payment by insurance, also through the bridge.
func remarkedClaim(v *billing.Invoice) *billing.Payment {
	if v.Insured {
		return v.Settlement
	}
	for i := range slices.Backward(v.Payments) {
		if v.Payments[i].Method == billing.PayInsurance {
			return &v.Payments[i]
		}
	}
	return nil
}

// claimRemarks are the cover of the order's claim and the insurer's remarks on it, while that stands, waits or
// explains a refusal.
func claimRemarks(l *care.Look, v *billing.Invoice) ([]billing.ClaimRemark, error) {
	last := remarkedClaim(v)
	if last == nil {
		return nil, nil
	}
	stands := last.State == billing.PaymentPaid && v.Insured
	if !stands && !last.Open() && last.Cause != CauseDeclined {
		return nil, nil
	}
	answer, err := care.ReadOrNone(l, billing.ClaimAnswerKind, last.Number)
	if err != nil {
		return nil, err
	}
	named, err := mayNameItems(l, l.Actor, v)
	if err != nil {
		return nil, err
	}
	filter, err := textFilterFor(l, v)
	if err != nil {
		return nil, err
	}
	names := map[string]string{}
	for _, item := range v.Items {
		if named {
			names[item.Code] = item.Name
		}
	}
	remarks := answer.Remarks(names)
	for i := range remarks {
		remarks[i].Text = filter.apply(remarks[i].Text)
		if plain := plainRemarks[remarks[i].Words]; plain != "" && l.Actor.Role == care.Resident {
			remarks[i].Words = plain
		}
	}
	if !filter.entitled { // others are not told that there is a chronic cover at all
		return remarks, nil
	}
	cover, err := claimedCover(l, v, last)
	if err != nil && !care.IsRefusal(err) {
		return nil, err
	}
	if cover.Name != "" && filter.allows(cover.Name) {
		remarks = slices.Insert(remarks, 0, billing.ClaimRemark{Words: "按这个病种申报", Text: cover.Name})
	}
	return remarks, nil
}
