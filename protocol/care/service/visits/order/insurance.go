package order

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/billing"
)

const (
	insuredCancelAdvice = "医院确认后退费。只取消一项的，医保结算会整笔撤销，剩下的要您再办一次医保结算。"
	reclaimNote         = "医保结算已撤销，剩下的费用请重新办医保结算。"
)

// noteInsurance says when dropping a test has reversed the order's settlement. The payment service offers the new claim.
func (p *Sheet) noteInsurance(r protocol.Reader, c billing.Charge) error {
	v, err := billing.ReadInvoice(r, c)
	if err != nil {
		return err
	}
	p.insured = v.Insured
	reversed := slices.ContainsFunc(v.Refunds, func(back billing.Refund) bool { return back.Method == billing.PayInsurance })
	claimed := v.Insured || v.ByPayer().Terminal > 0
	if reversed && !claimed && v.Owed > 0 && !v.Closed {
		p.Pay.Note = reclaimNote
	}
	return nil
}
