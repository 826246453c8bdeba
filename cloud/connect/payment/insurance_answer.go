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
	service "xiangyi/protocol/care/payment"
)

// describeAnswer collects what the platform says about a bill that it has divided, or for which it gave the final
// error failure. The queries only explain, so one that fails is noted and stops nothing.
func (j *claimant) describeAnswer(
	ctx context.Context, visited time.Time, lines []nhsa.LineResult, failure error,
) service.ClaimStep {
	answer := &care.ClaimAnswer{}
	step := service.ClaimStep{Answer: answer}
	for _, l := range lines {
		answer.Lines = append(answer.Lines, care.LineVerdict{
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
			answer.Notes = append(answer.Notes, care.ClaimNote{Type: care.ClaimEntitled})
		}
	}
	if j.needsCovers {
		diseases, err := j.National.ChronicCovers(ctx, j.visit(), visited)
		noteCovers(answer, diseases, err, j.Now())
	}
	return step
}

func (j *claimant) addEntitlement(ctx context.Context, a *care.ClaimAnswer, visited time.Time) {
	reasons, err := j.National.Entitlement(ctx, j.visit(), visited)
	switch {
	case err != nil:
		noteFailure(a, "待遇检查（2001）", err)
	case len(reasons) > 0:
		a.Notes = append(a.Notes, care.ClaimNote{Type: care.ClaimNotEntitled, Text: strings.Join(reasons, "；")})
	}
}

func (j *claimant) addChosenClinics(ctx context.Context, a *care.ClaimAnswer, visited time.Time) {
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
		a.Notes = append(a.Notes, care.ClaimNote{Type: care.ClaimNoClinic})
	default:
		a.Notes = append(a.Notes, care.ClaimNote{Type: care.ClaimOtherClinic, Text: strings.Join(names, "、")})
	}
}

// noteCovers puts the outcome of a query for chronic covers into an answer.
func noteCovers(a *care.ClaimAnswer, diseases []nhsa.Disease, err error, now time.Time) {
	if err != nil {
		a.Notes = append(a.Notes, care.ClaimNote{Type: care.ClaimCoverUnknown, Text: "慢特病备案（5301）：" + explain(err)})
		return
	}
	a.Queried = now
	for _, d := range diseases {
		a.Covers = append(a.Covers, care.ChronicCover(d))
	}
}

func noteFailure(a *care.ClaimAnswer, query string, err error) {
	a.Notes = append(a.Notes, care.ClaimNote{Type: care.ClaimQueryFailed, Text: query + "：" + explain(err)})
}

// explain words the failure of a call that is not repeated.
func explain(err error) string {
	if words, final := finalAnswer(err); final {
		return words
	}
	return "医保平台没有应答"
}

func addWarnings(a *care.ClaimAnswer, warnings *nhsa.Warnings) {
	for _, text := range warnings.Texts() {
		if note := (care.ClaimNote{Type: care.ClaimWarning, Text: text}); !slices.Contains(a.Notes, note) {
			a.Notes = append(a.Notes, note)
		}
	}
}
