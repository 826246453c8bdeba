package payment

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

// describeAnswer collects what the platform says about a bill that it has divided, or for which it gave the final
// error failure. The queries only explain, so one that fails is noted and stops nothing.
func (j *claimant) describeAnswer(
	ctx context.Context, visited time.Time, lines []nhsa.LineResult, failure error,
) service.ClaimStep {
	answer := &billing.ClaimAnswer{}
	step := service.ClaimStep{Answer: answer}
	for _, l := range lines {
		answer.Lines = append(answer.Lines, billing.LineVerdict{
			Code:       l.Item.Code,
			Restricted: l.Restricted,
			Indicated:  l.Item.Indicated,
			Excluded:   care.Fen(l.Excluded),
			OverLimit:  care.Fen(l.OverLimit),
			PaidFirst:  care.Fen(l.PaidFirst),
			Memo:       l.Memo,
		})
		step.Restrictions = append(step.Restrictions, service.Restriction{Code: l.Item.NationalCode, Applies: l.Restricted})
	}
	if j.claim.Insured == "" { // the platform does not know the person
		return step
	}
	if failure == nil {
		answer.Family = care.Fen(j.claim.Settlement.Family)
	}
	_, refused := errors.AsType[*provider.Refusal](failure)
	paysNothing := refused || failure == nil && j.claim.Settlement.Fund == 0
	if paysNothing {
		j.addEntitlement(ctx, answer, visited)
		j.addChosenClinics(ctx, answer, visited)
		unexplained := len(answer.Notes) == 0 && !refused && j.claim.Settlement.WithinScope > 0
		if unexplained {
			answer.Notes = append(answer.Notes, billing.ClaimNote{Type: billing.ClaimEntitled})
		}
	}
	if j.needsCovers {
		diseases, err := j.National.ChronicCovers(ctx, j.visit(), visited)
		noteCovers(answer, diseases, err, j.Now())
	}
	return step
}

func (j *claimant) addEntitlement(ctx context.Context, a *billing.ClaimAnswer, visited time.Time) {
	reasons, err := j.National.Entitlement(ctx, j.visit(), visited)
	switch {
	case err != nil:
		noteFailure(a, "待遇检查（2001）", err)
	case len(reasons) > 0:
		a.Notes = append(a.Notes, billing.ClaimNote{Type: billing.ClaimNotEntitled, Text: strings.Join(reasons, "；")})
	}
}

func (j *claimant) addChosenClinics(ctx context.Context, a *billing.ClaimAnswer, visited time.Time) {
	clinics, err := j.National.ChosenClinics(ctx, j.visit(), visited)
	var names []string
	for _, clinic := range clinics {
		if clinic.Code == j.claim.Institution {
			return
		}
		names = append(names, clinic.Name)
	}
	switch {
	case err != nil:
		noteFailure(a, "门诊选点（5302）", err)
	case len(names) == 0:
		a.Notes = append(a.Notes, billing.ClaimNote{Type: billing.ClaimNoClinic})
	default:
		a.Notes = append(a.Notes, billing.ClaimNote{Type: billing.ClaimOtherClinic, Text: strings.Join(names, "、")})
	}
}

// noteCovers puts the outcome of a query for chronic covers into an answer.
func noteCovers(a *billing.ClaimAnswer, diseases []nhsa.Disease, err error, now time.Time) {
	if err != nil {
		a.Notes = append(a.Notes, billing.ClaimNote{Type: billing.ClaimCoverUnknown, Text: "慢特病备案（5301）：" + explain(err)})
		return
	}
	a.Queried = now
	for _, d := range diseases {
		a.Covers = append(a.Covers, billing.ChronicCover(d))
	}
}

func noteFailure(a *billing.ClaimAnswer, query string, err error) {
	a.Notes = append(a.Notes, billing.ClaimNote{Type: billing.ClaimQueryFailed, Text: query + "：" + explain(err)})
}

// explain words the failure of a call that is not repeated.
func explain(err error) string {
	if words, final := finalAnswer(err); final {
		return words
	}
	return "医保平台没有应答"
}

func addWarnings(a *billing.ClaimAnswer, warnings *nhsa.Warnings) {
	for _, text := range warnings.Texts() {
		if note := (billing.ClaimNote{Type: billing.ClaimWarning, Text: text}); !slices.Contains(a.Notes, note) {
			a.Notes = append(a.Notes, note)
		}
	}
}
