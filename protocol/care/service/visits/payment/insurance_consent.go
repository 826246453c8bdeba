package payment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/disclosure"
)

const withdrawnWords = "健康信息的同意已经撤回，医保结算停下了。可以请村医重新登记授权，或者改为自费。"

// consentWithdrawn reports whether the disclosure rule stops a settlement that the resident authorised for later. An
// authorisation that they give after a withdrawal counts, and is the consent to that claim whatever the legal basis.
func consentWithdrawn(r protocol.Reader, p *billing.Payment) (bool, error) {
	if !p.Standing {
		return false, nil
	}
	claim := disclosure.Record{Subject: p.Person, Requested: p.At}
	decision, err := disclosure.Decide(care.Established(r), disclosure.Recipient{ID: Insurer}, claim)
	return decision.Action != disclosure.Send, err
}

// waitingSettlements is a care.ConsentEffect.
func waitingSettlements(l *care.Look, person care.ID, purpose care.ConsentPurpose) (string, error) {
	if purpose != care.ConsentHealth {
		return "", nil
	}
	all, err := care.All(l, billing.PaymentKind, billing.PaymentsByPerson.For(person))
	if err != nil {
		return "", err
	}
	if !slices.ContainsFunc(all, func(f care.Found[billing.Payment]) bool { return f.Value.Standing && f.Value.Open() }) {
		return "", nil
	}
	return "还有费用等着医保结算，现在就撤回吗？撤回后诊断不再交给医保，这笔钱要自己付，或者找村医重新授权。", nil
}
